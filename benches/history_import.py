#!/usr/bin/env python3
"""Converts and imports a history, and one that is ten times as large, and compares their time and memory.

    benches/history_import.py target/release/holdfast
    benches/history_import.py target/debug/holdfast --count 1000

Each size gets a new node. Exits with 1 if the larger one takes more than 12 times the CPU time, which other
load hardly changes, or if a command needs more than twice the memory. The node's memory includes its caches,
which fill up to fixed sizes. `peak_mib` includes mapped files, such as the search index; `heap_mib` does not.
Linux only.
"""

import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests"))
import launcher
from launcher import KEY, KEY_SHA256, cpu_seconds, memory_mib

TIME_RATIO_MAX = 12
MEMORY_RATIO_MAX = 2
CENTER = f"""unit.main.title = 'Main'
queue.main.unit = 'main'
service.main = {{ unit = 'main', queue = 'main' }}
[key.bench]
key_sha256 = '{KEY_SHA256}'
roles = ['admin', 'supervisor']
units = ['main']
"""
START, YEAR = 1_672_531_200, 365 * 86_400


@dataclass
class Usage:
    cpu_s: float
    wall_s: float
    peak_mib: float
    heap_mib: float


def write_history(path, count):
    """A year of short conversations, with three for each customer on average."""
    rng = random.Random(1)
    with path.open("w") as file:
        for number in range(count):
            at, customer = START + number * YEAR // count, rng.randrange(count // 3)
            agent = {"from": "agent", "author": {"id": rng.randrange(20)}}
            messages = [
                {"at": at, "from": "customer", "html": f"<p>Where is order {number}?</p>"},
                {"at": at + 60, **agent, "internal": True, "text": "Asked the warehouse."},
                {"at": at + 90, **agent, "internal": False, "text": "It arrives tomorrow."},
            ]
            chat = {"id": number, "customer": {"email": f"c{customer}@example.com"}, "messages": messages}
            print(json.dumps(chat), file=file)


def run(command, directory, expected, settings=None, observe=lambda: None):
    began, peak, heap, output = time.monotonic(), 0, 0, directory / "output"
    with output.open("w") as file:
        process = subprocess.Popen(command, cwd=directory, env=launcher.environment(settings), stdout=file)
    while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
        peak = max(peak, memory_mib(process, "VmHWM"))
        heap = max(heap, memory_mib(process, "RssAnon"))
        observe()
        time.sleep(0.05)
    _, status, usage = ended
    if status != 0 or expected not in output.read_text():
        sys.exit(f"{command} did not print {expected!r}:\n{output.read_text()}")
    return Usage(usage.ru_utime + usage.ru_stime, time.monotonic() - began, peak, heap)


def measure(binary, count):
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        write_history(directory / "chats.jsonl", count)
        (directory / "center.toml").write_text(CENTER)
        (directory / "agents.csv").write_text("id,name\n" + "".join(f"{n},a{n}\n" for n in range(20)))
        convert = "records convert chats chats.jsonl --source bench --service main --agents agents.csv"
        converter = run([binary, *convert.split(), "--out", "archive"], directory, f"{count} converted")
        store = launcher.cassandra(binary, "history") if os.environ.get("HOLDFAST_CASSANDRA") else {}
        with launcher.Node([binary], directory, store) as node:
            settings, process = {"HOLDFAST_OPS_URL": node.addresses["ops"], "HOLDFAST_KEY": KEY}, node.process
            startup_s, heaps = cpu_seconds(process), []

            def observe():
                heaps.append(memory_mib(process, "RssAnon"))

            command = [binary, "records", "import", "archive"]
            importer = run(command, directory, "The import is complete", settings, observe)
            # A batch that is retried after a timeout counts as updated or unchanged.
            counts = re.findall(r"(\d+) (?:added|updated|unchanged)", (directory / "output").read_text())
            if sum(map(int, counts)) != count:
                sys.exit(f"expected {count} conversations, but the import counted {counts}")
            server = Usage(
                cpu_seconds(process) - startup_s, importer.wall_s, memory_mib(process, "VmHWM"), max(heaps)
            )
    return {"converter": converter, "import command": importer, "node": server}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("binary", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("--count", type=int, default=10_000, help="conversations of the smaller history")
    options = parser.parse_args()
    small, large = measure(options.binary, options.count), measure(options.binary, 10 * options.count)
    print(f"{'':26}{options.count:>10}{10 * options.count:>10}{'ratio':>8}")
    for process in small:
        for name, before in vars(small[process]).items():
            after = vars(large[process])[name]
            print(f"{process:16}{name:10}{before:10.2f}{after:10.2f}{after / before:8.2f}")
    commands = ("converter", "import command")
    before, after = (sum(usages[name].wall_s for name in commands) for usages in (small, large))
    print(f"{'both commands':16}{'wall_s':10}{before:10.2f}{after:10.2f}{after / before:8.2f}")
    before, after = (sum(usage.cpu_s for usage in usages.values()) for usages in (small, large))
    print(f"{'all processes':16}{'cpu_s':10}{before:10.2f}{after:10.2f}{after / before:8.2f}")
    grows = any(large[name].peak_mib > MEMORY_RATIO_MAX * small[name].peak_mib for name in commands)
    return int(grows or after > TIME_RATIO_MAX * before)


if __name__ == "__main__":
    sys.exit(main())
