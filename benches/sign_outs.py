#!/usr/bin/env python3
"""Measures how sign-outs spread over three nodes, at a store round trip of 20 ms.

    HOLDFAST_CASSANDRA=127.0.0.1:9042 benches/sign_outs.py BINARY [BINARY BINARY] [--count 300]

Three binaries make a mixed cluster. Cassandra must be one local server. Exits with 1 if a request fails,
or if a node accepts a token for more than a second after its sign-out.
"""

import argparse
import asyncio
import contextlib
import os
import re
import sys
import threading
import time
import urllib.error
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests"))
import launcher

ROUND_TRIP_S = 0.02
INTERVAL_S = 0.2
# After this, nodes no longer expect an announced change.
QUIET_S = 12
EXECUTE, LOCAL_SERIAL = 0x0A, b"\0\x09"


class Node(launcher.Node):
    """Its own proxy to Cassandra delays requests and counts serial reads of sign-outs."""

    timeout = None

    def __init__(self, binary, center, settings, flags):
        self.serial_reads, self.fatal_text, self.killed_at = 0, None, None
        self.store = os.environ["HOLDFAST_CASSANDRA"].split(":")
        self.loop = asyncio.new_event_loop()
        proxy = self.loop.run_until_complete(asyncio.start_server(self.forward, self.store[0], 0))
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        point = f"{self.store[0]}:{proxy.sockets[0].getsockname()[1]}"
        settings = settings | {"HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS": point}
        super().__init__([binary], None, settings, flags, center=center)

    async def forward(self, requests, client):
        responses, server = await asyncio.open_connection(*self.store)

        async def respond():
            while data := await responses.read(65536):
                client.write(data)

        responder = asyncio.create_task(respond())
        with contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            while header := await requests.readexactly(9):
                body = await requests.readexactly(int.from_bytes(header[5:]))
                self.loop.call_later(ROUND_TRIP_S, server.write, header + body)
                if header[4] == EXECUTE and b"revocations" in body:
                    self.serial_reads += body.startswith(LOCAL_SERIAL, 2 + int.from_bytes(body[:2]))
                    if self.fatal_text and self.fatal_text in body:
                        self.process.kill()
                        self.killed_at = time.monotonic()
        responder.cancel()
        self.loop.call_later(1, server.close)

    def status(self, path, token, body=None):
        with launcher.send(f"{self.addresses['staff']}/v1/{path}", body, token, None) as response:
            return response.status


def start(stack, binaries, agents):
    password = re.search(r"password_hash = \S+", (ROOT / "config/demo.toml").read_text())[0]
    center = "unit.u.title = 'U'\nqueue.q.unit = 'u'\nservice.s = { unit = 'u', queue = 'q' }\n"
    for number in range(agents):
        center += f"[agent.a{number}]\nnick = 'A'\nunits = ['u']\nroles = ['agent']\n{password}\n"
    settings, nodes = launcher.cassandra(binaries[-1], "sign_outs"), []
    for number, binary in enumerate(binaries):
        flags = ["--name", f"n{number}"] + (
            ["--join", nodes[0].addresses["peer"].split("/")[-1]] if nodes else []
        )
        nodes.append(stack.enter_context(Node(binary, None if nodes else center, settings, flags)))
    return nodes


def spread(nodes, token, since):
    """The seconds until all these nodes reject the token."""
    for node in nodes:
        launcher.until("the sign-out", lambda node=node: node.status("workbins", token) == 401)
    return time.monotonic() - since


def cycle(nodes, number):
    """Signs in on one node and out on the next. Returns the spread, or None after a failure."""
    try:
        token = nodes[(number - 1) % 3].sign_in(f"a{number}", "desk")
    except urllib.error.HTTPError:
        return None
    if nodes[number % 3].status("sign-out", token, {}) != 204:
        return None
    return spread(nodes, token, time.monotonic())


def take_serial_reads(nodes):
    counts = [node.serial_reads for node in nodes]
    for node in nodes:
        node.serial_reads = 0
    return counts


def main(stack):
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binaries", nargs="+", type=os.path.abspath, help="the oldest first")
    parser.add_argument("--count", type=int, default=300, help="sign-outs, five a second")
    parser.add_argument("--kill", type=int, choices=range(3), default=2, help="the writer that is killed")
    args = parser.parse_args()
    nodes = start(stack, (args.binaries * 3)[:3], args.count)
    time.sleep(QUIET_S)
    token = nodes[0].sign_in("a0", "desk")
    take_serial_reads(nodes)
    nodes[0].status("sign-out", token, {})
    results = [spread(nodes, token, time.monotonic())]
    time.sleep(QUIET_S)
    print(f"one sign-out on the first node: serial reads {take_serial_reads(nodes)}")

    with ThreadPoolExecutor(64) as pool:
        pending = []
        for number in range(args.count):
            pending.append(pool.submit(cycle, nodes, number))
            time.sleep(INTERVAL_S)
    results += [one.result() for one in pending]
    failed, slowest = results.count(None), max(filter(None, results), default=0)
    print(f"{args.count} sign-ins and sign-outs: serial reads {take_serial_reads(nodes)}, {failed} failed")
    print(f"the slowest reached every node in {slowest:.2f} s")

    # The earlier announcements must not help.
    time.sleep(QUIET_S)
    writer = nodes.pop(args.kill)
    token, writer.fatal_text = writer.sign_in("a0", "fatal"), b"fatal"
    with contextlib.suppress(ConnectionError):
        writer.status("sign-out", token, {})
    killed = spread(nodes, token, launcher.until("the kill", lambda: writer.killed_at))
    print(f"writer killed during its compare-and-set: {killed:.2f} s")
    return failed > 0 or max(slowest, killed) > 1


if __name__ == "__main__":
    with contextlib.ExitStack() as resources:
        sys.exit(main(resources))
