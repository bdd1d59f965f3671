#!/usr/bin/env python3
"""Measures how validation grows with the size of a configuration, and startup with the number of versions.

Usage: benches/configuration.py [PATH_OF_HOLDFAST]

Prints the minimum CPU time of several runs. Exits with 1 if ten times the agents take more than 15 times as
long to check, or if 100 versions take more than twice as long to start as one.
"""

import resource
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests"))
import launcher
from launcher import KEY, KEY_SHA256

BINARY = str(Path(sys.argv[1] if len(sys.argv) > 1 else "target/release/holdfast").resolve())
RUNS = 3
HASH = "$argon2id$v=19$m=19456,t=2,p=1$" + "A" * 22 + "$" + "A" * 43


def center(agents, nick='"Agent"', queue="q"):
    """One queue for every ten agents."""
    tables = [
        f'[unit.u]\ntitle = "U"\n[key.admin]\nkey_sha256 = "{KEY_SHA256}"\nroles = ["admin"]\nunits = ["u"]\n'
    ]
    tables += [f'[queue.q{n}]\nunit = "u"\n' for n in range(agents // 10)]
    tables += [
        f'[agent."first.last{n}@example.com"]\nnick = {nick}\nunits = ["u"]\nroles = ["agent"]\n'
        f'queues = ["{queue}{n // 10}"]\npassword_hash = "{HASH}"\n'
        for n in range(agents)
    ]
    return "".join(tables)


def cpu_ms(run):
    """CPU time is less sensitive to other load than elapsed time."""

    def used():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    times = []
    for _ in range(RUNS):
        before = used()
        run()
        times.append(1000 * (used() - before))
    return min(times)


def check_ms(folder, text, code):
    (folder / "check.toml").write_text(text)

    def check():
        done = subprocess.run(
            [BINARY, "config", "check", "check.toml"], cwd=folder, capture_output=True, check=False
        )
        assert done.returncode == code, done

    return cpu_ms(check)


def serve(folder, work=lambda node: None):
    """Starts a node, calls `work` once it is ready, and stops it."""
    with launcher.Node([BINARY], folder, flags=["--log-level", "error"]) as node:
        work(node)
        node.stop()


def apply_versions(node, text, last):
    for base in range(1, last):
        url, headers = node.addresses["ops"] + "/v1/config", {"if-match": str(base)}
        launcher.call(url, text.encode(), KEY, None, headers=headers, method="PUT")


def report(what, small, large, limit):
    print(f"{what}: {small:.0f} ms and {large:.0f} ms, ratio {large / small:.1f} (limit {limit})")
    return large <= limit * small


def main(folder):
    passed = []
    kinds = [
        ("valid", {}, 0),
        ("a syntax error each", {"nick": "Agent"}, 2),
        ("an unknown queue each", {"queue": "x"}, 2),
    ]
    for name, options, code in kinds:
        small, large = (check_ms(folder, center(agents, **options), code) for agents in (500, 5000))
        passed.append(report(f"check of 500 and 5,000 agents, {name}", small, large, 15))
    text = center(200)
    (folder / "center.toml").write_text(text)
    serve(folder)
    one = cpu_ms(lambda: serve(folder))
    serve(folder, lambda node: apply_versions(node, text, 100))
    passed.append(
        report("start and stop with 1 and 100 versions of 200 agents", one, cpu_ms(lambda: serve(folder)), 2)
    )
    return all(passed)


with tempfile.TemporaryDirectory() as directory:
    sys.exit(0 if main(Path(directory)) else 1)
