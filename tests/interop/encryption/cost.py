"""Compares sends per second and bytes on disk with and without encryption, while the nodes index.
Fails below a ratio of 0.9.
"""

import os
import re
import sys
from pathlib import Path
from statistics import median

from harness import CASSANDRA, Installation, Node, nodetool
from launcher import cpu_seconds

SECONDS, ROUNDS = (int(value) for value in [*sys.argv[1:], *["10", "5"][len(sys.argv) - 1 :]])
# From `cargo xtask corpus`. Synthetic messages would compress far better than real text.
CORPUS = Path("target/corpus/chitchat.jsonl").resolve()


def run_load(node, options):
    assert node.site.load([node], f"--sessions 20 {options}").wait() == 0, node.site.log("load")
    return float(re.search(r"acknowledged sends per second ([\d.]+)", node.site.log("load"))[1])


def stored_bytes(node):
    """The compacted size of 200 finished conversations."""
    site = node.site
    run_load(node.spawn().wait_for(), f"--corpus {CORPUS} --conversations 200")
    node.stop()
    if site.cql:
        nodetool("flush", site.keyspace)
        nodetool("compact", site.keyspace)
        files = Path(os.environ["CASSANDRA_FILES"]).glob(f"**/{site.keyspace}/*/*.db")
    else:
        site.run("store compact")
        files = [site.home / "n1/store.redb"]
    return sum(file.stat().st_size for file in files)


def measure(node):
    """Sends per second, and the node's CPU microseconds per send."""
    used, sent = cpu_seconds(node.process), node.sends()
    rate = run_load(node, f"--synthetic --duration {SECONDS}")
    return rate, 1e6 * (cpu_seconds(node.process) - used) / (node.sends() - sent)


def report(name, pairs):
    ratio = median(encrypted / plain for plain, encrypted in pairs)
    print(f"{name}: ratio {ratio:.3f}; plain/encrypted", *(f"{a:.0f}/{b:.0f}" for a, b in pairs), flush=True)
    return ratio


with Installation(bool(CASSANDRA)) as plain, Installation(bool(CASSANDRA)) as encrypted:
    encrypted.key = encrypted.key_file("key")
    for site in (plain, encrypted):
        del site.settings["HOLDFAST_SEARCH__INDEX"]
    nodes = [Node(plain), Node(encrypted)]
    if CORPUS.exists():
        report("bytes on disk", [[stored_bytes(node) for node in nodes]])
    else:
        print("bytes on disk: skipped; run `cargo xtask corpus` first")
    for node in nodes:
        measure(node.spawn().wait_for())
    # The order alternates, so that neither node profits from a drift.
    steps = [(-1) ** number for number in range(ROUNDS)]
    rounds = [[measure(node) for node in nodes[::step]][::step] for step in steps]
    report("CPU microseconds per send", [(a[1], b[1]) for a, b in rounds])
    sys.exit(report("sends per second", [(a[0], b[0]) for a, b in rounds]) < 0.9)
