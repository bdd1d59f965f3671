"""Long checks of inbox rules. Each is a subcommand of `run.sh rules`.

drill [EMAILS]       kills nodes while emails arrive; each must be assigned and answered once (default: 1000)
cpu [SENDS]          the node's CPU time for a send with 100 rules, against none (default: 20000)
memory [COUNT...]    the memory that a backtest adds, for each number of conversations (default: 10000 100000)
samples DIRECTORY    a backtest against a live run, on abcd-sample.json and banking77-test.csv
"""

import collections
import contextlib
import csv
import http.client
import json
import os
import re
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import drill
import launcher
from backlog import megabytes
from harness import BINARY, CENTER, KEY, Node, compose, having, parse, text_of
from launcher import cpu_seconds
from servers import MailServers

SLOWDOWN_MAX = 1.5
# How much more memory the largest backtest may add than the smallest.
GROWTH_MB_MAX = 20
SHARING = """
[rule.share]
when = "entered"
services = ["team"]
assign = ["ann", "ben"]
[rule.thanks]
when = "message"
services = ["team"]
words = ["order"]
say = "We have your email."
"""
CHAT = """
[service.chat]
unit = "demo"
queue = "many"
limits = { events_per_second = 1000, burst = 1000 }
[queue.many]
unit = "demo"
limit = 100000
"""
WORDS = ["refund", "card", "money back", "top up", "PIN", "return", "cancel", "thank you", "£", "transfer"]


def word_rules(lists):
    """A rule for each list of phrases. They overwrite one key, so the first match of each is stored."""
    table = '[rule.r{0}]\nwhen = "message"\nwords = {1}\nset = {{ "staff.rule" = "{0}" }}\n'
    return "".join(table.format(number, json.dumps(words)) for number, words in enumerate(lists))


class PlainNode(Node):
    """A node without mail servers."""

    def __init__(self, tables=None, flags=()):
        center = None if tables is None else CENTER + CHAT + tables
        launcher.Node.__init__(self, [BINARY], flags=flags, seconds=3600, center=center)

    def chat(self):
        return self.call("/v1/sessions", {"service": "chat", "nick": "Cora"}, None, "public")

    def backtest(self, rules, key=KEY):
        """The number of conversations, and the matches by rule."""
        (self.directory / "new.toml").write_text(CENTER + CHAT + rules)
        command = [
            BINARY,
            "rules",
            "test",
            "--from",
            "2020-01-01",
            "--to",
            "2999-01-01",
            "--center",
            "new.toml",
        ]
        settings = launcher.environment({"HOLDFAST_OPS_URL": self.addresses["ops"], "HOLDFAST_KEY": key})
        output = subprocess.check_output(command, cwd=self.directory, env=settings, text=True)
        return int(output.split()[0]), {
            name: int(count) for name, count in re.findall(r"(\S+): (\d+) m", output)
        }


def run_drill(count=1000):
    if "HOLDFAST_CASSANDRA" not in os.environ:
        sys.exit("run `cargo xtask cassandra up --nodes 1`, and export the variables that it prints")
    count, finished = int(count), threading.Event()
    drill.SERVICE += SHARING
    with MailServers(["help"]) as servers, ThreadPoolExecutor() as pool:
        cluster = drill.Cluster(servers)
        # Every node owns a third of the conversations, so each kill hits an owner with emails in flight.
        faults = pool.submit(cluster.disturb, finished, max(count // 6, 1))
        try:
            for number in range(count):
                servers.send("help", compose(f"c{number}", f"Where is order {number}?"))
                time.sleep(max(30 / count, 0.2))
            drill.until("an empty inbox", lambda: servers.count("help") == 0)
        finally:
            finished.set()
            faults.result()
        sessions = [it["session"] for it in cluster.ask("records", lambda node: list(node.records()))]
        assert len(sessions) == count and cluster.kills["readers"], (len(sessions), cluster.kills)
        shares, marked = collections.Counter(), set()
        for session in sessions:
            events = cluster.ask(
                session, lambda node, it=session: drill.outcomes(found := node.events(it)) and found
            )
            assert sorted(it["rule"] for it in having(events, type="rule_applied")) == ["share", "thanks"], (
                events
            )
            (assigned,) = having(events, type="inbox_changed", why="assigned")
            (_reply,) = having(events, type="message", text="We have your email.")
            (record,) = drill.outcomes(events)
            assert record["outcome"] == "sent", events
            shares[assigned["assignee"]] += 1
            if record.get("possibly_duplicated"):
                marked.add(f"c{having(events, email=True)[0]['text'].split()[-1][:-1]}@customer.test")
        queues = [servers.root / "queue" / name for name in ("incoming", "active")]
        drill.until("Postfix's queue", lambda: not any(any(queue.iterdir()) for queue in queues))
        replies = [
            it for it in map(parse, servers.files("customers")) if "We have your email." in text_of(it)
        ]
        copies = collections.Counter(str(it["Delivered-To"]) for it in replies)
        twice = {address for address, number in copies.items() if number > 1}
        assert len(copies) == count and twice <= marked, (len(copies), twice - marked)
    print(f"{count} emails assigned and answered once: {dict(shares)}; kills: {dict(cluster.kills)}")
    print(f"replies marked as possibly duplicated: {len(marked)}; arrived twice: {len(twice)}")


def cpu_of_sends(node, count):
    chats, text = (
        [node.chat() for _ in range(20)],
        "I ordered a blue jacket last week, and it has not arrived yet.",
    )
    connection = http.client.HTTPConnection(node.addresses["public"].split("//")[1])
    before = cpu_seconds(node.process)
    for number in range(count):
        chat = chats[number % len(chats)]
        path, body = f"/v1/sessions/{chat['session']}/messages", {"id": f"m{number}", "text": text}
        launcher.call(path, body, chat["token"], connection=connection)
    return cpu_seconds(node.process) - before


def run_cpu(count=20_000):
    lists = [[f"jacket size {rule} {at}" for at in range(100)] for rule in range(100)]
    condition = '[rule.r{0}]\nwhen = "message"\nif = "customer.plan == {0}"\nset = {{ "staff.a" = "b" }}\n'
    setups = {
        "no rules": "",
        "100 rules of 100 phrases": word_rules(lists),
        "100 rules, one of which matches": word_rules([["blue jacket"], *lists[1:]]),
        "5 rules with only an `if`": "".join(map(condition.format, range(5))),
    }
    count, seconds = int(count) // 4, collections.Counter()
    with contextlib.ExitStack() as stack:
        nodes = {name: stack.enter_context(PlainNode(rules)) for name, rules in setups.items()}
        # Alternating spreads the machine's other load over all setups.
        for _ in range(4):
            seconds.update({name: cpu_of_sends(node, count) for name, node in nodes.items()})
    for name, used in seconds.items():
        print(f"{name}: {used / count / 4 * 1e6:.0f} µs per send, {used / seconds['no rules']:.2f} times")
    assert all(used <= SLOWDOWN_MAX * seconds["no rules"] for name, used in seconds.items() if "100" in name)


def is_idle(node):
    before = cpu_seconds(node.process)
    time.sleep(2)
    return cpu_seconds(node.process) - before < 0.1


def added_memory(count):
    with PlainNode(flags=["--sample-data", "--sample-conversations", count]) as node:
        launcher.until("statistics and the index", lambda: is_idle(node), 3600)
        node.stop()
        node.start()
        token = node.sign_in("sue")
        launcher.until("an idle node", lambda: is_idle(node), 3600)
        Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")
        before, start = megabytes(node, "VmRSS"), time.monotonic()
        conversations, _ = node.backtest(word_rules([word] for word in WORDS), token)
        added = megabytes(node, "VmHWM") - before
    print(
        f"{conversations} conversations: {time.monotonic() - start:.1f} s, {added:.0f} MB added", flush=True
    )
    return added


def run_memory(*counts):
    added = [added_memory(count) for count in counts or ("10000", "100000")]
    assert added[-1] - added[0] <= GROWTH_MB_MAX, "the memory grows with the number of conversations"


def run_samples(directory, limit=None):
    dialogs = json.loads((Path(directory) / "abcd-sample.json").read_text())
    chats = [[text for who, text in it["original"] if who == "customer"] for it in dialogs]
    with (Path(directory) / "banking77-test.csv").open(newline="") as file:
        chats += [[row["text"]] for row in csv.DictReader(file)]
    chats = chats[:: len(chats) // int(limit)] + chats[:3] if limit else chats
    rules = word_rules([word] for word in WORDS)
    with PlainNode(rules) as live, PlainNode("") as recorded:

        def play(node, texts):
            chat = node.chat()
            for number, text in enumerate(texts):
                path = f"/v1/sessions/{chat['session']}/messages"
                node.call(path, {"id": f"m{number}", "text": text}, chat["token"], "public")
            return {it["rule"] for it in node.events(chat["session"], type="rule_applied")}

        counts = collections.Counter(rule for texts in chats for rule in play(live, texts))
        assert not any(play(recorded, texts) for texts in chats)
        conversations, matched = recorded.backtest(rules)
    assert conversations == len(chats) and counts == +collections.Counter(matched), (counts, matched)
    print(f"{conversations} conversations; the live run and the backtest both match {counts.total()} times")


if __name__ == "__main__":
    commands = {"drill": run_drill, "cpu": run_cpu, "memory": run_memory, "samples": run_samples}
    if not sys.argv[1:] or sys.argv[1] not in commands:
        sys.exit(__doc__)
    commands[sys.argv[1]](*sys.argv[2:])
