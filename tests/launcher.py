"""Starts a node for the Python tests and benchmarks."""

import json
import os
import subprocess
import time
from pathlib import Path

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

    `program` is the binary, after any wrapper. The node reads `center.toml` if the directory has one.
    """

    def __init__(self, program, directory, settings=None, flags=(), seconds=120):
        self.directory, self.env, self.seconds = Path(directory), environment(settings), seconds
        self.command = [*program, "serve", "--data", "data", *flags]
        if (center := self.directory / "center.toml").exists():
            if b"service_defaults" not in center.read_bytes():
                center.write_bytes(center.read_bytes() + LIVE_ONLY)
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
