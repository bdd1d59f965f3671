"""Emails that must not end a node, and one that does."""

import contextlib
import os
import re
import unittest
import urllib.error
from pathlib import Path

import launcher
from harness import BINARY, Node, channel, compose, having, until
from markup import HOSTILE, capped_node, receive_hostile
from servers import MailServers, Proxy


class Killer:
    """As a proxy's `cut_at`, it kills each node that is sent the fatal email."""

    def __init__(self, proxy, nodes):
        self.proxy, self.nodes, self.killed = proxy, nodes, []

    def search(self, data):
        if b"ends its reader" not in data:
            return False
        rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
        clients = {f"socket:[{row[9]}]" for row in rows if row[2].endswith(f":{self.proxy.port:04X}")}
        for node in self.nodes:
            if clients & set(self.open_files(node)):
                node.kill()
                self.killed.append(node)
        return True

    def open_files(self, node):
        for descriptor in Path(f"/proc/{node.process.pid}/fd").glob("*"):
            with contextlib.suppress(OSError):
                yield os.readlink(descriptor)


def start_nodes(servers, tables):
    """Three on Cassandra, or else one."""
    if "HOLDFAST_CASSANDRA" not in os.environ:
        return [servers.enter_context(Node(servers, tables))]
    nodes, settings = [], launcher.cassandra(BINARY, "fatal")
    for name in ("n1", "n2", "n3"):
        node = servers.enter_context(Node(servers, tables, settings | {"HOLDFAST_NODE__NAME": name}))
        peer = node.addresses["peer"].split("//")[-1]
        node.command[node.command.index("--peer") + 1] = peer
        settings.setdefault("HOLDFAST_CLUSTER__JOIN", peer)
        nodes.append(node)

    def voters():
        return having(nodes[0].call("/cluster.json", listener="ops").get("nodes", []), state="up", votes=True)

    until("three voters", lambda: len(voters()) == 3, 120)
    return nodes


def when_available(what, request):
    """Retries the errors of a failover."""

    def attempt():
        with contextlib.suppress(OSError):
            return request()

    return until(what, attempt, 120)


class Limits(unittest.TestCase):
    def test_html_that_multiplies_itself_is_listed_and_the_next_email_arrives(self):
        with MailServers(["help"]) as servers, capped_node(servers) as node:
            for name in ("unclosed", "copied-attribute"):
                receive_hostile(servers, node, name, HOSTILE[name]())
                self.assertIn("email too complex", str(node.events(node.session(name))))
            listed = node.call("/v1/channels/help/review")["emails"]
            self.assertEqual([it["reason"] for it in listed], ["too_complex"] * 2)

    def test_an_email_that_ends_its_reader_is_set_aside_after_two_tries(self):
        servers = self.enterContext(MailServers(["help"]))
        imap = Proxy(servers.ports["imap"])
        nodes = start_nodes(servers, channel(servers, "help", imap=f"imap://127.0.0.1:{imap.port}?tls=none"))
        imap.cut_at = killer = Killer(imap, nodes)
        chat = when_available(
            "a chat", lambda: nodes[0].call("/v1/sessions", {"service": "support"}, None, "public")
        )
        servers.send("help", compose("before", "One"), compose("fatal", "This ends its reader"))
        servers.send("help", compose("after", "Two"))

        def is_read():
            self.assertLessEqual(len(killer.killed), 2)
            for node in nodes:
                if node.process.poll() is not None:
                    with contextlib.suppress(RuntimeError):
                        node.start()
            return (servers.count("help", "Processed"), servers.count("help", "Review")) == (2, 1)

        until("the later email", is_read, 180)
        node = nodes[0]
        for sender, text in (("before", "One"), ("after", "Two")):
            self.assertEqual(when_available(sender, lambda it=sender: node.texts(node.session(it))), [text])
        path, message = f"/v1/sessions/{chat['session']}/messages", {"id": "m", "text": "Still there?"}
        when_available("the chat", lambda: node.call(path, message, chat["token"], "public"))

        (entry,) = when_available("the list", lambda: node.call("/v1/channels/help/review"))["emails"]
        self.assertEqual((entry["reason"], entry.get("id")), ("fatal", None))
        uids = (servers.root / "mail/help/.Review/dovecot-uidlist").read_text()
        validity = re.search(r" V(\d+)", uids)[1]
        with self.assertRaises(urllib.error.HTTPError) as rejected:
            node.call(f"/v1/channels/help/review/review-{validity}-1/release", {})
        self.assertEqual(rejected.exception.code, 404)
        metrics = b"".join(it.call("/metrics", listener="ops") for it in nodes)
        self.assertIn(b'holdfast_email_review_total{channel="help",reason="fatal"} 1\n', metrics)
        self.assertEqual(len(killer.killed), 2)

    def test_one_crash_and_lost_connections_set_nothing_aside(self):
        servers = self.enterContext(MailServers(["help"]))
        imap = Proxy(servers.ports["imap"])
        tables = channel(servers, "help", imap=f"imap://127.0.0.1:{imap.port}?tls=none")
        node = self.enterContext(Node(servers, tables))
        imap.cut_at = killer = Killer(imap, [node])
        servers.send("help", compose("innocent", "Bad luck ends its reader"))
        until("the crash", lambda: killer.killed and imap.cuts)
        killer.nodes = []
        node.start()
        until("two lost connections", lambda: imap.cuts >= 3)
        imap.cut_at = None
        self.assertEqual(node.texts(node.session("innocent")), ["Bad luck ends its reader"])
