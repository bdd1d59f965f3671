#!/usr/bin/env python3
"""Measures the pages of the inbox and of the contacts page.

    benches/inbox.py target/release/holdfast
    HOLDFAST_CASSANDRA=127.0.0.1:9042 benches/inbox.py target/release/holdfast

Starts one node on loopback and fills it through the API. Of the open conversations, a tenth are assigned,
three tenths are parked and the rest wait; another twentieth has ended and needs a follow-up. A supervisor
then pages through each list. Exits with 1 if the p95 of a list exceeds 200 ms. The CPU time is that of the
whole node. With --keep, a later run reuses the embedded store and repeats only the measurement.
"""

import argparse
import hashlib
import http.client
import json
import os
import re
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests"))
import launcher

LIMIT_MS = 200
IDLE_LOAD = 0.1
SETTLE_S = 180
CLIENTS = 16
CAPACITY = 10
KEY = "hk_" + "1" * 64
FIRST_NAMES = ["Ida", "Sean", "Mei", "Omar", "Priya", "Tom", "Yuki"]
LAST_NAMES = ["Murphy", "Weber", "Chen", "Haddad", "Nair", "Becker", "Sato", "Okafor", "Fischer", "Miller"]


def center(agents):
    password = re.search(r"password_hash = \S+", (ROOT / "config/demo.toml").read_text())[0]
    text = f"""unit.main.title = 'Main'
        queue.main = {{ unit = 'main', pull = true }}
        workbin.shared.unit = 'main'
        [key.bench]
        key_sha256 = '{hashlib.sha256(KEY.encode()).hexdigest()}'
        roles = ['supervisor']
        units = ['main']
        [service.main]
        unit = 'main'
        queue = 'main'
        async = true
        timers = {{ absent_after = '1h', leave_after = '1d', longest_wait = '1d' }}
    """
    for n in range(agents):
        text += f"""[agent.a{n}]\nnick = 'Agent'\nunits = ['main']\nroles = ['agent']
            queues = ['main']\ncapacity = {CAPACITY}\n{password}\n"""
    return text


class Node(launcher.Node):
    connections = threading.local()

    def call(self, path, body=None, token=KEY, listener="staff"):
        """POSTs the body, or GETs without one, on this thread's connection."""
        address = self.addresses[listener].split("/")[-1]
        connection = vars(self.connections).setdefault(listener, http.client.HTTPConnection(address))
        headers = {"content-type": "application/json"}
        headers |= {"authorization": f"Bearer {token}"} if token else {}
        method, data = ("GET", None) if body is None else ("POST", json.dumps(body).encode())
        connection.request(method, f"/v1/{path}", data, headers)
        response = connection.getresponse()
        text = response.read().decode()
        if response.status >= 300:
            sys.exit(f"{path}: {response.status} {text}")
        return json.loads(text)

    def cpu_ms(self):
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return 1000 * (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def load(self):
        """The share of a core that the node uses without requests."""
        before = self.cpu_ms()
        time.sleep(5)
        return (self.cpu_ms() - before) / 5000

    def add_contact(self, n):
        name = f"{FIRST_NAMES[n % len(FIRST_NAMES)]} {LAST_NAMES[n % len(LAST_NAMES)]}"
        identifiers = [{"kind": "email", "value": f"person{n}@example.com"}]
        return self.call("contacts", {"identifiers": identifiers, "attributes": {"name": name}})["contact_id"]

    def add_waiting(self, n):
        body = {"service": "main", "nick": f"Customer {n}", "text": "Where is my order?"}
        return self.call("sessions", body, None, "public")

    def add_follow_up(self, n):
        created = self.add_waiting(n)
        self.call(f"sessions/{created['session']}/close", {}, created["token"], "public")

    def add_parked(self, n, agents):
        due = datetime.now(UTC) + timedelta(hours=24 + n % 690)
        body = {"workbin": "shared" if n % 2 else f"agent:a{n // 2 % agents}", "due": due.isoformat()}
        self.call(f"sessions/{self.add_waiting(n)['session']}/park", body)

    def add_agent(self, n):
        # An agent without a socket is signed out soon, so the conversations are created first.
        sessions = [self.add_waiting(n)["session"] for _ in range(CAPACITY)]
        body = {"agent": f"a{n}", "password": "holdfast-demo", "device": "bench"}
        token = self.call("sign-in", body, None)["token"]
        for session in sessions:
            self.call(f"sessions/{session}/pull", {}, token)


def repeat(add, count, clients=CLIENTS):
    with ThreadPoolExecutor(clients) as pool:
        return list(pool.map(add, range(count)))


def measure(node, name, path, requests):
    """Follows the cursors, and starts again after the last page."""
    times, cursor, before = [], None, node.cpu_ms()
    for _ in range(requests):
        start = time.perf_counter()
        page = node.call(f"{path}&cursor={cursor}" if cursor else path)
        times.append(1000 * (time.perf_counter() - start))
        if not cursor and not any(page.get(key) for key in ("entries", "contacts", "contact_id")):
            sys.exit(f"{path}: the first page is empty")
        cursor = page.get("cursor")
    cpu = (node.cpu_ms() - before) / requests
    times.sort()
    median, p95 = times[requests // 2], times[requests * 95 // 100]
    print(f"| {name} | {median:.1f} | {p95:.1f} | {times[-1]:.1f} | {cpu:.1f} |", flush=True)
    return p95 <= LIMIT_MS


def fill(node, options, agents):
    repeat(node.add_contact, options.contacts)
    parked = options.conversations * 3 // 10
    repeat(node.add_agent, agents, clients=2)
    repeat(node.add_follow_up, max(1, options.conversations // 20))
    repeat(lambda n: node.add_parked(n, agents), parked)
    repeat(node.add_waiting, options.conversations - parked - agents * CAPACITY)


def run(node, options):
    # Recovery, the statistics and the search index catch up first.
    deadline = time.monotonic() + SETTLE_S
    while (load := node.load()) > IDLE_LOAD and time.monotonic() < deadline:
        pass
    waiting = node.call("board")["queues"][0]["waiting"]
    print(f"{waiting} conversations are waiting. Without requests, the node uses {load:.0%} of a core.")
    contact = node.call("contacts/directory?limit=1")["contacts"][0]["contact_id"]
    pages = {
        "Mine": "inbox?view=mine&agent=a0",
        "Waiting": "inbox?view=waiting",
        "Parked": "inbox?view=parked",
        "Needs follow-up": "inbox?view=follow_up",
        "All": "inbox?view=all",
        "250 contacts": "contacts/directory?limit=250",
        "Search by the start of a name": "contacts?q=Murph",
        "Search by full name": "contacts?q=Ida%20Murphy",
        "Search by email address": "contacts?q=person7@example.com",
        "One contact": f"contacts/{contact}",
    }
    print("| Page | Median, ms | p95, ms | Maximum, ms | CPU, ms |\n|---|---|---|---|---|")
    passed = [measure(node, name, path, options.requests) for name, path in pages.items()]
    return all(passed)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=os.path.abspath)
    parser.add_argument("--conversations", type=int, default=10_000)
    parser.add_argument("--contacts", type=int, default=100_000)
    parser.add_argument("--requests", type=int, default=100, help="per list")
    parser.add_argument("--keep", type=Path, metavar="DIRECTORY", help="where to keep the data")
    options = parser.parse_args()
    agents = max(1, options.conversations // 10 // CAPACITY)
    settings = {"HOLDFAST_CREATE__PER_ADDRESS": "0", "HOLDFAST_CREATE__PER_NODE": "0"}
    if os.environ.get("HOLDFAST_CASSANDRA"):
        settings |= launcher.cassandra(options.binary, "inbox")
    with tempfile.TemporaryDirectory() as temporary:
        directory = options.keep or Path(temporary)
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "center.toml").write_text(center(agents))
        with Node([options.binary], directory, settings) as node:
            if os.environ.get("HOLDFAST_CASSANDRA") or not (directory / "filled").exists():
                fill(node, options, agents)
                (directory / "filled").touch()
            passed = run(node, options)
            node.stop()
    sys.exit(0 if passed else 1)


main()
