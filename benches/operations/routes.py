"""What a route's case is, and which documented route it calls."""

import enum
import json
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCUMENTS = {"public": "public", "staff": "staff", "ops": "admin"}

type Route = tuple[str, str, str]


class Kind(enum.StrEnum):
    INTERACTIVE = "interactive"
    HASHING = "hashing"
    BULK = "bulk"
    PAGE = "page"


SUCCESS_STATUSES: dict[Route, int] = {
    (listener, method.upper(), path): int(min(operation["responses"]))
    for listener, name in DOCUMENTS.items()
    for path, item in json.loads((ROOT / f"docs/openapi/{name}.json").read_text())["paths"].items()
    for method, operation in item.items()
}


@dataclass(frozen=True)
class Case:
    """A request. Each `{name}` in its line and body is a fixture of `Scene`, as are `by`, `match` and `given`.

    They are evaluated in this order: `given`, the line, the body, `match` (for `If-Match`), `by` (the token).
    The response must have the route's first documented status, and contain the regular expression `expect`.
    """

    listener: str
    line: str
    body: dict | str | None = None
    expect: str = ""
    by: str | None = None
    match: str | None = None
    given: str | None = None
    status: int | None = None
    kind: Kind = Kind.INTERACTIVE

    @property
    def name(self) -> str:
        return f"{self.listener} {self.line}"

    @property
    def route(self) -> Route:
        method, target = self.line.split()
        segments = target.partition("?")[0].split("/")

        def matches(path: str) -> bool:
            parts = path.split("/")
            return len(parts) == len(segments) and all(a == b or "{" in a for a, b in zip(parts, segments))

        paths = [
            route[2]
            for route in SUCCESS_STATUSES
            if route[:2] == (self.listener, method) and matches(route[2])
        ]
        if not paths:
            raise LookupError(f"{self.name} is not a documented route")
        return self.listener, method, min(paths, key=lambda path: path.count("{"))


def uncovered(cases: Iterable[Case]) -> list[str]:
    return sorted(" ".join(route) for route in SUCCESS_STATUSES.keys() - {case.route for case in cases})
