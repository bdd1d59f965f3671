#!/usr/bin/env python3
"""Measures what stalled readers of a large conversation cost a node.

    tests/fuzz/stalled_readers.py target/release/holdfast

Starts one node on loopback with a 1 GiB memory limit (RLIMIT_DATA), and fills a conversation with 40 MB. On each
transport, 500 clients request it and read nothing, first while it is open and then after it is closed. They may
add 200 MB, counting the node's peak resident memory and the kernel's send queues. Meanwhile another chat sends
messages and reads its history. The node restarts before each measurement, so that it cannot reuse memory.
Finally, the conversation is exported, and imported into a second node. Linux only.
"""

import argparse
import contextlib
import json
import os
import resource
import secrets
import socket
import struct
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from input_limits import FORM, JSON, head, start

ADDED_MB, OTHER_CHAT_SECONDS = 200, 5
MESSAGES, TEXT = 1250, "x" * 32_000
SERVICE = """
[service.bulk]
unit = "demo"
queue = "support"
limits = { events_per_second = 0, burst = 0 }
"""
COMETD = "/genesys/cometd"
UPGRADE = {
    "connection": "upgrade",
    "upgrade": "websocket",
    "sec-websocket-version": 13,
    "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
}


def bearer(token):
    return {"authorization": f"Bearer {token}"} if token else {}


def call(node, line, token=None, body=None, listener="public"):
    data = b"" if body is None else json.dumps(body).encode()
    status, text = node.request(listener, line, JSON | bearer(token), data)
    if status not in (200, 201):
        raise ConnectionError(f"{line}: {status or 'no response'} {text[:200].decode()}")
    return json.loads(text)


class Chat:
    def __init__(self, node, messages):
        created = call(node, "POST /v1/sessions", body={"service": "bulk", "nick": "Kim"})
        self.id, self.token = created["session"], created["token"]
        self.path = f"/v1/sessions/{self.id}"
        self.fill(node, messages)

    def fill(self, node, messages):
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda _: self.send(node, TEXT), range(messages)))

    def send(self, node, text):
        return call(node, f"POST {self.path}/messages", self.token, {"text": text})

    def page(self, node):
        return call(node, f"GET {self.path}/events?limit=10", self.token)


def stall(node, listener, line, headers, body=""):
    wire = socket.socket()
    wire.settimeout(30)
    wire.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    wire.connect(("127.0.0.1", port(node, listener)))
    wire.sendall(head(line, headers | {"content-length": len(body)}) + body.encode())
    return wire


def answered(wire):
    """Waits for the response to start. GMS requests that queue for too long would only be told to retry."""
    wire.recv(1, socket.MSG_PEEK)
    return wire


def websocket(node, listener, path, token, frame=None):
    wire, response = stall(node, listener, f"GET {path}", UPGRADE | bearer(token)), b""
    if frame:
        while not response.endswith(b"\r\n\r\n") and (byte := wire.recv(1)):
            response += byte
        payload = json.dumps(frame).ljust(126).encode()
        wire.sendall(struct.pack("!BBHI", 0x81, 0xFE, len(payload), 0) + payload)
    return wire


def cometd(node, chat, is_socket):
    client = call(node, f"POST {COMETD}", body=[{"channel": "/meta/handshake"}])[0]["clientId"]
    data = {"operation": "requestNotifications", "secureKey": chat.token, "transcriptPosition": 1}
    follow = {"channel": "/service/chatV2/bulk", "clientId": client, "data": data}
    connect = {"channel": "/meta/connect", "clientId": client}
    if is_socket:
        return websocket(node, "public", COMETD, None, [connect, follow])
    call(node, f"POST {COMETD}", body=[follow])
    return stall(node, "public", f"POST {COMETD}", JSON, json.dumps([connect]))


def transports(chat, staff):
    """Functions that each open one stalled reader on a node."""

    def get(path, listener="public", token=chat.token, **headers):
        return lambda node: stall(node, listener, f"GET {path}", bearer(token) | headers)

    watch = {"op": "watch", "session": chat.id, "from": 0}
    refresh = f"POST /genesys/2/chat/bulk/{chat.id}/refresh"
    position = f"secureKey={chat.token}&transcriptPosition=1"
    return {
        "page": get(f"{chat.path}/events"),
        "long-poll": get(f"{chat.path}/events?wait=14"),
        "sse": get(f"{chat.path}/events", accept="text/event-stream"),
        "websocket": lambda node: websocket(node, "public", f"{chat.path}/ws", chat.token),
        "staff-websocket": lambda node: websocket(node, "staff", "/v1/agents/me/ws", staff, watch),
        "transcript": get(f"{chat.path}/transcript"),
        "record": get(f"/v1/records/{chat.id}/transcript?format=xml", "staff", staff),
        "gms": lambda node: answered(stall(node, "public", refresh, FORM, position)),
        "cometd": lambda node: cometd(node, chat, is_socket=False),
        "cometd-websocket": lambda node: cometd(node, chat, is_socket=True),
    }


def port(node, listener):
    return int(node.addresses[listener].rsplit(":", 1)[1])


def send_queues(node):
    """The bytes that the kernel holds for each of the node's connections, by the client's address."""
    ports = {f"{port(node, listener):04X}" for listener in ("public", "staff")}
    rows = (line.split() for line in Path(f"/proc/{node.process.pid}/net/tcp").read_text().splitlines()[1:])
    return {row[2]: int(row[4].split(":")[0], 16) for row in rows if row[1][-4:] in ports}


def until_idle(node):
    """Yields about twice a second, until the node has had little to do twice in a row."""
    quiet, deadline = 0, time.monotonic() + 120
    while quiet < 2 and time.monotonic() < deadline:
        yield
        before = node.cpu_ms()
        time.sleep(0.5)
        quiet = quiet + 1 if node.cpu_ms() - before < 25 else 0


def restart(node):
    node.stop()
    node.start()


def measure(node, open_reader, readers):
    """Returns the MB added in the node and in the kernel, the stalled readers, and the other chat's worst time."""
    other, slowest, queues = Chat(node, 4), 0, {}
    list(until_idle(node))
    Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")  # Resets the peak.
    before = node.peak_mib()
    with contextlib.ExitStack() as stack:
        for _ in range(readers):
            stack.enter_context(open_reader(node))
        for _ in until_idle(node):
            began = time.monotonic()
            other.send(node, "Still there?")
            other.page(node)
            slowest = max(slowest, time.monotonic() - began)
            queues |= {client: size for client, size in send_queues(node).items() if size > 8192}
        return (node.peak_mib() - before) * 2**20 / 1e6, sum(queues.values()) / 1e6, len(queues), slowest


def move(stack, source, chat):
    """Exports the conversation and imports it into a new node. Returns whether the transcripts are equal."""
    binary, settings = source.binary, {"PATH": os.environ["PATH"]}
    target = start(stack, binary, settings, source.key, SERVICE)
    for node, action in ((source, "export"), (target, "import")):
        access = {"HOLDFAST_OPS_URL": f"http://127.0.0.1:{port(node, 'ops')}", "HOLDFAST_KEY": node.key}
        command, before = [binary, "records", action, source.directory / "archive"], node.peak_mib()
        done = subprocess.run(command, env=access, capture_output=True, text=True, check=False)
        if done.returncode:
            print(f"records {action} FAILED: {done.stderr}")
            return False
        print(f"{'closed':8}{'records ' + action:18}{(node.peak_mib() - before) * 2**20 / 1e6:8.0f}")
    line = f"GET /v1/records/{chat.id}/transcript"
    return call(source, line, source.key, listener="staff") == call(
        target, line, target.key, listener="staff"
    )


def run(stack, arguments):
    key = "hk_" + secrets.token_hex(32)
    node = start(stack, arguments.binary.resolve(), {}, key, SERVICE)
    chat, ok = Chat(node, MESSAGES), True
    print(f"{'state':8}{'transport':18}{'node MB':>8}{'kernel MB':>11}{'stalled':>9}{'other chat ms':>15}")
    for state in ("open", "closed"):
        if state == "closed":
            restart(node)
            call(node, f"POST {chat.path}/leave", chat.token, {})
        list(until_idle(node))
        for name in arguments.only or transports(chat, key):
            restart(node)
            if (chat.page(node)["state"] == "online") != (state == "open"):
                sys.exit(f"the conversation is not {state}")
            try:
                added, kernel, stalled, slowest = measure(
                    node, transports(chat, key)[name], arguments.readers
                )
                passed = added + kernel <= ADDED_MB and slowest <= OTHER_CHAT_SECONDS
                passed &= stalled >= arguments.readers
                figures = f"{added:8.0f}{kernel:11.0f}{stalled:9}{slowest * 1000:15.0f}"
            except OSError as error:
                passed, figures = False, str(error)
            print(f"{state:8}{name:18}{figures}{'' if passed else '  FAILED'}", flush=True)
            ok &= passed
    restart(node)
    return move(stack, node, chat) and ok


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=Path, help="path of the holdfast binary")
    parser.add_argument("--readers", type=int, default=500, help="stalled readers (default: 500)")
    parser.add_argument("--only", nargs="+", metavar="TRANSPORT", help="measure only these transports")
    arguments = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    with contextlib.ExitStack() as stack:
        ok = run(stack, arguments)
    print("verdict:", "ok" if ok else "failed")
    return 0 if ok else 1


if __name__ == "__main__":
    sys.exit(main())
