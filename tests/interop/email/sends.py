"""Sends whole emails with three files through three nodes on Cassandra, while nodes are killed.

The sends of a wave start one after another, so one kill finds them at different steps from the upload to
SMTP. Each must arrive whole or not at all, and once unless it is marked. Every second one is retried.
"""

import collections
import http.client
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from drill import Cluster, outcomes, until
from harness import PNG, files_of, form, having, parse, text_of
from servers import MailServers

WAVE = 10
# Seconds between the starts of two sends, and between two pieces of a request.
STAGGER, PAUSE = 0.06, 0.015


def files(name):
    text = f"{name}\n".encode()
    return {"a.png": PNG + text, "b.txt": text, "c.txt": text * 20_000}


def slowly(pieces):
    for piece in pieces:
        time.sleep(PAUSE)
        yield piece


class Sends:
    def __init__(self, servers):
        self.servers, self.cluster = servers, Cluster(servers)
        self.sessions = [self.start(number) for number in range(WAVE)]
        self.sent, self.acknowledged = {}, set()

    def start(self, number):
        pieces = form({"channel": "help", "to": f"c{number}@customer.test", "text": f"start{number}"}, {})
        return self.cluster.ask(
            "a start", lambda node: node.send_email("/v1/sessions", f"s{number}", pieces)
        )["session"]

    def send(self, receiver, wave, position):
        name, session = f"email{wave}-{position}", self.sessions[(position + wave) % WAVE]
        path, pieces = f"/v1/sessions/{session}/messages", form({"text": name, "quote": False}, files(name))
        self.sent[name] = session
        time.sleep(position * STAGGER)
        try:
            receiver.send_email(path, name, slowly(pieces))
        except (OSError, http.client.HTTPException) as error:
            assert not 400 <= getattr(error, "code", 0) < 429, error
            if (position + wave // 2) % 2:
                return
            self.cluster.ask(name, lambda node: node.send_email(path, name, pieces))
        self.acknowledged.add(name)

    def wave(self, number):
        """Kills the node that receives the requests, or another, which owns a third of the conversations."""
        victim, other = (self.cluster.nodes[(number // 2 + it) % 3] for it in (0, 1))
        with ThreadPoolExecutor(WAVE) as pool:
            sends = [
                pool.submit(self.send, other if number % 2 else victim, number, it) for it in range(WAVE)
            ]
            time.sleep(WAVE * STAGGER + random.uniform(0, STAGGER))
            self.cluster.kill(victim)
            for send in sends:
                send.result()

    def settled(self, node, session):
        events = node.events(session)
        parts = having(events, type="message") + having(events, kind="file")
        return len(outcomes(events)) == len(parts) and events

    def verify(self):
        events = {
            it: self.cluster.ask(it, lambda node, it=it: self.settled(node, it)) for it in self.sessions
        }
        queues = [self.servers.root / "queue" / name for name in ("incoming", "active")]
        until("Postfix's queue", lambda: not any(any(queue.iterdir()) for queue in queues))
        copies, totals = collections.defaultdict(list), collections.Counter()
        for message in map(parse, self.servers.files("customers")):
            copies[text_of(message).split()[0]].append(message)
        assert all(name in self.sent or name.startswith("start") for name in copies), list(copies)
        for name, session in self.sent.items():
            stored = having(events[session], type="message", text=name)
            assert len(stored) <= 1 and bool(stored) == bool(copies[name]), (name, stored, len(copies[name]))
            assert stored or name not in self.acknowledged, f"{name} was acknowledged and lost"
            assert all(files_of(it) == files(name) for it in copies[name]), f"{name} is not whole"
            records = [it for it in outcomes(events[session]) if stored and it["of"] == stored[0]["seq"]]
            is_marked = any(it.get("possibly_duplicated") for it in records)
            assert len(copies[name]) <= 1 or is_marked, f"{name} arrived twice without a mark"
            totals.update({"whole" if stored else "absent": 1, "marked": int(is_marked)})
            totals.update({"arrived twice": int(len(copies[name]) > 1)})
        assert sum(len(having(it, kind="file")) for it in events.values()) == 3 * totals["whole"]
        print(f"{len(self.sent)} sends, {sum(self.cluster.kills.values())} kills: {dict(totals)}")


def main():
    if "HOLDFAST_CASSANDRA" not in os.environ:
        sys.exit("run `cargo xtask cassandra up --nodes 1`, and export the variables that it prints")
    with MailServers(["help"]) as servers:
        sends = Sends(servers)
        for number in range(max(int(sys.argv[1] if sys.argv[1:] else 200) // WAVE, 1)):
            sends.wave(number)
        sends.verify()


if __name__ == "__main__":
    main()
