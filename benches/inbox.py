#!/usr/bin/env python3
"""Measures the pages of the inbox and of the contacts page.

    benches/inbox.py target/release/holdfast
    HOLDFAST_CASSANDRA=127.0.0.1:9042 benches/inbox.py target/release/holdfast

Exits with 1 if a p95 exceeds 200 ms. Linux only.
"""

import argparse
import contextlib
import itertools
import json
import os
import re
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests"))
import launcher
from launcher import KEY_SHA256

LIMIT_MS = 200
SETTLE_S = 180
# Fewer reads per second than this mean that the statistics and the search index have caught up.
SETTLED_READS = 100
MERGED = 17
CLIENTS = 16
CAPACITY = 10
FIRST_NAMES = ["Ida", "Sean", "Mei", "Omar", "Priya", "Tom", "Yuki"]
LAST_NAMES = ["Murphy", "Weber", "Chen", "Haddad", "Nair", "Becker", "Sato", "Okafor", "Fischer", "Miller"]


def center(agents):
    password = re.search(r"password_hash = \S+", (ROOT / "config/demo.toml").read_text())[0]
    text = f"""unit.main.title = 'Main'
        queue.main = {{ unit = 'main', pull = true }}
        workbin.shared.unit = 'main'
        [key.bench]
        key_sha256 = '{KEY_SHA256}'
        roles = ['supervisor']
        units = ['main']
        [service.main]
        unit = 'main'
        queue = 'main'
        async = true
        timers = {{ absent_after = '1h', leave_after = '1d', longest_wait = '1d' }}
        [service.team]
        unit = 'main'
        queue = 'main'
        async = true
        inbox = true
    """
    for n in range(agents):
        text += f"""[agent.a{n}]\nnick = 'Agent'\nunits = ['main']\nroles = ['agent']
            queues = ['main']\ncapacity = {CAPACITY}\n{password}\n"""
    return text


def open_desk(address, token):
    """Behaves like an idle desk until the node stops: follows the board, and pings after a silent second."""
    host, port = address.split("/")[-1].split(":")
    wire = socket.create_connection((host, int(port)))
    wire.sendall(
        f"GET /v1/agents/me/ws HTTP/1.1\r\nhost: {host}\r\nconnection: upgrade\r\nupgrade: websocket\r\n"
        f"sec-websocket-version: 13\r\nsec-websocket-key: {'A' * 22}==\r\n"
        f"sec-websocket-protocol: holdfast.v1, bearer.{token}\r\n\r\n".encode()
    )

    def send(**frame):
        payload = json.dumps(frame).encode()
        wire.sendall(bytes([0x81, 0x80 | len(payload), 0, 0, 0, 0]) + payload)

    def expect(text):
        received = b""
        while text not in received:
            received += wire.recv(65536) or sys.exit(f"the desk's socket closed: {received}")

    def stay():
        with wire, contextlib.suppress(ConnectionError):
            while True:
                try:
                    if not wire.recv(65536):
                        return
                except TimeoutError:
                    send(op="ping")

    wire.settimeout(60)
    expect(b" 101 ")
    send(op="follow", what="board")
    expect(b'"board":')
    wire.settimeout(1)
    thread = threading.Thread(target=stay, daemon=True)
    thread.start()
    return thread


class Node(launcher.Node):
    timeout, keep_alive = None, True

    def __init__(self, binary, agents):
        settings = {"HOLDFAST_CREATE__PER_ADDRESS": "0", "HOLDFAST_CREATE__PER_NODE": "0"}
        if os.environ.get("HOLDFAST_CASSANDRA"):
            settings |= launcher.cassandra(binary, "inbox")
        self.desks = []
        super().__init__([binary], settings=settings, center=center(agents))

    def cpu_ms(self):
        return 1000 * launcher.cpu_seconds(self.process)

    def reads(self):
        """The store's reads so far."""
        text = launcher.call(self.addresses["ops"] + "/metrics", seconds=None).decode()
        reads = 'store_reads_total|cassandra_read_together_total|cassandra_requests_total.kind="read".*'
        return sum(map(int, re.findall(rf"(?m)^holdfast_(?:{reads}) (\d+)$", text)))

    def settle(self):
        """Waits for background work, and returns the share of a core that the node then uses."""
        for _ in range(SETTLE_S // 10):
            cpu, reads = self.cpu_ms(), self.reads()
            time.sleep(10)
            if self.reads() - reads < 10 * SETTLED_READS:
                break
        # The node has closed idle connections by now.
        self.connections = threading.local()
        return (self.cpu_ms() - cpu) / 10_000

    def add_contact(self, n):
        name = f"{FIRST_NAMES[n % len(FIRST_NAMES)]} {LAST_NAMES[n % len(LAST_NAMES)]}"
        identifiers = [{"kind": "email", "value": f"person{n}@example.com"}]
        return self.call("/v1/contacts", {"identifiers": identifiers, "attributes": {"name": name}})[
            "contact_id"
        ]

    def add_waiting(self, n):
        body = {"service": "main", "nick": f"Customer {n}", "text": "Where is my order?"}
        return self.call("/v1/sessions", body, None, "public")

    def add_follow_up(self, n):
        created = self.add_waiting(n)
        self.call(f"/v1/sessions/{created['session']}/close", {}, created["token"], "public")

    def add_parked(self, n, agents):
        due = datetime.now(UTC) + timedelta(hours=24 + n % 690)
        body = {"workbin": "shared" if n % 2 else f"agent:a{n // 2 % agents}", "due": due.isoformat()}
        self.call(f"/v1/sessions/{self.add_waiting(n)['session']}/park", body)

    def add_agent(self, n):
        token = self.sign_in(f"a{n}", "bench")
        self.desks.append(open_desk(self.addresses["staff"], token))
        return token

    def check_desks(self):
        if not all(desk.is_alive() for desk in self.desks):
            sys.exit("a desk was disconnected")


def repeat(add, count, clients=CLIENTS):
    with ThreadPoolExecutor(clients) as pool:
        return list(pool.map(add, range(count)))


def measure(node, name, request, count):
    times, before = [], node.cpu_ms()
    for n in range(count):
        start = time.perf_counter()
        request(n)
        times.append(1000 * (time.perf_counter() - start))
    cpu = (node.cpu_ms() - before) / count
    times.sort()
    median, p95 = times[count // 2], times[count * 95 // 100]
    print(f"| {name} | {median:.1f} | {p95:.1f} | {times[-1]:.1f} | {cpu:.1f} |", flush=True)
    return p95 <= LIMIT_MS


def pager(node, path):
    """Follows the cursors, and starts again after the last page."""
    cursor = None

    def request(_):
        nonlocal cursor
        page = node.call(f"/v1/{path}&cursor={cursor}" if cursor else f"/v1/{path}")
        if not cursor and not any(page.get(key) for key in ("entries", "contacts", "contact_id")):
            sys.exit(f"{path}: the first page is empty")
        cursor = page.get("cursor")

    return request


def fill(node, options, agents):
    """Adds everything but the assigned conversations, and returns the contacts."""
    contacts = repeat(node.add_contact, options.contacts)
    for source, survivor in itertools.pairwise(contacts[:MERGED]):
        node.call(f"/v1/contacts/{survivor}/merge", {"from": source})
    parked = options.conversations * 3 // 10
    repeat(node.add_follow_up, max(1, options.conversations // 20))
    repeat(lambda n: node.add_parked(n, agents), parked)
    repeat(node.add_waiting, options.conversations - parked - agents * CAPACITY)
    return contacts


def measure_pages(stack, options):
    agents = max(1, options.conversations // 10 // CAPACITY)
    node = stack.enter_context(Node(options.binary, agents))
    contacts = fill(node, options, agents)
    tokens = repeat(node.add_agent, agents, clients=2)
    load = node.settle()
    waiting = node.call("/v1/board")["queues"][0]["waiting"]
    print(f"{waiting} conversations are waiting. Without requests, the node uses {load:.0%} of a core.")

    def take(n):
        node.call(f"/v1/sessions/{node.add_waiting(n)['session']}/pull", {}, tokens[n % agents])

    pages = {
        "Mine": "inbox?view=mine&agent=a0",
        "Waiting": "inbox?view=waiting",
        "Parked": "inbox?view=parked",
        "Needs follow-up": "inbox?view=follow_up",
        "All": "inbox?view=all",
        "250 contacts": "contacts/directory?limit=250",
        "Search by the start of a name": "contacts?q=Murph",
        "Search by full name": "contacts?q=Ida+Murphy",
        "Search with six words": "contacts?q=Mrs+Prof+Dr+Ida+M+Murphy",
        "Search by email address": f"contacts?q=person{options.contacts - 1}@example.com",
        "One contact": f"contacts/{contacts[-1]}",
        f"A contact merged from {MERGED}": f"contacts/{contacts[0]}",
    }
    print("| Request | Median, ms | p95, ms | Maximum, ms | CPU, ms |\n|---|---|---|---|---|")
    passed = [measure(node, "Create and take a conversation", take, agents * CAPACITY)]
    node.settle()
    passed += [measure(node, name, pager(node, path), options.requests) for name, path in pages.items()]
    node.check_desks()
    print(f"Load average: {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores.")
    return all(passed)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=os.path.abspath)
    parser.add_argument("--conversations", type=int, default=10_000)
    parser.add_argument("--contacts", type=int, default=100_000)
    parser.add_argument("--requests", type=int, default=100, help="per list")
    with contextlib.ExitStack() as stack:
        passed = measure_pages(stack, parser.parse_args())
    sys.exit(0 if passed else 1)


main()
