"""Nodes, requests, sign-in, waiting and mock servers for the Python tests and benchmarks.

Some suites pin Python 3.12, so this module must run there, with only the standard library.
"""

import contextlib
import hashlib
import http.client
import http.server
import io
import json
import os
import socket
import subprocess
import tempfile
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path

# The API key of the recorded releases, and the password of their agents and of the demo's.
KEY, PASSWORD = "hk_" + "0123456789abcdef" * 4, "holdfast-demo"
KEY_SHA256 = hashlib.sha256(KEY.encode()).hexdigest()
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
LISTENERS = ("public", "staff", "ops", "peer")
# The choices of most tests: every conversation is offered, and ends without a rating.
LIVE_ONLY = b"\n[service_defaults]\nleave_message = false\nask_rating = false\ninbox = false\n"


def until(what, attempt, seconds=30, interval=0.02):
    """Returns the first truthy result of `attempt`."""
    deadline = time.monotonic() + seconds
    while not (result := attempt()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {what}")
        time.sleep(interval)
    return result


def send(url, body=None, token=None, seconds=30, headers=None, method=None, connection=None):
    """POSTs the body, or GETs without one, and returns the unread response, whatever its status.

    The body is sent as JSON, unless it is bytes or has a `Content-Type`. With a `connection`, `url` is a path.
    """
    headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
    if not isinstance(body, bytes) and "Content-Type" not in headers:
        headers["Content-Type"] = "application/json"
        body = None if body is None else json.dumps(body).encode()
    if connection:
        connection.request(method or ("GET" if body is None else "POST"), url, body, headers)
        return connection.getresponse()
    try:
        return OPENER.open(urllib.request.Request(url, body, headers, method=method), timeout=seconds)
    except urllib.error.HTTPError as error:
        return error


def request(url, body=None, token=None, seconds=60, **options):
    """Returns the status and the body. The status is 0 if there is no response."""
    try:
        response = send(url, body, token, seconds, **options)
    except OSError:
        return 0, b""
    with response:
        return response.status, response.read()


def call(url, body=None, token=None, seconds=30, raw=False, **options):
    """Returns the parsed JSON, or the bytes of any other type. Raises `HTTPError`, with the body as a note."""
    with send(url, body, token, seconds, **options) as response:
        status, headers, content = response.status, response.headers, response.read()
    if status >= 300:
        error = urllib.error.HTTPError(url, status, response.reason, headers, io.BytesIO(content))
        error.add_note(f"{url}: {content.decode(errors='replace')}")
        raise error
    return (
        json.loads(content) if content and not raw and "json" in headers.get("Content-Type", "") else content
    )


def status_of(action, *arguments, **options):
    """The status of the `HTTPError` that the action raises, or else 200."""
    try:
        action(*arguments, **options)
    except urllib.error.HTTPError as error:
        return error.code
    return 200


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def cpu_seconds(process):
    fields = Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def memory_mib(process, field="VmHWM"):
    """Unlike `ru_maxrss`, this excludes the memory that a child had before `exec`. 0 after its exit."""
    lines = Path(f"/proc/{process.pid}/status").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith(field)) / 1024


def environment(settings=None):
    """The caller's environment with only these settings."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("HOLDFAST_")}
    return inherited | (settings or {})


def cassandra(binary, name):
    """Creates a keyspace on the servers in HOLDFAST_CASSANDRA, and returns a node's settings for it."""
    datacenter = os.environ.get("HOLDFAST_CASSANDRA_DATACENTER", "datacenter1")
    settings = {
        "HOLDFAST_NODE__NAME": "n1",
        "HOLDFAST_STORE__KIND": "cassandra",
        "HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS": os.environ["HOLDFAST_CASSANDRA"],
        "HOLDFAST_STORE__CASSANDRA__DATACENTER": datacenter,
        "HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG": "true",
        "HOLDFAST_STORE__CASSANDRA__KEYSPACE": f"hf_{name}_{os.urandom(4).hex()}",
    }
    command = [binary, "schema", "apply", "--replication", f"{datacenter}:1"]
    subprocess.run(command, env=environment(settings), check=True, stdout=2)
    return settings


class Node:
    """A ready node in `directory`, on free ports; `addresses` has their URLs. A `with` block kills it.

    `program` is the binary, after any wrapper. Without a directory, the node gets a temporary one. It reads
    `center.toml` if the directory has one; `center` is written to that file first.
    """

    # The timeout of a request in seconds, and whether each thread reuses its connections.
    timeout, keep_alive = 30, False

    def __init__(self, program, directory=None, settings=None, flags=(), seconds=120, center=None):
        self.cleanup, self.connections = contextlib.ExitStack(), threading.local()
        self.directory = Path(directory or self.cleanup.enter_context(tempfile.TemporaryDirectory()))
        self.env, self.seconds = environment(settings), seconds
        if center is not None:
            (self.directory / "center.toml").write_text(center)
        self.command = [*program, "serve", "--data", "data", *flags]
        if (file := self.directory / "center.toml").exists():
            if b"service_defaults" not in file.read_bytes():
                file.write_bytes(file.read_bytes() + LIVE_ONLY)
            self.command += ["--center", "center.toml"]
        for name in ("public", "ops") if self.env.get("HOLDFAST_NODE__ROLE") == "edge" else LISTENERS:
            self.command += [f"--{name}", "127.0.0.1:0"]
        self.start()

    def start(self):
        addresses, log = self.directory / "data/addresses.json", self.directory / "log"
        addresses.unlink(missing_ok=True)
        with log.open("a") as output:
            self.process = subprocess.Popen(
                self.command, cwd=self.directory, env=self.env, stdout=output, stderr=output
            )
        try:
            until("the node", lambda: addresses.exists() or self.process.poll() is not None, self.seconds)
            self.addresses = json.loads(addresses.read_text())
        except OSError as error:
            self.kill()
            raise RuntimeError(f"the node did not start:\n{log.read_text()}") from error

    def call(self, path, body=None, token=KEY, listener="staff", **options):
        url = self.addresses[listener]
        if not self.keep_alive:
            return call(url + path, body, token, self.timeout, **options)
        if listener not in (connections := vars(self.connections)):
            connections[listener] = http.client.HTTPConnection(url.split("/")[-1], timeout=self.timeout)
        return call(path, body, token, connection=connections[listener], **options)

    def sign_in(self, agent, device="test"):
        """Returns the agent's token."""
        return self.call("/v1/sign-in", {"agent": agent, "password": PASSWORD, "device": device}, None)[
            "token"
        ]

    def stop(self):
        """Shuts it down gracefully."""
        self.process.terminate()
        self.process.wait()

    def kill(self):
        self.process.kill()
        self.process.wait()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.cleanup.close()


class MockServer(http.server.ThreadingHTTPServer):
    """A running server at `url`. A `with` block stops it.

    `respond` gets a request with `command`, `path`, `headers` and `body`, and returns a status and a text or
    JSON. Every response has the `headers`.
    """

    def __init__(self, respond, headers=None, protocol="HTTP/1.0", methods=("POST",)):
        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = protocol

            def reply(self):
                self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                status, body = respond(self)
                content = (body if isinstance(body, str) else json.dumps(body)).encode()
                self.send_response(status)
                for name, value in ((headers or {}) | {"Content-Length": len(content)}).items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(content)

            def log_message(self, *_):
                pass

        for method in methods:
            setattr(Handler, f"do_{method}", Handler.reply)
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
