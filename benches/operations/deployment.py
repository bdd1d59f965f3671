"""A node of one build with data of one size, and timed requests to it."""

import contextlib
import http.client
import itertools
import json
import os
import random
import re
import string
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import launcher
from routes import ROOT

IS_CASSANDRA = bool(os.environ.get("HOLDFAST_CASSANDRA"))
SECRET = "whsec_" + "A" * 32
TIMEOUT_S = 1800
SIGN_IN_REUSED_S = 15
SETTINGS = {"HOLDFAST_CREATE__PER_NODE": "0"}
UPGRADE = {"Connection": "upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13"}
UPGRADE["Sec-WebSocket-Key"] = "A" * 22 + "=="


class Failure(Exception):
    """An operation or its preparation did not succeed."""


@dataclass(frozen=True)
class Size:
    conversations: int
    open: int
    contacts: int
    entries: int


@dataclass(frozen=True)
class Response:
    status: int
    etag: str | None
    content: bytes
    ms: float


def new_store(binary: str) -> dict[str, str]:
    return launcher.cassandra(binary, "operations") if IS_CASSANDRA else {}


def agent_table(name: str, roles: list[str], queue: str) -> str:
    password = re.search(r"password_hash = \S+", (ROOT / "config/demo.toml").read_text())[0]
    table = f"[agent.{name}]\nnick = '{name}'\nunits = ['demo']\nroles = {roles}\nqueues = ['{queue}']\n"
    return f"{table}capacity = 50\n{password}\n"


class Deployment(launcher.Node):
    timeout = TIMEOUT_S

    def __init__(self, binary: str, size: Size, days: int, seed: int, mocks: dict[str, str]) -> None:
        self.binary, self.size, self.mocks, self.random = binary, size, mocks, random.Random(seed)
        # The generator has no seed of its own, but another end gives another history.
        self.end = datetime.now(UTC).replace(hour=0, minute=0, second=0, microsecond=0)
        self.end -= timedelta(minutes=self.random.randrange(7 * 24 * 60))
        self.begin = self.end - timedelta(days=days + 1)
        self.shared, self.passwords, self.records = {}, {}, []
        self.spares = itertools.cycle(f"spare{number}" for number in range(size.entries))
        self.store = new_store(binary)
        flags = ["--sample-data", f"--sample-conversations={size.conversations}", f"--sample-days={days}"]
        flags.append(f"--sample-end={self.end:%FT%TZ}")
        super().__init__([binary], None, SETTINGS | self.store, flags, TIMEOUT_S)
        self.inputs = self.directory / "inputs"

    def start(self) -> None:
        super().start()
        self.signed_in_at = 0.0
        self.refresh()

    def refresh(self) -> None:
        """The node closes idle connections, and signs out agents who have none."""
        self.connections = threading.local()
        if time.monotonic() - self.signed_in_at > SIGN_IN_REUSED_S:
            self.tokens, self.signed_in_at = {}, time.monotonic()

    def configure(self) -> None:
        admin = self.sign_in("sue")
        values = self.mocks | {"secret": SECRET, "key_sha256": launcher.KEY_SHA256}
        text = self.call("/v1/config", None, admin, "ops").decode()
        text = text.replace("[accounts]\n", "[accounts]\nstaff_push = true\n")
        text += string.Template(Path(__file__).with_name("center.toml").read_text()).substitute(values)
        text += agent_table("lead", ["agent", "supervisor", "admin"], "pool")
        text += agent_table("agent", ["agent"], "pool") + agent_table("receiver", ["agent"], "offers")
        text += "".join(agent_table(next(self.spares), ["agent"], "sales") for _ in range(self.size.entries))
        self.call("/v1/config", text.encode(), admin, "ops", method="PUT", headers={"If-Match": "1"})
        self.center = text

    def wait_until_indexed(self) -> None:
        def is_indexed() -> bool:
            metrics = self.call("/metrics", listener="ops").decode()
            report = self.call(f"/v1/statistics?from={self.end:%F}&to={self.end:%F}")
            is_behind = re.search(r"(?m)^holdfast_(search_rebuilding 1|\w+_behind_seconds \d\d)", metrics)
            return report["as_of"] and not report["backfilling"] and not is_behind

        launcher.until("the statistics and the search index", is_indexed, TIMEOUT_S, 0.5)

    @contextlib.contextmanager
    def stopped(self) -> Iterator[None]:
        self.stop()
        try:
            yield
        finally:
            self.start()
            self.wait_until_indexed()

    def send(self, listener: str, line: str, body: object, token: str | None, headers: dict) -> Response:
        """Times the request until its body, or the first frame of a WebSocket, has arrived."""
        method, path = line.split()
        connections = vars(self.connections)
        if listener not in connections:
            address = self.addresses[listener].removeprefix("http://")
            connections[listener] = http.client.HTTPConnection(address, timeout=TIMEOUT_S)
            connections[listener].connect()
        connection = connections.pop(listener)
        if isinstance(body, str):
            body, headers = body.encode(), headers | {"Content-Type": "application/octet-stream"}
        elif method in ("POST", "PUT", "PATCH"):
            body, headers = json.dumps(body or {}).encode(), headers | {"Content-Type": "application/json"}
        headers |= UPGRADE if path.endswith("/ws") else {}
        start = time.perf_counter()
        with launcher.send(
            path, body, token, headers=headers, method=method, connection=connection
        ) as response:
            content = response.fp.read1() if response.status == 101 else response.read()
        ms = 1000 * (time.perf_counter() - start)
        if response.status == 101:
            connection.close()
        else:
            connections[listener] = connection
        return Response(response.status, response.headers["ETag"], content, ms)
