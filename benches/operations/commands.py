"""The bulk commands. Each runs in an empty directory, where `inputs` has the generated files."""

import contextlib
import re
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import launcher
from deployment import IS_CASSANDRA, Deployment, Failure, new_store
from memory import Peak
from results import Sample
from routes import Kind

type Target = tuple[dict[str, str], launcher.Node | None]


def remote(node: launcher.Node) -> dict[str, str]:
    return {"HOLDFAST_OPS_URL": node.addresses["ops"], "HOLDFAST_KEY": launcher.KEY}


@contextlib.contextmanager
def running(node: Deployment, _: Path) -> Iterator[Target]:
    yield remote(node), node


@contextlib.contextmanager
def empty(node: Deployment, _: Path) -> Iterator[Target]:
    """A new node with the same configuration."""
    with launcher.Node([node.binary], None, new_store(node.binary), center=node.center) as target:
        yield remote(target), target


@contextlib.contextmanager
def stopped(node: Deployment, directory: Path) -> Iterator[Target]:
    """`source.toml` names the stopped node's store, and the variables name a new one."""
    lines = [f"store.directory = '{node.directory / 'data'}'"]
    for name, value in node.store.items():
        key = name.removeprefix("HOLDFAST_").lower().replace("__", ".")
        lines.append(f"{key} = {value if value == 'true' else repr(value)}")
    (directory / "source.toml").write_text("\n".join(lines))
    with node.stopped():
        yield new_store(node.binary) | {"HOLDFAST_STORE__DIRECTORY": "copy"}, None


@dataclass(frozen=True)
class Command:
    """It must exit with 0, and print the regular expression `expect`. `after` runs first, and is not timed."""

    line: str
    expect: str = ""
    target: Callable[[Deployment, Path], contextlib.AbstractContextManager[Target]] = running
    after: Command | None = None
    kind = Kind.BULK

    @property
    def name(self) -> str:
        words = re.split(r" (?:--|inputs|{)", self.line)[0]
        return f"holdfast {words}" + (f", after {self.after.name}" if self.after else "")

    def measure(self, node: Deployment) -> Sample:
        with tempfile.TemporaryDirectory() as name, contextlib.ExitStack() as stack:
            directory = Path(name)
            (directory / "inputs").symlink_to(node.inputs)
            target = stack.enter_context(self.target(node, directory))
            if self.after:
                is_same = self.after.target is self.target
                earlier = target if is_same else stack.enter_context(self.after.target(node, directory))
                self.after.run(node, directory, earlier)
            return self.run(node, directory, target)

    def run(self, node: Deployment, directory: Path, target: Target) -> Sample:
        settings, server = target
        values = {"period": f"--from {node.begin:%F} --to {node.end:%F}", "staff": node.addresses["staff"]}
        arguments, log = [node.binary, *self.line.format_map(values).split()], directory / "output"
        with log.open("w") as output, Peak(server and server.process) as server_memory:
            start = time.perf_counter()
            process = subprocess.Popen(
                arguments, cwd=directory, env=launcher.environment(settings), stdout=output, stderr=output
            )
            with Peak(process) as memory:
                process.wait()
                ms = 1000 * (time.perf_counter() - start)
        printed = log.read_text(errors="replace")
        if process.returncode or not re.search(self.expect.format_map(vars(node.size)), printed):
            raise Failure(f"{self.line} exited with {process.returncode}: {printed[-600:]}")
        return Sample(ms, memory.peak_mib, server_memory.increase_mib)


EXPORT = Command("records export archive")
CONVERT = Command(
    "records convert chats inputs/chats.jsonl --source old --service support --out archive",
    "{conversations} converted",
)
COPY = Command("store copy --from source.toml", "Copied and verified", stopped)
COMMANDS = [
    EXPORT,
    CONVERT,
    Command("records import archive", "The import is complete", empty, EXPORT),
    Command("records import archive", "The import is complete", empty, CONVERT),
    Command("records compare archive", after=EXPORT),
    *(Command(f"import {kind} inputs/{kind}.csv", "", empty) for kind in ("contacts", "agents", "responses")),
    Command("knowledge import inputs/articles", "", empty),
    Command("knowledge export"),
    *(
        Command(f"statistics export {dataset} {{period}} --output out.{format} --staff {{staff}}")
        for dataset, format in (("conversations", "csv"), ("intervals", "parquet"))
    ),
    Command("statistics check {period}"),
    Command("statistics rebuild {period}"),
    Command("erasure export erasures.jsonl"),
    Command("store verify"),
    Command("store backup end", after=Command("store backup begin")),
    COPY,
    Command("store restore --without-log", "", stopped, COPY),
    *([] if IS_CASSANDRA else [Command("store compact", "", stopped, COPY)]),
]
