"""Summarizes the samples, checks them against the limits, and prints the report."""

import math
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from statistics import median
from typing import NamedTuple

from routes import Kind

P95_MAX_MS = 50
GROWTH_MAX = 3
ROUND_TRIPS_MAX = 5
LINEAR_GROWTH_MAX = 12
# Memory counts as constant if it at most doubles, or grows by no more than buffers and caches can explain.
MEMORY_GROWTH_MAX, MEMORY_SLACK_MIB = 2, 32
SIZES = ("usual", "large")


class Sample(NamedTuple):
    ms: float
    command_mib: float = 0
    node_mib: float = 0


type Rounds = list[list[Sample]]


@dataclass
class Result:
    """`rounds` is keyed by the build and the size, and `errors` by the build."""

    name: str
    kind: Kind
    rounds: dict[tuple[str, str], Rounds] = field(default_factory=lambda: defaultdict(list))
    errors: dict[str, str] = field(default_factory=dict)
    round_trips: dict[str, float] = field(default_factory=dict)

    def summary(self) -> dict:
        builds = {build: self.of_build(build) for build, _ in self.rounds if build not in self.errors}
        summary = {"name": self.name, "kind": self.kind, "errors": self.errors} | builds
        if len(builds) == 2:
            pairs = {size: (self.rounds["current", size], self.rounds["baseline", size]) for size in SIZES}
            summary["to_baseline"] = {size: paired_ratios(*pair) for size, pair in pairs.items()}
        return summary

    def of_build(self, build: str) -> dict:
        usual, large = (self.rounds[build, size] for size in SIZES)
        sizes = {"usual": figures(usual), "large": figures(large)}
        return sizes | {"growth": paired_ratios(large, usual), "round_trips": self.round_trips.get(build)}


def figures(rounds: Rounds) -> dict:
    times, command, node = zip(*(sample for samples in rounds for sample in samples))
    p95 = sorted(times)[math.ceil(0.95 * len(times)) - 1]
    memory = {"command_mib": max(command), "node_mib": max(node)}
    return {"median_ms": median(times), "p95_ms": p95, "samples_ms": [round(ms, 3) for ms in times]} | memory


def paired_ratios(numerators: Rounds, denominators: Rounds) -> dict[str, float]:
    """The median and range of the ratios between the medians of the same round."""
    ratios = [
        median(sample.ms for sample in above) / median(sample.ms for sample in below)
        for above, below in zip(numerators, denominators, strict=True)
    ]
    return {"median": median(ratios), "min": min(ratios), "max": max(ratios)}


def verdicts(summaries: list[dict], is_cassandra: bool) -> dict[str, list[str]]:
    """The violations of each limit that applies to the store and to a measured operation."""

    def above(limit: float, value: Callable[[dict], float], *kinds: Kind) -> list[str] | None:
        measured = [it for it in summaries if it["kind"] in kinds and "current" in it]
        values = sorted(((value(it["current"]), it["name"]) for it in measured), reverse=True)
        return [f"{value:.1f}  {name}" for value, name in values if value > limit] if values else None

    def growth(build: dict) -> float:
        return build["growth"]["median"]

    def excess_mib(build: dict) -> float:
        pairs = [(build["usual"][key], build["large"][key]) for key in ("command_mib", "node_mib")]
        return max(large - max(MEMORY_GROWTH_MAX * usual, usual + MEMORY_SLACK_MIB) for usual, large in pairs)

    failures = [f"{it['name']}: {it['errors']['current']}" for it in summaries if "current" in it["errors"]]
    found = {"Every operation succeeds": failures}
    if is_cassandra:
        limit = f"At most {ROUND_TRIPS_MAX} store round trips in sequence"
        found[limit] = above(ROUND_TRIPS_MAX, lambda build: round(build["round_trips"]), Kind.INTERACTIVE)
    else:
        limit = f"Interactive routes take at most {P95_MAX_MS} ms at p95"
        found[limit] = above(
            P95_MAX_MS, lambda it: max(it[size]["p95_ms"] for size in SIZES), Kind.INTERACTIVE
        )
    found |= {
        f"Routes and pages take at most {GROWTH_MAX} times as long at ten times the data": above(
            GROWTH_MAX, growth, Kind.INTERACTIVE, Kind.HASHING, Kind.PAGE
        ),
        f"Bulk operations take at most {LINEAR_GROWTH_MAX} times as long": above(
            LINEAR_GROWTH_MAX, growth, Kind.BULK
        ),
        "Bulk operations need constant memory (excess in MiB)": above(0, excess_mib, Kind.BULK),
    }
    return {limit: violations for limit, violations in found.items() if violations is not None}


def row(summary: dict) -> str:
    def ratio(ratios: dict[str, float]) -> str:
        return f"{ratios['median']:.2f} ({ratios['min']:.2f}-{ratios['max']:.2f})".rjust(20)

    if not (build := summary.get("current")):
        return f"FAILED {summary['name']}: {summary['errors']['current']}"
    text = "".join(f"{build[size]['median_ms']:9.1f}{build[size]['p95_ms']:9.1f}" for size in SIZES)
    text += f"{ratio(build['growth'])}  {summary['name']}"
    if build["round_trips"] is not None:
        text += f"; {build['round_trips']:.1f} round trips"
    if summary["kind"] == Kind.BULK:
        command, node = ([f"{build[size][key]:.0f}" for size in SIZES] for key in ("command_mib", "node_mib"))
        text += f"; MiB: command {', '.join(command)}; node +{', +'.join(node)}"
    if "to_baseline" in summary:
        text += "; to baseline " + ", ".join(ratio(summary["to_baseline"][size]).strip() for size in SIZES)
    elif "baseline" in summary["errors"]:
        text += f"; baseline skipped: {summary['errors']['baseline'][:100]}"
    return text


HEADER = f"{'median':>9}{'p95':>9}{'10x med.':>9}{'10x p95':>9}{'growth (range)':>20}  operation; times in ms"


def print_report(summaries: list[dict], violations: dict[str, list[str]]) -> None:
    for kind in Kind:
        if rows := [row(it) for it in summaries if it["kind"] == kind]:
            print(f"\n{kind.title()}\n{HEADER}", *rows, sep="\n")
    for build in ("baseline", "current"):
        for kind in (Kind.INTERACTIVE, Kind.BULK):
            times = [
                (it[build]["large"]["p95_ms"], it["name"])
                for it in summaries
                if build in it and it["kind"] == kind
            ]
            if times:
                print(f"\nThe slowest {kind} operations of the {build} build, p95 at ten times the data:")
                print("\n".join(f"{ms:9.1f} ms  {name}" for ms, name in sorted(times, reverse=True)[:5]))
    print()
    for limit, found in violations.items():
        print(f"{'FAIL' if found else 'ok  '}  {limit}", *found, sep="\n        ")
