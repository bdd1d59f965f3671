"""The HTML of received email: when it is stored, and what removes it."""

import random
import unittest
import urllib.error

from harness import Node, channel, compose, until
from servers import MailServers

SERVICE = '[service.team]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n'


class Html(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.servers = cls.enterClassContext(MailServers(["help"]))
        cls.node = cls.enterClassContext(
            Node(cls.servers, SERVICE + channel(cls.servers, "help", service="team"))
        )

    def receive(self, sender, html):
        """The session, and the first event of the email. A sender's emails are one conversation."""
        message = compose(sender, "")
        message.set_content(html, subtype="html")
        self.servers.send("help", message)
        session = self.node.session(sender)
        self.counts[sender] = count = self.counts.get(sender, 0) + 1
        emails = lambda: [it for it in self.node.events(session) if "envelope" in it]
        return session, until("the email", lambda: emails()[count - 1 :])[0]

    def setUp(self):
        self.counts = {}

    def html(self, session, event):
        try:
            return self.node.call(f"/v1/sessions/{session}/messages/{event['seq']}/html")["html"].strip()
        except urllib.error.HTTPError as error:
            self.assertEqual(error.code, 404)
            return None

    def test_a_masked_value_or_the_size_leaves_only_the_text(self):
        noise = (
            random.Random(1)
            .randbytes(60_000)
            .hex(" ", 2)
            .translate(str.maketrans("0123456789", "ghijklmnop"))
        )
        for sender, html, why in [
            ("cells", "<table><tr><td>41<b>11</b> 1111<td>1111 &#49;111</table>", "sensitive"),
            ("attribute", '<font face="4111 1111 1111 1111">Hello', "sensitive"),
            ("large", f"<p>{noise}", "too_large"),
        ]:
            session, event = self.receive(sender, html)
            self.assertEqual((event["envelope"]["html_omitted"], self.html(session, event)), (why, None))

    def test_a_redaction_removes_the_html_of_all_emails(self):
        session, first = self.receive("open", "<b>First</b>")
        _, second = self.receive("open", "<b>Second</b>")
        self.assertEqual(self.html(session, first), "<b>First</b>")
        self.node.act(session, f"messages/{second['seq']}/redact")
        _, third = self.receive("open", "<b>Third</b>")
        self.assertEqual([self.html(session, it) for it in (first, second, third)], [None] * 3)
        self.archive(session)
        self.assertEqual(self.omissions(session), ["redacted"] * 3)

    def test_a_redaction_rewrites_every_part_of_an_archived_conversation(self):
        session, first = self.receive("archived", "<b>First</b>")
        # A part of a record has 1 MiB.
        for _ in range(36):
            self.node.act(session, "notes", text="word " * 6000)
        _, last = self.receive("archived", "<b>Last</b>")
        self.archive(session)
        self.assertEqual(self.html(session, first), "<b>First</b>")
        self.node.act(session, f"messages/{last['seq']}/redact")
        self.assertEqual(self.omissions(session), ["redacted"] * 2)

    def omissions(self, session):
        return [it["envelope"].get("html_omitted") for it in self.node.events(session) if "envelope" in it]

    def archive(self, session):
        self.node.act(session, "close")
        until("the archive", lambda: self.node.call(f"/v1/records/{session}")["state"] == "closed")
