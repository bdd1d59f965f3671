"""Times one round of a route, command or page."""

import contextlib
import json
import re
import subprocess
from dataclasses import dataclass
from statistics import median

from commands import Command
from deployment import Deployment, Failure
from memory import Peak
from relay import Relay
from results import Sample
from routes import ROOT, SUCCESS_STATUSES, Case, Kind
from scene import Scene

DELAY_MS = 40
DELAYED_SAMPLES = 3
PAGE_SAMPLES = 3


@dataclass(frozen=True)
class Page:
    page: str
    kind = Kind.PAGE

    @property
    def name(self) -> str:
        return f"page {self.page}"

    def measure(self, node: Deployment) -> list[Sample]:
        urls = [node.addresses["public"], node.addresses["staff"]]
        command = ["node", ROOT / "tests/browser/page-times.mjs", self.page, *urls, str(PAGE_SAMPLES)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode:
            raise Failure(done.stderr[:600])
        return [Sample(ms) for ms in json.loads(done.stdout)]


PAGES = [Page(page) for page in ("widget", "inbox", "reports", "console")]

type Operation = Case | Command | Page


def request(case: Case, node: Deployment, during: contextlib.AbstractContextManager | None = None) -> Sample:
    with Scene(node) as scene:
        if case.given:
            scene[case.given]
        send = scene.prepare(case.listener, case.line, case.body, case.by, case.match)
        if case.kind == Kind.BULK:
            during = Peak(node.process)
        with during or contextlib.nullcontext():
            response = send()
        status, start = (
            case.status or SUCCESS_STATUSES[case.route],
            response.content[:100_000].decode(errors="replace"),
        )
        if response.status != status or not re.search(case.expect, start):
            raise Failure(f"expected {status} {case.expect}, but got {response.status} {start[:400]}")
        if status == 201 and (created := json.loads(response.content).get("session")):
            scene.adopt(created)
    return Sample(response.ms, node_mib=during.increase_mib if case.kind == Kind.BULK else 0)


def measure(operation: Operation, node: Deployment, samples: int) -> list[Sample]:
    node.refresh()
    match operation:
        case Command():
            return [operation.measure(node)]
        case Page():
            return operation.measure(node)
    return [request(operation, node) for _ in range(1 if operation.kind == Kind.BULK else samples)]


def round_trips(case: Case, node: Deployment, relay: Relay) -> float:
    """The node must reach its store through the relay."""
    node.refresh()
    plain = median(request(case, node).ms for _ in range(DELAYED_SAMPLES))
    delayed = median(request(case, node, relay.delaying(DELAY_MS)).ms for _ in range(DELAYED_SAMPLES))
    return max(0, delayed - plain) / DELAY_MS
