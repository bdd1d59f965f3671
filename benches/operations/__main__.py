"""Times every route, bulk command and page, at a usual size and at ten times that. Linux only.

examples:
  python3 benches/operations target/release/holdfast
  python3 benches/operations target/release/holdfast --baseline /tmp/holdfast-0.6.0 --only 'csv|inbox'
  HOLDFAST_CASSANDRA=127.0.0.1:9042 python3 benches/operations target/release/holdfast --skip '^page'
  python3 benches/operations target/debug/holdfast --conversations 50 --open 20 --contacts 50 --rounds 1

Each build and size has its own node, and a round visits them in turn. A ratio is the median of the rounds'
ratios. Cassandra must be one server on 127.0.0.1; it keeps the keyspaces hf_operations_*. The pages need
Chromium, and `npm ci` in tests/browser. Exits with 1 if an operation fails or exceeds a limit.

Every route is interactive, except those that hash a password, which is slow on purpose, and bulk routes, which
export, import or scan data. Long polls do not wait here, and external systems are mocks that respond at once.
"""

import argparse
import contextlib
import http.client
import json
import os
import re
import sys
import time
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests"))
import mocks
from cases import CASES
from commands import COMMANDS
from data import populate
from deployment import IS_CASSANDRA, Deployment, Failure, Size
from measure import PAGES, Operation, measure, round_trips
from relay import Relay
from results import HEADER, SIZES, Result, print_report, row, verdicts
from routes import ROOT, Case, Kind, uncovered

type Nodes = dict[tuple[str, str], Deployment]

STORE = "cassandra" if IS_CASSANDRA else "embedded"
STARTED = time.monotonic()


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("binary", type=os.path.abspath)
    parser.add_argument("--baseline", type=os.path.abspath, metavar="BINARY", help="a build to compare with")
    parser.add_argument("--only", default="", metavar="REGEX", help="run only operations with such a name")
    parser.add_argument("--skip", default="^$", metavar="REGEX", help="skip operations with such a name")
    parser.add_argument("--output", type=Path, metavar="FILE", help="default: in target/bench/")
    for name, default, purpose in (
        ("seed", 1, "selects the history, the generated files and the records that are read"),
        ("conversations", 10_000, "closed conversations at the usual size"),
        ("open", 1_000, "open conversations at the usual size, at least 20"),
        ("contacts", 5_000, "imported contacts at the usual size, at most 5000"),
        (
            "entries",
            50,
            "agents, articles and responses at the usual size; too few agents hit the sign-in limit",
        ),
        ("days", 90, "days of history, at both sizes"),
        ("rounds", 5, "rounds of each route and page"),
        ("samples", 8, "requests of a route in one round"),
        ("bulk-rounds", 3, "rounds of each bulk operation, which runs once in a round"),
    ):
        parser.add_argument(
            f"--{name}", type=int, default=default, metavar="N", help=f"{purpose} ({default})"
        )
    return parser.parse_args()


def progress(text: str) -> None:
    print(f"[{time.monotonic() - STARTED:5.0f} s] {text}", file=sys.stderr, flush=True)


def deploy(stack: contextlib.ExitStack, options: argparse.Namespace) -> Nodes:
    nodes, addresses = {}, mocks.start(stack)
    builds = {"current": options.binary} | ({"baseline": options.baseline} if options.baseline else {})
    for name, factor in zip(SIZES, (1, 10)):
        size = Size(*(factor * getattr(options, field) for field in Size.__match_args__))
        for build, binary in builds.items():
            progress(f"filling the {build} build's node: {size}")
            node = stack.enter_context(Deployment(binary, size, options.days, options.seed, addresses))
            populate(node)
            nodes[build, name] = node
    return nodes


@contextlib.contextmanager
def recording_errors(result: Result, build: str) -> Iterator[None]:
    try:
        yield
    except (Failure, OSError, http.client.HTTPException, LookupError) as error:
        result.errors[build] = " ".join(
            [f"{type(error).__name__}: {error}", *getattr(error, "__notes__", [])]
        )


def run(operation: Operation, nodes: Nodes, options: argparse.Namespace) -> Result:
    result, order = Result(operation.name, operation.kind), list(nodes.items())
    for node in nodes.values():
        if node.process.poll() is not None:
            sys.exit(f"a node has exited:\n{(node.directory / 'log').read_text()[-2000:]}")
    for _ in range(options.bulk_rounds if operation.kind == Kind.BULK else options.rounds):
        for (build, size), node in order:
            if build not in result.errors:
                with recording_errors(result, build):
                    result.rounds[build, size].append(measure(operation, node, options.samples))
        order.reverse()
    return result


def count_round_trips(
    stack: contextlib.ExitStack, node: Deployment, build: str, cases: list[tuple[Case, Result]]
) -> None:
    progress(f"counting the round trips of the {build} build")
    relay = Relay(os.environ["HOLDFAST_CASSANDRA"])
    with node.stopped():
        node.env["HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS"] = stack.enter_context(relay.listening())
    send = next(case for case in CASES if case.route == ("public", "POST", "/v1/sessions/{session}/messages"))
    if round_trips(send, node, relay) < 0.5:
        sys.exit("the node bypasses the relay; Cassandra must be one server on 127.0.0.1")
    for case, result in cases:
        if build not in result.errors:
            with recording_errors(result, build):
                result.round_trips[build] = round_trips(case, node, relay)
                progress(f"{result.round_trips[build]:5.1f} {case.name}")


def main() -> int:
    options = parse_options()
    if missing := uncovered(CASES):
        sys.exit("\n".join(["these routes need a case in benches/operations/cases.py:", *missing]))
    operations = [
        operation
        for operation in (*COMMANDS, *PAGES, *CASES)
        if re.search(options.only, operation.name) and not re.search(options.skip, operation.name)
    ]
    if not operations:
        sys.exit("no operation matches --only and --skip")
    results = []
    with contextlib.ExitStack() as stack:
        nodes = deploy(stack, options)
        progress(f"{'':8}{HEADER}")
        for number, operation in enumerate(operations, 1):
            results.append(run(operation, nodes, options))
            progress(f"{number:3}/{len(operations):<4}{row(results[-1].summary())}")
        interactive = [pair for pair in zip(operations, results) if pair[0].kind == Kind.INTERACTIVE]
        for (build, size), node in nodes.items():
            if IS_CASSANDRA and interactive and size == "large":
                count_round_trips(stack, node, build, interactive)
    summaries = [result.summary() for result in results]
    violations = verdicts(summaries, IS_CASSANDRA)
    print_report(summaries, violations)
    output = options.output or ROOT / f"target/bench/operations-{STORE}-{time.strftime('%Y%m%d-%H%M%S')}.json"
    output.parent.mkdir(parents=True, exist_ok=True)
    report = {"store": STORE, "options": vars(options), "violations": violations, "operations": summaries}
    output.write_text(json.dumps(report, default=str))
    print(f"\nLoad average {os.getloadavg()[2]:.1f} on {os.cpu_count()} cores. Wrote {output}")
    return int(any(violations.values()))


sys.exit(main())
