#!/usr/bin/env python3
"""Measures what one use of each feature costs a node and its store.

    benches/feature_costs.py target/release/holdfast
    HOLDFAST_CASSANDRA=127.0.0.1:9042 benches/feature_costs.py target/release/holdfast --count 400

Starts one node on loopback and uses each feature through the API, from eight clients. It then waits until the
background work has stopped writing, and prints the increase of the node's CPU time and store metrics for one
use, less that of an idle node. On Cassandra, the node gets a new keyspace.
Linux only.
"""

import argparse
import base64
import contextlib
import functools
import hmac
import json
import os
import re
import secrets
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests"))
import launcher
from launcher import KEY, KEY_SHA256

CLIENTS = 8
TEXT = "My order has not arrived yet, although the carrier says it was delivered on Tuesday. Please help me."
SECRET = secrets.token_bytes(24)
WHSEC = "whsec_" + base64.b64encode(SECRET).decode()
# Seconds in which background work must add nothing to the store. Statistics pause for up to five.
QUIET = 7
# The bytes of the progress rows that an idle node writes in that time are fewer than this.
IDLE_BYTES = 600
TIMEOUT = 300
JSON = {"Content-Type": "application/json"}


def center(url, keep=""):
    """Each client has its own agent, queue and service. Nobody serves the other three services."""
    demo = (Path(__file__).resolve().parents[1] / "config/demo.toml").read_text()
    password = re.search(r"password_hash = \S+", demo)[0]
    timers = "timers = { absent_after = '1h', leave_after = '2h' }\nlimits.events_per_second = 0"
    text = f"""unit.main.title = 'Main'
        privacy.retention_delay = '0s'
        messaging.public_url = '{url}'
        queue.none.unit = 'main'
        [key.costs]
        key_sha256 = '{KEY_SHA256}'
        roles = ['supervisor', 'admin']
        units = ['main']
        [webhook]
        crm = {{ url = '{url}', secret = '{WHSEC}', events = ['message'], services = ['hooked'] }}
        [channel]
        partner = {{ kind = 'open', service = 'channel', url = '{url}', secret = '{WHSEC}' }}
    """
    for name in ["plain", "hooked", "channel"]:
        text += f"[service.{name}]\nunit = 'main'\nqueue = 'none'\nasync = true\n{timers}\n"
        text += "files = { count = 200, together = '1GiB' }\n"
    for n in range(CLIENTS):
        text += f"""[queue.q{n}]\nunit = 'main'
            [service.s{n}]\nunit = 'main'\nqueue = 'q{n}'\nasync = true\n{timers}\n{keep}
            [agent.a{n}]\nnick = 'Agent'\nunits = ['main']\nroles = ['agent']
            queues = ['q{n}']\n{password}\n"""
    return text


class Node(launcher.Node):
    timeout, keep_alive = 60, True

    def __init__(self, stack, binary, url):
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        settings = {"HOLDFAST_CREATE__PER_ADDRESS": "0", "HOLDFAST_FILES__URL": str(directory / "files")}
        self.binary, self.store = binary, "store"
        if os.environ.get("HOLDFAST_CASSANDRA"):
            self.store, settings = "cassandra", settings | launcher.cassandra(binary, "costs")
        super().__init__([binary], directory, settings, center=center(url))
        stack.enter_context(self)

    def apply(self, text):
        (self.directory / "center.toml").write_text(text)
        command = [self.binary, "apply", "center.toml", "--ops", self.addresses["ops"]]
        settings = self.env | {"HOLDFAST_KEY": KEY}
        subprocess.run(command, cwd=self.directory, env=settings, check=True, capture_output=True)

    def metric(self, name, label=""):
        lines = self.call("/metrics", None, None, "ops").decode().splitlines()
        return sum(
            float(line.split()[-1]) for line in lines if line.startswith(f"holdfast_{name}") and label in line
        )

    def counters(self):
        """CPU milliseconds, rows written, their bytes, and reads."""
        cpu = 1000 * launcher.cpu_seconds(self.process)
        reads = self.metric("cassandra_requests_total", 'kind="read"') + self.metric(
            "cassandra_read_together_total"
        )
        reads += self.metric("store_reads_total")
        return [cpu, self.metric(f"{self.store}_rows_total"), self.metric(f"{self.store}_bytes_total"), reads]

    def settle(self):
        written = self.counters()[2]
        for _ in range(TIMEOUT // QUIET):
            time.sleep(QUIET)
            before, written = written, self.counters()[2]
            if written - before < IDLE_BYTES:
                return
        sys.exit("the node keeps writing")


class Client:
    """An agent and the customers of one service."""

    def __init__(self, node, number):
        self.node, self.number, self.archived = node, number, []
        self.plain, self.hooked = self.create("plain"), self.create("hooked")

    def sign_in(self):
        self.agent = self.node.sign_in(f"a{self.number}", "costs")
        self.node.call("/v1/agents/me/state", {"state": "ready"}, self.agent)

    def create(self, service):
        contact = {"name": "Kim Lee", "email": f"{secrets.token_hex(8)}@example.com"}
        body = {"service": service, "nick": "Kim", "contact": contact}
        return self.node.call("/v1/sessions", body, None, "public")

    def act(self, chat, what, token=None, **body):
        listener, path = "staff" if token else "public", f"/v1/sessions/{chat['session']}/{what}"
        return self.node.call(path, {"id": secrets.token_hex(16), **body}, token or chat["token"], listener)

    def accept(self, chat):
        state = {"seq": 0, "offers": []}
        while not (offers := [offer for offer in state["offers"] if offer["session"] == chat["session"]]):
            state = self.node.call(f"/v1/agents/me/events?from={state['seq']}&wait=10", None, self.agent)
        body = {"session": chat["session"], "id": secrets.token_hex(16)}
        self.node.call(f"/v1/offers/{offers[0]['reservation']}/accept", body, self.agent)

    def conversation(self, parks=False):
        chat = self.create(f"s{self.number}")
        self.accept(chat)
        for turn in range(5):
            self.act(chat, "messages", text=TEXT)
            if parks and turn == 3:
                self.accept(chat)
            seq = self.act(chat, "messages", self.agent, text=TEXT)["seq"]
            if parks and turn == 2:
                self.act(chat, "park", self.agent, after=seq)
        self.act(chat, "close")
        self.act(chat, "conclude", self.agent, disposition="solved")
        self.archived.append(chat["session"])

    def inbound(self):
        message, now = secrets.token_hex(16), str(int(time.time()))
        body = json.dumps(
            {"text": TEXT, "channel": {"messageId": message, "from": {"id": f"c{self.number}"}}}
        )
        tag = base64.b64encode(hmac.digest(SECRET, f"{message}.{now}.{body}".encode(), "sha256")).decode()
        headers = {"webhook-id": message, "webhook-timestamp": now, "webhook-signature": f"v1,{tag}"}
        self.node.call("/channels/partner", body.encode(), None, "public", headers=JSON | headers)

    def upload(self):
        path = f"/v1/sessions/{self.plain['session']}/files?id={secrets.token_hex(16)}&name=a.txt"
        self.node.call(path, TEXT.encode() * 1000, self.plain["token"], "public", headers=JSON)


def measure(node, count, url):
    pool = ThreadPoolExecutor(CLIENTS)
    clients = [Client(node, number) for number in range(CLIENTS)]

    def each(use, times=1):
        list(pool.map(lambda client: [use(client, turn) for turn in range(times)], clients))

    def increase(work):
        before, start = node.counters(), time.monotonic()
        work()
        node.settle()
        return [after - before for after, before in zip(node.counters(), before)], time.monotonic() - start

    def report(name, uses, work):
        total, seconds = increase(work)
        cpu, rows, size, reads = [(used - rate * seconds) / uses for used, rate in zip(total, idle)]
        print(f"{name:36} {cpu:7.2f} {rows:7.1f} {size:8.0f} {reads:7.1f}", flush=True)

    def repeat(name, times, use):
        report(name, times * CLIENTS, lambda: each(use, times))

    def reply(client, _):
        client.act({"session": channel[client.number]}, "messages", KEY, text=TEXT)

    def read(client, turn):
        node.call(f"/v1/records/{client.archived[turn]}/transcript")

    def erase():
        node.apply(center(url, "keep = '1s'"))
        erased = functools.partial(node.metric, "erased_total", 'kind="conversation"')
        launcher.until("retention", lambda: erased() >= conversations, TIMEOUT, 0.5)

    each(lambda client, _: client.inbound())
    channel = [head["session"] for head in node.call("/v1/records?service=channel")["records"]]
    node.settle()
    total, seconds = increase(lambda: time.sleep(QUIET))
    idle, turns = [used / seconds for used in total], count // CLIENTS
    print(f"{'':36} {'CPU ms':>7} {'rows':>7} {'bytes':>8} {'reads':>7}")
    print(f"{'idle, each second':36} {idle[0]:7.2f} {idle[1]:7.1f} {idle[2]:8.0f} {idle[3]:7.1f}")
    repeat("message", 5 * turns, lambda client, _: client.act(client.plain, "messages", text=TEXT))
    repeat(
        "message with a webhook",
        5 * turns,
        lambda client, _: client.act(client.hooked, "messages", text=TEXT),
    )
    repeat("message from a channel", 5 * turns, lambda client, _: client.inbound())
    repeat("message to a channel", 5 * turns, reply)
    repeat("file of 100 KB", min(turns, 200), lambda client, _: client.upload())
    each(lambda client, _: client.sign_in())
    repeat("routed conversation of 10 messages", turns, lambda client, _: client.conversation())
    repeat("the same, parked once", turns, lambda client, _: client.conversation(parks=True))
    conversations = 2 * turns * CLIENTS
    repeat("audited read of a transcript", 2 * turns, read)
    report("erasure by retention", conversations, erase)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=Path, help="path of the holdfast binary")
    parser.add_argument("--count", type=int, default=200, help="conversations of each kind (default: 200)")
    arguments = parser.parse_args()
    if arguments.count < CLIENTS:
        parser.error(f"--count must be at least {CLIENTS}")
    with contextlib.ExitStack() as stack:
        url = stack.enter_context(launcher.MockServer(lambda _: (200, ""), protocol="HTTP/1.1")).url
        measure(Node(stack, arguments.binary.resolve(), url), arguments.count, url)


if __name__ == "__main__":
    main()
