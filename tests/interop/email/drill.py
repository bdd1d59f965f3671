"""Sends emails into three nodes on Cassandra and answers each, while nodes and Dovecot are killed.

Each email must be stored once and in order, with its file. Each reply must arrive once or be marked.
Every customer has two threads. One has a colleague in Cc, who gets the replies and whose emails become notes.
"""

import collections
import http.client
import itertools
import os
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import launcher
from harness import BINARY, Node, answer_of, attach, channel, compose, having, parent_of, parse
from servers import MailServers

ROUNDS = 4
# The emails of a round, and then its replies, are spread over at least this time, so that kills hit them.
PHASE_SECONDS = 8
# Each kill waits for its share of the emails and replies. A node takes about 15 seconds to return.
EMAILS_PER_KILL, KILLS_MIN = 66, 9
SERVICE = '[service.team]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n'


def until(what, attempt):
    """Also retries the errors of a failover."""

    def tolerant():
        try:
            return attempt()
        except (OSError, http.client.HTTPException) as error:
            if 400 <= getattr(error, "code", 0) < 429:
                raise
            return None

    return launcher.until(what, tolerant, 600, 0.3)


class Cluster:
    def __init__(self, servers):
        self.servers, self.nodes, self.kills = servers, [], collections.Counter()
        settings = launcher.cassandra(BINARY, "email")
        table = SERVICE + channel(
            servers, "help", service="team", poll_every="1s", send_delay="100ms", rate=100
        )
        for name in ("n1", "n2", "n3"):
            node = servers.enter_context(Node(servers, table, settings | {"HOLDFAST_NODE__NAME": name}))
            peer = node.addresses["peer"].split("//")[-1]
            node.command[node.command.index("--peer") + 1] = peer
            settings.setdefault("HOLDFAST_CLUSTER__JOIN", peer)
            self.nodes.append(node)
        self.turns = itertools.cycle(self.nodes)
        self.settle(self.nodes[0])

    def ask(self, what, request):
        return until(what, lambda: request(next(self.turns)))

    def settle(self, asked):
        def working():
            nodes = asked.call("/cluster.json", listener="ops").get("nodes", [])
            return [it for it in nodes if it["state"] == "up" and it["votes"] and it["shards"] > 80]

        until("three working nodes", lambda: len(working()) == 3)

    def reader(self):
        """The node that last began to read the mailbox. A log line starts with its time."""

        def began(node):
            lines = (node.directory / "log").read_text().splitlines()
            return max((line for line in lines if "the mailbox" in line), default="")

        return max(self.nodes, key=began)

    def kill(self, node):
        name, other = node.env["HOLDFAST_NODE__NAME"], next(it for it in self.nodes if it is not node)
        self.kills["readers" if node is self.reader() else "other nodes"] += 1
        node.kill()
        until(
            "the takeover",
            lambda: not having(other.call("/cluster.json", listener="ops")["shards"], owner=name),
        )
        node.start()
        self.settle(other)

    def progress(self):
        return self.servers.count("help", "Processed") + self.servers.count("customers")

    def disturb(self, finished, step):
        for turn in itertools.count():
            due = self.progress() + step
            while self.progress() < due:
                if finished.wait(1):
                    return
            if turn % 3 == 1:
                with self.servers.dovecot_killed():
                    self.kills["Dovecot"] += 1
            else:
                self.kill(self.nodes[turn // 3 % 3] if turn % 3 else self.reader())


def paced(items):
    for item in items:
        time.sleep(max(PHASE_SECONDS / len(items), 0.03))
        yield item


def concurrently(action, items):
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(action, items))


def outcomes(events):
    return [it for it in having(events, type="delivery_recorded") if it["outcome"] in ("sent", "failed")]


def people(thread):
    """The customer of a thread, and then its Cc addresses."""
    customer, has_cc = divmod(int(thread[1:]), 2)
    return [f"customer{customer}@customer.test"] + [f"colleague{customer}@customer.test"] * has_cc


class Drill:
    def __init__(self, servers, threads):
        self.servers, self.cluster = servers, Cluster(servers)
        self.names = [f"c{number}" for number in range(threads)]
        self.parents, self.sessions, self.events = {}, {}, {}

    def email(self, name, turn):
        customer, *cc = people(name)
        message = compose(customer, f"{name} {turn}", f"{'AW: ' * turn}Grüße {name}", Cc=", ".join(cc))
        self.parents[f"{name} {turn}"] = message["Message-ID"]
        return attach(message, f"{name} {turn}".encode()) if name.endswith("0") else message

    def wait(self, name, condition):
        session = self.sessions[name]
        self.events[name] = self.cluster.ask(name, lambda node: condition(it := node.events(session)) and it)

    def reply(self, name, turn):
        self.wait(name, lambda events: having(events, email=True, text=f"{name} {turn}"))
        for colleague in people(name)[1:] if turn else []:
            parent = {"Message-ID": self.parents[f"{name} {turn - 1}"]}
            self.servers.send("help", compose(colleague, f"Note {turn}", parent=parent))
        session = self.sessions[name]
        self.cluster.ask(
            name,
            lambda node: node.act(
                session, "messages", id=f"r{turn}", text=f"{name} {turn}", cc=people(name)[1:]
            ),
        )

    def find_sessions(self, node):
        for session in {it["session"] for it in node.records()} - set(self.sessions.values()):
            self.sessions[node.texts(session)[0].split()[0]] = session
        return len(self.sessions) == len(self.names)

    def round(self, turn):
        for name in paced(self.names):
            self.servers.send("help", self.email(name, turn))
        self.cluster.ask("all conversations", self.find_sessions)
        concurrently(lambda name: self.reply(name, turn), paced(self.names))
        concurrently(lambda name: self.wait(name, lambda events: len(outcomes(events)) > turn), self.names)
        print(f"round {turn + 1} of {ROUNDS}; kills: {dict(self.cluster.kills)}", flush=True)

    def verify(self):
        until("an empty inbox", lambda: self.servers.count("help") == 0)
        queues = [self.servers.root / "queue" / name for name in ("incoming", "active")]
        until("Postfix's queue", lambda: not any(any(queue.iterdir()) for queue in queues))
        assert self.servers.count("help", "Review") == 0
        assert len(self.cluster.ask("records", lambda node: list(node.records()))) == len(self.names)
        copies, totals = collections.defaultdict(list), collections.Counter()
        for reply in map(parse, self.servers.files("customers")):
            name = answer_of(reply).split()[0]
            assert reply["Subject"] == f"Re: Grüße {name}" and reply["Delivered-To"] in people(name)
            assert parent_of(reply) == self.parents[answer_of(reply)]
            copies[answer_of(reply), reply["Delivered-To"]].append(reply["Message-ID"])
        concurrently(lambda name: self.wait(name, bool), self.names)
        for name in self.names:
            events, texts = self.events[name], [f"{name} {turn}" for turn in range(ROUNDS)]
            assert [it["text"] for it in having(events, type="message", email=True)] == texts, events
            session = self.sessions[name]
            notes = [it["text"].split()[-1] for it in having(events, type="note")]
            assert notes == [str(turn) for turn in range(1, ROUNDS) if people(name)[1:]], events
            files = [self.cluster.nodes[0].download(session, it) for it in having(events, kind="file")]
            assert sorted(it.decode() for it in files) == (texts if name.endswith("0") else []), events
            for text, record in zip(texts, outcomes(events), strict=True):
                is_marked, ids = record.get("possibly_duplicated", False), copies[text, people(name)[0]]
                assert all(copies[text, person] == ids for person in people(name)), text
                assert record["outcome"] == "sent" and len(set(ids)) == 1, (text, record, ids)
                assert len(ids) == 1 or is_marked, f"{text} arrived twice without a mark"
                totals.update({"marked": int(is_marked), "arrived twice": int(len(ids) > 1)})
        print(f"{len(self.parents)} emails stored once and answered; replies: {dict(totals)}")


def main():
    if "HOLDFAST_CASSANDRA" not in os.environ:
        sys.exit("run `cargo xtask cassandra up --nodes 1`, and export the variables that it prints")
    with MailServers(["help"]) as servers, ThreadPoolExecutor() as pool:
        drill = Drill(servers, max(int(sys.argv[1] if sys.argv[1:] else 2000) // ROUNDS, 1))
        finished, emails = threading.Event(), ROUNDS * len(drill.names)
        kills = max(emails // EMAILS_PER_KILL, KILLS_MIN)
        faults = pool.submit(drill.cluster.disturb, finished, 3 * emails // kills + 1)
        try:
            for turn in range(ROUNDS):
                drill.round(turn)
        finally:
            finished.set()
            faults.result()
        drill.verify()
        assert drill.cluster.kills["readers"] and drill.cluster.kills["Dovecot"], "too few kills"


if __name__ == "__main__":
    main()
