"""Backs up Cassandra with Medusa while conversations are archived, and restores it as the runbook says.

After each restore, `store verify` must pass, and every message that was acknowledged before that backup
began, or was restored earlier, must be there. It starts its own servers; logs are in target/medusa.
"""

import argparse
import json
import os
import random
import shutil
import signal
import subprocess
import threading
import time
import urllib.error
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import launcher
from launcher import KEY, KEY_SHA256

ROOT = Path(__file__).resolve().parents[3]
TARGET = Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).resolve()
HOME = TARGET / "medusa"
# One of the open chats is replaced every second, so the older ones are archived during the snapshots.
OPEN_CHATS = 40
CENTER = f"""
[unit.main]
title = "Main"
[queue.main]
unit = "main"
[service.default]
unit = "main"
queue = "main"
timers = {{ absent_after = "1h", leave_after = "1d", longest_wait = "1d" }}
[key.tests]
key_sha256 = "{KEY_SHA256}"
roles = ["supervisor", "admin"]
units = ["main"]
"""
# The drill stops and starts the servers itself, all at once.
MEDUSA = """
[cassandra]
config_file = {yaml}
start_cmd = true
stop_cmd = true
use_sudo = False
resolve_ip_addresses = False
nodetool_executable = {xtask}
nodetool_flags = cassandra --first {first} nodetool {number} --
[storage]
storage_provider = local
base_path = {home}
fqdn = {address}
use_sudo_for_restore = False
"""


def run(*command, settings=None):
    env = launcher.environment(settings) | {"HOLDFAST_CACHE": os.environ.get("HOLDFAST_CACHE", str(TARGET))}
    done = subprocess.run(command, env=env, cwd=HOME, capture_output=True, text=True, check=False)
    with (HOME / "commands.log").open("a") as log:
        print(time.strftime("%T"), *command, f"\n{done.stdout}{done.stderr}", file=log)
    assert done.returncode == 0, f"{command}:\n{done.stdout}{done.stderr[-4000:]}"
    return done.stdout.strip()


def call(url, body=None, token=None):
    """Retries while the outcome is unknown."""

    def attempt():
        try:
            return launcher.call(url, body, token, 60)
        except urllib.error.HTTPError as error:
            if error.code not in (429, 503):
                raise
            return None

    return launcher.until(url, attempt, 120, 0.5)


class Load:
    """Customers who write and leave. `acknowledged` has the session and text of each message."""

    def __init__(self, node, seed):
        self.url, self.random = node.addresses["public"] + "/v1/sessions", random.Random(seed)
        self.chats, self.acknowledged, self.closed, self.is_over = [], [], 0, threading.Event()
        for _ in range(OPEN_CHATS):
            self.open()

    def open(self):
        self.chats.append(call(self.url, {"service": "default", "nick": "Cleo"}))
        self.send(self.chats[-1])

    def send(self, chat):
        text = f"m{len(self.acknowledged)}"
        call(f"{self.url}/{chat['session']}/messages", {"id": text, "text": text}, chat["token"])
        self.acknowledged.append((chat["session"], text))

    def run(self):
        while not self.is_over.is_set():
            for _ in range(4):
                self.send(self.random.choice(self.chats))
                self.is_over.wait(0.25)
            chat = self.chats.pop(self.random.randrange(OPEN_CHATS))
            call(f"{self.url}/{chat['session']}/close", {"id": "close"}, chat["token"])
            self.closed += 1
            self.open()


class Drill:
    def __init__(self, options):
        self.options, self.restored = options, set()
        self.servers = {str(n + 1): f"127.0.0.{options.first + n}" for n in range(options.servers)}
        self.settings = {
            "HOLDFAST_NODE__NAME": "n1",
            "HOLDFAST_STORE__KIND": "cassandra",
            "HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS": ",".join(f"{a}:9042" for a in self.servers.values()),
            "HOLDFAST_STORE__CASSANDRA__DATACENTER": "datacenter1",
            "HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG": "true",
            "HOLDFAST_DECISION_LOG__URL": str(HOME / "decisions"),
            "HOLDFAST_SEARCH__INDEX": "false",
            "HOLDFAST_KEY": KEY,
        }

    def cassandra(self, *arguments):
        run(self.options.xtask, "cassandra", "--first", str(self.options.first), *arguments)

    def holdfast(self, line, node=None):
        ops = {"HOLDFAST_OPS_URL": node.addresses["ops"]} if node else {}
        return run(self.options.binary, *line.split(), settings=self.settings | ops)

    def folder(self, number):
        return TARGET / f"cassandra/at-{self.options.first}/node-{number}"

    def medusa(self, command, name, *flags):
        """Runs it for all servers at once, without coordination."""
        # Each backup has its own bucket, because Medusa scans a whole local bucket for every lookup.
        arguments = ("--bucket-name", name, command, "--backup-name", name, *flags)
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda n: run("medusa", "--config-file", f"{n}.ini", *arguments), self.servers))

    def node(self):
        return launcher.Node([self.options.binary], HOME, self.settings, seconds=300)

    def install(self):
        shutil.rmtree(HOME, ignore_errors=True)
        HOME.mkdir(parents=True)
        self.cassandra("up", "--fresh", "--nodes", str(len(self.servers)), "--heap", "768m")
        for number, address in self.servers.items():
            data, yaml = self.folder(number) / "data", HOME / f"{number}.yaml"
            yaml.write_text(
                f"{(self.folder(number) / 'cassandra.yaml').read_text()}\n"
                f"data_file_directories: [{data}/data]\ncommitlog_directory: {data}/commitlog\n"
                f"saved_caches_directory: {data}/saved_caches\n"
            )
            text = MEDUSA.format(yaml=yaml, number=number, address=address, home=HOME, **vars(self.options))
            (HOME / f"{number}.ini").write_text(text)
        (HOME / "center.toml").write_text(CENTER)
        self.holdfast(f"schema apply --replication datacenter1:{len(self.servers)}")

    def back_up(self, node, name):
        load = Load(node, name)
        with ThreadPoolExecutor() as pool:
            running = pool.submit(load.run)
            try:
                self.holdfast("store backup begin", node)
                (HOME / f"{name}.json").write_text(json.dumps([*self.restored, *load.acknowledged]))
                closed = load.closed
                self.medusa("backup", name, "--mode", "full", "--keep-snapshot")
                closed = load.closed - closed
                self.holdfast("store backup end", node)
            finally:
                load.is_over.set()
            running.result()
        assert closed > 0, "no conversation ended during the backup"
        print(f"{name}: {closed} conversations ended during the backup", flush=True)

    def restore(self, name):
        shutil.rmtree(HOME / "data", ignore_errors=True)
        self.cassandra("kill", *self.servers)
        for number in self.servers:
            shutil.rmtree(self.folder(number) / "data")
            (self.folder(number) / "data/data").mkdir(parents=True)
        self.medusa("restore-node", name, "--temp-dir", str(HOME))
        self.cassandra("restart", *self.servers)
        print("   ", self.holdfast("store restore").splitlines()[0])

    def check(self, node, name):
        print("   ", self.holdfast("store verify", node).splitlines()[-1])
        self.holdfast("store release", node)
        expected, found = set(map(tuple, json.loads((HOME / f"{name}.json").read_text()))), set()
        for session in {session for session, _ in expected}:
            url = f"{node.addresses['staff']}/v1/sessions/{session}"
            events = call(f"{url}/events?from=0&limit=500", token=KEY)["events"]
            found.update((session, event["text"]) for event in events if "text" in event)
            # The next round then reads the record of the restored journal.
            if not any(event["type"] == "closed" for event in events):
                call(f"{url}/close", {"id": "restored"}, KEY)
        assert expected <= found, f"lost: {sorted(expected - found)}"
        print(f"    all {len(expected)} acknowledged messages are there", flush=True)
        self.restored = found


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=os.path.abspath, default=TARGET / "debug/holdfast")
    parser.add_argument("--xtask", type=os.path.abspath, default=TARGET / "debug/xtask")
    parser.add_argument("--servers", type=int, choices=(1, 3), default=3)
    parser.add_argument("--rounds", type=int, default=10)
    parser.add_argument("--first", type=int, default=71, help="the first server is 127.0.0.FIRST")
    parser.add_argument("--resume", type=int, metavar="N", help="continue at the restore of round N")
    options = parser.parse_args()
    drill = Drill(options)
    # Each round starts six JVMs.
    os.environ.setdefault("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -Xverify:none")
    os.environ["CARGO_TARGET_DIR"] = str(TARGET)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        if not options.resume:
            drill.install()
            with drill.node() as node:
                drill.back_up(node, "round-1")
        for number in range(options.resume or 1, options.rounds + 1):
            drill.restore(f"round-{number}")
            with drill.node() as node:
                drill.check(node, f"round-{number}")
                if number < options.rounds:
                    drill.back_up(node, f"round-{number + 1}")
    finally:
        drill.cassandra("down")
    print("passed")


if __name__ == "__main__":
    main()
