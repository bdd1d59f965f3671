"""A Holdfast node with one custom flow, and a customer who talks to it."""

import contextlib
import hashlib
import json
import os
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import launcher

KEY = "hk_" + "0123456789abcdef" * 4
CENTER = f"""
[key.reader]
key_sha256 = "{hashlib.sha256(KEY.encode()).hexdigest()}"
roles = ["supervisor"]
units = ["shop"]
[unit.shop]
title = "Shop"
[queue.desk]
unit = "shop"
[service.help]
unit = "shop"
queue = "desk"
flow = "help"
announce_bots = false
"""


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def until(what, condition, seconds=120):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if found := condition():
                return found
        time.sleep(0.1)
    raise TimeoutError(what)


def request(url, body=None, token=None, seconds=30):
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(url, data, headers), timeout=seconds) as response:
        return json.load(response)


@contextlib.contextmanager
def process(command, **options):
    child = subprocess.Popen(command, **options)
    try:
        yield child
    finally:
        child.kill()
        child.wait()


@contextlib.contextmanager
def serve(respond):
    """Yields the URL of a server. `respond` turns a path and a JSON body into a status and a text or JSON."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            status, body = respond(
                self.path, json.loads(self.rfile.read(int(self.headers["content-length"])))
            )
            data = (body if isinstance(body, str) else json.dumps(body)).encode()
            self.send_response(status)
            self.send_header("content-length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        def log_message(self, *_):
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@contextlib.contextmanager
def node(tables, steps, service_keys="", **environment):
    """Yields the public URL of a `started_node`."""
    with started_node(tables, steps, service_keys, **environment) as started:
        yield started.addresses["public"]


@contextlib.contextmanager
def started_node(tables, steps, service_keys="", **environment):
    """After `steps`, the flow says "result: RESULT" and queues the customer."""
    steps = [*steps, 'say = "result: {{ result }}"', 'queue = "desk"']
    flow = "".join(f'[[flow.help]]\nstep = "s{index}"\n{step}\n' for index, step in enumerate(steps))
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "center.toml").write_text(f"{CENTER}{service_keys}{flow}{tables}\n")
        with launcher.Node([os.environ["HOLDFAST_BIN"]], directory, environment) as started:
            yield started


class Customer:
    def __init__(self, url, **fields):
        created = request(f"{url}/v1/sessions", {"service": "help", "nick": "Cora"} | fields)
        self.session, self.token = created["session"], created["token"]
        self.url = f"{url}/v1/sessions/{self.session}"

    def say(self, text):
        request(f"{self.url}/messages", {"id": uuid.uuid4().hex, "text": text}, self.token)

    def texts(self):
        events = request(f"{self.url}/transcript", token=self.token)["events"]
        return [event["text"] for event in events if event["type"] == "message"]

    def result(self):
        found = until("the result", lambda: [text for text in self.texts() if text.startswith("result: ")])
        return found[0].removeprefix("result: ")
