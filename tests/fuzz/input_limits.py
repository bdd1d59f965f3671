#!/usr/bin/env python3
"""Measures what oversized and deeply nested input costs a node.

    tests/fuzz/input_limits.py target/release/holdfast

Starts one node on loopback with a 1 GiB memory limit (RLIMIT_DATA) and sends each input to its listeners. Every
input must be rejected within 50 ms of CPU time (median of three runs), and /livez must answer afterwards. Then
many connections hold partial bodies at once. Linux only.

A node on the embedded store has no peer listener. With HOLDFAST_CASSANDRA=host:port the node runs on that
server, in a new keyspace, and the peer listener and an edge are measured too.

The CPU limit applies to release builds; use --cpu-ms to raise it for a debug build.
"""

import argparse
import contextlib
import hashlib
import http.client
import json
import os
import resource
import secrets
import socket
import statistics
import struct
import sys
import time
import urllib.parse
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
import launcher

KIB, MIB = 1 << 10, 1 << 20
MEMORY_LIMIT = 1 << 30
RUNS = 3
JSON = {"content-type": "application/json"}
FORM = {"content-type": "application/x-www-form-urlencoded"}
MULTIPART = {"content-type": "multipart/form-data; boundary=b"}
FILE_PART = b'--b\r\ncontent-disposition: form-data; name="file"; filename="a.txt"\r\n\r\n'
WEBHOOK = f'[webhook.limits]\nurl = "https://actions.invalid"\nsecret = "whsec_{"A" * 32}"\n'


class Node(launcher.Node):
    """A node or an edge. `key` is the admin key of the node's configuration."""

    def __init__(self, binary, center, settings, key):
        self.key, self.binary, self.others = key, binary, []
        super().__init__(["prlimit", f"--data={MEMORY_LIMIT}", binary], None, settings, center=center)

    def connect(self, listener):
        port = int(self.addresses[listener].rsplit(":", 1)[1])
        return socket.create_connection(("127.0.0.1", port), timeout=30)

    def cpu_ms(self):
        total = 0
        for process in [self.process, *self.others]:
            for stat in Path(f"/proc/{process.pid}/task").glob("*/schedstat"):
                with contextlib.suppress(OSError):
                    total += int(stat.read_text().split()[0])
        return total / 1e6

    def peak_mib(self):
        return int(launcher.memory_mib(self.process))

    def is_live(self):
        return self.request("ops", "GET /livez")[0] == 200

    def request(self, listener, line, headers=None, body=b"", chunked=False):
        """Returns status and body. Like most simple clients, it sends the whole request before it reads."""
        framing = {"transfer-encoding": "chunked"} if chunked else {"content-length": len(body)}
        if chunked:
            body = b"%x\r\n%b\r\n0\r\n\r\n" % (len(body), body)
        try:
            with self.connect(listener) as wire:
                with contextlib.suppress(ConnectionError):
                    wire.sendall(head(line, {**(headers or {}), **framing}) + body)
                response = http.client.HTTPResponse(wire)
                response.begin()
                return response.status, response.read()
        except OSError, http.client.HTTPException:
            return 0, b""


def head(line, headers):
    fields = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    return f"{line} HTTP/1.1\r\nhost: localhost\r\n{fields}\r\n".encode()


def field(name, value):
    return b'--b\r\ncontent-disposition: form-data; name="%b"\r\n\r\n%b\r\n' % (name, value)


def wide(size):
    return b"[" + b'{"":0},' * (size // 7) + b"0]"


def over_http(node, listener, line, headers, body, chunked=False):
    """Returns a function that sends the request and reports (rejected, description)."""

    def send():
        status, text = node.request(listener, line, headers, body, chunked)
        if status == 200 and b'"errors"' in text:
            return True, f"GMS {json.loads(text)['errors'][0]['code']}"
        return 400 <= status < 500, str(status or "no response")

    return send


def over_websocket(node, listener, path, token, payload):
    def send():
        upgrade = {
            "connection": "upgrade",
            "upgrade": "websocket",
            "sec-websocket-version": 13,
            "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
            "sec-websocket-protocol": f"holdfast.v1, bearer.{token}",
        }
        with node.connect(listener) as wire, wire.makefile("rb") as reader:
            wire.sendall(head(f"GET {path}", upgrade))
            if b" 101 " not in reader.readline():
                return False, "no upgrade"
            while reader.readline().strip():
                pass
            with contextlib.suppress(ConnectionError):
                wire.sendall(struct.pack("!BBQI", 0x81, 0xFF, len(payload), 0) + payload)
                while len(start := reader.read(2)) == 2 and start[0] != 0x88:
                    extra = {126: 2, 127: 8}.get(start[1])
                    length = int.from_bytes(reader.read(extra), "big") if extra else start[1]
                    if b'"refused"' in reader.read(length):
                        return True, "error frame"
            return True, "closed"

    return send


def over_peer(node, payload):
    def send():
        with node.connect("peer") as wire, contextlib.suppress(ConnectionError):
            wire.sendall(payload)
            while wire.recv(64 * KIB):
                pass
        return True, "closed"

    return send


def json_inputs():
    yield "16 MB", wide(16_000_000)
    yield "nested arrays", b"[" * 250_000
    yield "nested objects", b'{"data":' * 30_000
    yield "35,000 objects", wide(250_000)


def toml_inputs(size):
    yield "16 MB", b"# x\n" * 4_000_000
    yield "nested arrays", b"a = " + b"[" * size
    yield "nested tables", b"a = " + b"{a=" * (size // 3)
    yield "dotted key", b"a." * (size // 2) + b"a = 1"
    yield "dotted header", b"[" + b"a." * (size // 2) + b"a]"


def api_inputs(node, listener, routes, socket_path, token):
    for name, body in json_inputs():
        for what, line, headers in routes:
            yield f"{listener} {what}: {name}", over_http(node, listener, line, headers | JSON, body)
        yield f"{listener} WebSocket: {name}", over_websocket(node, listener, socket_path, token, body)
    yield f"{listener}: 1 MB header", over_http(node, listener, "GET /", {"x": "x" * MIB}, b"")


def create_session(node):
    created = json.loads(node.request("public", "POST /v1/sessions", JSON, b'{"service":"support"}')[1])
    return f"/v1/sessions/{created['session']}", created["token"]


def public_inputs(node):
    session, token = create_session(node)
    customer = {"authorization": f"Bearer {token}"}
    routes = [("create", "POST /v1/sessions", {}), ("message", f"POST {session}/messages", customer)]
    yield from api_inputs(node, "public", routes, f"{session}/ws", token)
    text = json.dumps({"service": "support", "text": "4 " * 120_000}).encode()
    yield "public create: 240 KB of digits", over_http(node, "public", "POST /v1/sessions", JSON, text)
    large = wide(16_000_000)
    yield "public create: 16 MB chunked", over_http(node, "public", "POST /v1/sessions", JSON, large, True)
    upload = f"POST {session}/files?name=a.txt"
    yield "public upload: 16 MB, no token", over_http(node, "public", upload, {}, large)
    yield "public upload: 16 MB", over_http(node, "public", upload, customer, large)
    yield from gms_inputs(node)


def internal_inputs(node):
    agent = node.sign_in("ann", "limits")
    admin, large = {"authorization": f"Bearer {node.key}"}, wide(16_000_000)
    message = f"POST {create_session(node)[0]}/messages"
    routes = [("sign-in", "POST /v1/sign-in", {}), ("message", message, admin)]
    yield from api_inputs(node, "staff", routes, "/v1/agents/me/ws", agent)
    for name, body in json_inputs():
        yield f"ops drill: {name}", over_http(node, "ops", "POST /v1/drill", admin | JSON, body)
    yield "ops config: 16 MB, no token", over_http(node, "ops", "PUT /v1/config", {}, large)
    for listener, path, version, size in (
        ("staff", "/v1/responses", 0, MIB - 16),
        ("ops", "/v1/responses", 0, MIB - 16),
        ("ops", "/v1/config", 1, 4 * MIB - 16),
    ):
        for name, body in toml_inputs(size):
            send = over_http(node, listener, f"PUT {path}", admin | {"if-match": version}, body)
            yield f"{listener} {path[4:]} TOML: {name}", send
    yield from action_inputs(node)
    yield "ops: 1 MB header", over_http(node, "ops", "GET /livez", {"x": "x" * MIB}, b"")


def schema_inputs():
    """Each name with the `$defs` of a schema, of which `0` is that of the argument, and with the argument."""

    def ref(number):
        return {"$ref": f"#/$defs/{number}"}

    def tree(leaf, depth):
        return {"kind": "c", "of": [tree(leaf, depth - 1)]} if depth else leaf

    def branch(kind):
        return {"type": "object", "properties": {"kind": {"const": kind}, "of": {"items": ref(0)}}}

    recursive = [{"anyOf": [branch(kind) for kind in "abc"]}]
    yield "recursive", recursive, tree({"kind": "c"}, 14)
    yield "recursive_invalid", recursive, tree(1, 14)
    yield "fan_out", [{"allOf": [ref(it + 1)] * 2} for it in range(60)] + [{"type": "string"}], 1
    yield "cycles", [{"anyOf": [ref(it) for it in range(16)]}] * 16, 1
    chain = [ref(it + 1) for it in range(400)] + [{"items": ref(0)}]
    yield "chain", chain, json.loads("[" * 100 + "]" * 100)
    long_errors = [{"items": {"allOf": [ref(1)] * 50}}, {"enum": [f"value {it}" for it in range(1_000)]}]
    yield "long_errors", long_errors, [1] * 4_000
    yield "many_errors", [{"items": {"allOf": [{"type": "string"}] * 6}}], [1] * 4_000


def action_tables():
    tables = WEBHOOK
    for name, definitions, _ in schema_inputs():
        properties = {"a": {"$ref": "#/$defs/0"}}
        schema = json.dumps(
            {"type": "object", "properties": properties, "$defs": dict(enumerate(definitions))}
        )
        tables += f'[action.{name}]\nwebhook = "limits"\nunits = ["demo"]\ndescription = "A costly schema."\n'
        tables += f"parameters = '{schema}'\n"
    return tables


def action_inputs(node):
    headers = JSON | {"authorization": f"Bearer {node.key}"}
    for name, _, argument in schema_inputs():
        body = json.dumps({"arguments": {"a": argument}}).encode()
        yield (
            f"schema: {name}",
            over_http(node, "staff", f"POST /v1/admin/actions/{name}/test", headers, body),
        )


def peer_inputs(node):
    yield "peer: 4 GiB frame", over_peer(node, b"\xff" * 16_000_000)
    yield (
        "peer: 4 MB frame before the hello",
        over_peer(node, struct.pack("!I", 4_000_000) + b"[" * 4_000_000),
    )


def gms_inputs(node):
    create, comet = "POST /genesys/2/chat/support", "POST /genesys/cometd"
    chat = json.loads(node.request("public", create, FORM, b"nickname=Ada")[1])
    key, base = chat["secureKey"].encode(), f"{create}/{chat['chatId']}"
    for name, body in json_inputs():
        yield f"CometD poll: {name}", over_http(node, "public", comet, JSON, body)
        yield f"CometD multipart: {name}", over_http(node, "public", comet, MULTIPART, body)
        yield f"CometD WebSocket: {name}", over_websocket(node, "public", "/genesys/cometd", "none", body)
    query = "GET /genesys/cometd?jsonp=f&message=" + urllib.parse.quote("[" * 20_000)
    yield "CometD callback: nested arrays", over_http(node, "public", query, {}, b"")
    end, file = b"--b--\r\n", FILE_PART + b"x" * 20_000_000 + b"\r\n"
    notice = b"secureKey=%b&eventAttributes=%b" % (key, wide(250_000))
    for name, line, headers, body in (
        ("create: 15 MB subject", create, MULTIPART, field(b"subject", b"4 " * 7_500_000) + end),
        ("create: 240 KB subject", create, FORM, b"subject=" + b"4+" * 120_000),
        ("create: 60,000 fields", create, FORM, b"a=1&" * 60_000),
        ("create: 4,000 parts", create, MULTIPART, field(b"a", b"1") * 4_000 + end),
        ("notice: 35,000 objects", f"{base}/customNotice", FORM, notice),
        ("upload: 16 MB field", f"{base}/file", MULTIPART, field(b"a", b"x" * 16_000_000) + end),
        ("upload: 16 MB, no boundary", f"{base}/file", MULTIPART, b"x" * 16_000_000),
        ("upload: 16 MB, no key", f"{base}/file", MULTIPART, file[:16_000_000] + b"\r\n" + end),
        ("upload: 20 MB, wrong key", f"{base}/file", MULTIPART, field(b"secureKey", b"x") + file + end),
        ("upload: 20 MB, key first", f"{base}/file", MULTIPART, field(b"secureKey", key) + file + end),
        ("upload: 20 MB, key last", f"{base}/file", MULTIPART, file + field(b"secureKey", key) + end),
    ):
        yield f"GMS {name}", over_http(node, "public", line, headers, body)


def measure(node, name, send, cpu_limit):
    costs, results = [], []
    for _ in range(RUNS):
        before = node.cpu_ms()
        try:
            results.append(send())
        except OSError as error:
            results.append((False, type(error).__name__))
        time.sleep(0.02)  # The node may still be discarding the rest of the body.
        costs.append(node.cpu_ms() - before)
    cost, (rejected, outcome) = statistics.median(costs), min(results)
    ok = rejected and cost < cpu_limit and node.is_live()
    print(f"{cost:8.1f} ms  {'ok  ' if ok else 'FAIL'}  {outcome:12} {name}", flush=True)
    return ok, cost


def hold_partial_bodies(node, listener, line, headers, start, size, connections):
    """Opens many connections that send all of a body but its last byte."""
    body = start + b"x" * (size - len(start) - 1)
    with contextlib.ExitStack() as wires:
        for _ in range(connections):
            with contextlib.suppress(OSError):
                wire = wires.enter_context(node.connect(listener))
                wire.sendall(head(line, headers | {"content-length": size}) + body)
        ok = node.is_live()
        ok = ok and node.request("public", "POST /v1/sessions", JSON, b'{"service":"support"}')[0] == 201
    name = f"{listener} {line}: {connections} stalled bodies of {size // KIB} KiB"
    print(f"{'':11}  {'ok  ' if ok else 'FAIL'}  {'held':12} {name}", flush=True)
    return ok


def run(label, node, inputs, cpu_limit):
    print(f"--- {label}")
    results = []
    for name, send in inputs:
        results.append(measure(node, name, send, cpu_limit))
        if node.process.poll() is not None:
            print(f"{label} exited with status {node.process.returncode}")
            return False
    held = [
        hold_partial_bodies(node, "public", "POST /v1/sessions", JSON, b"", 250 * KIB, 4_000),
        hold_partial_bodies(node, "public", "POST /genesys/2/chat-ntf", MULTIPART, FILE_PART, 15 * MIB, 80),
        hold_partial_bodies(node, "ops", "PUT /v1/config", {}, b"", 4 * MIB, 150),
    ]
    worst = max(cost for _, cost in results)
    peak = node.peak_mib() if node.process.poll() is None else "unknown"
    print(f"{label}: {len(results)} inputs, at most {worst:.1f} ms of CPU, peak memory {peak} MiB")
    return all(ok for ok, _ in results) and all(held)


def start(stack, binary, settings, key, tables=""):
    center = None
    if settings.get("HOLDFAST_NODE__ROLE") != "edge":
        demo = Path(__file__).resolve().parents[2] / "config"
        center = (
            (demo / "demo.toml").read_text()
            + (demo.parent / "tests/it/support/flow.toml").read_text()
            + tables
        )
        center += action_tables()
        center += f'\n[gms]\n[key.limits]\nkey_sha256 = "{hashlib.sha256(key.encode()).hexdigest()}"\n'
        center += 'roles = ["supervisor", "admin"]\nunits = ["demo"]\n'
    return stack.enter_context(Node(binary, center, settings, key))


def run_schemas(stack, binary, cpu_limit):
    node = start(stack, binary, {}, "hk_" + secrets.token_hex(32))
    results = [measure(node, name, send, cpu_limit)[0] for name, send in action_inputs(node)]
    print(f"peak memory {node.peak_mib()} MiB")
    return all(results)


def run_all(stack, binary, cpu_limit):
    key, cassandra = "hk_" + secrets.token_hex(32), os.environ.get("HOLDFAST_CASSANDRA")
    if not cassandra:
        print("HOLDFAST_CASSANDRA is not set: the peer listener and edges are not measured")
        node = start(stack, binary, {}, key)
        return run("node", node, [*public_inputs(node), *internal_inputs(node)], cpu_limit)
    settings = {"HOLDFAST_CLUSTER__EDGE_SECRET": secrets.token_hex(32)}
    node = start(stack, binary, settings | launcher.cassandra(binary, "limits"), key)
    ok = run("node", node, [*public_inputs(node), *internal_inputs(node), *peer_inputs(node)], cpu_limit)
    role = {"HOLDFAST_NODE__ROLE": "edge", "HOLDFAST_CLUSTER__JOIN": node.addresses["peer"]}
    edge = start(stack, binary, settings | role | {"HOLDFAST_NODE__NAME": "e1"}, key)
    edge.others.append(node.process)  # What an edge forwards costs the node CPU time too.
    return run("edge", edge, list(public_inputs(edge)), cpu_limit) and ok


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=Path, help="path of the holdfast binary")
    parser.add_argument("--cpu-ms", type=float, default=50, help="CPU limit for one input (default: 50)")
    parser.add_argument("--schemas", action="store_true", help="measure only the schemas of actions")
    arguments = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    with contextlib.ExitStack() as stack:
        ok = (run_schemas if arguments.schemas else run_all)(
            stack, arguments.binary.resolve(), arguments.cpu_ms
        )
    print("verdict:", "ok" if ok else "failed")
    return 0 if ok else 1


if __name__ == "__main__":
    sys.exit(main())
