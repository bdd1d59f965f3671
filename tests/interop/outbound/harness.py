"""A Holdfast node with one custom flow, and a customer who talks to it."""

import contextlib
import json
import os
import subprocess
import sys
import uuid
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import launcher

KEY, request, free_port = launcher.KEY, launcher.call, launcher.free_port
CENTER = f"""
[key.reader]
key_sha256 = "{launcher.KEY_SHA256}"
roles = ["supervisor"]
units = ["shop"]
[unit.shop]
title = "Shop"
[queue.desk]
unit = "shop"
[service.help]
unit = "shop"
queue = "desk"
flow = "help"
announce_bots = false
"""


def until(what, condition, seconds=120):
    """Also waits for a server that is not listening or not ready."""

    def attempt():
        with contextlib.suppress(OSError):
            return condition()

    return launcher.until(what, attempt, seconds, 0.1)


@contextlib.contextmanager
def process(command, **options):
    child = subprocess.Popen(command, **options)
    try:
        yield child
    finally:
        child.kill()
        child.wait()


@contextlib.contextmanager
def serve(respond):
    """Yields the URL of a server. `respond` turns a path and a JSON body into a status and a text or JSON."""
    with launcher.MockServer(lambda it: respond(it.path, json.loads(it.body))) as server:
        yield server.url


@contextlib.contextmanager
def node(tables, steps, service_keys="", **environment):
    """Yields the public URL of a `started_node`."""
    with started_node(tables, steps, service_keys, **environment) as started:
        yield started.addresses["public"]


def started_node(tables, steps, service_keys="", **environment):
    """After `steps`, the flow says "result: RESULT" and queues the customer."""
    steps = [*steps, 'say = "result: {{ result }}"', 'queue = "desk"']
    flow = "".join(f'[[flow.help]]\nstep = "s{index}"\n{step}\n' for index, step in enumerate(steps))
    center = f"{CENTER}{service_keys}{flow}{tables}\n"
    return launcher.Node([os.environ["HOLDFAST_BIN"]], settings=environment, center=center)


class Customer:
    def __init__(self, url, **fields):
        created = request(f"{url}/v1/sessions", {"service": "help", "nick": "Cora"} | fields)
        self.session, self.token = created["session"], created["token"]
        self.url = f"{url}/v1/sessions/{self.session}"

    def say(self, text):
        request(f"{self.url}/messages", {"id": uuid.uuid4().hex, "text": text}, self.token)

    def texts(self):
        events = request(f"{self.url}/transcript", token=self.token)["events"]
        return [event["text"] for event in events if event["type"] == "message"]

    def result(self):
        found = until("the result", lambda: [text for text in self.texts() if text.startswith("result: ")])
        return found[0].removeprefix("result: ")
