"""Crashes, lost connections, expired tokens, wrong settings, and erasure."""

import base64
import re
import subprocess
import time
import unittest

from harness import BINARY, Customers, Node, answer_of, attach, channel, compose, having, until
from servers import PASSWORD, MailServers, Proxy, read_listed

GREETING = """
[service.greet]
unit = "demo"
queue = "support"
async = true
flow = "greet"
[[flow.greet]]
step = "hello"
say = "Hello."
[[flow.greet]]
step = "ask"
ask = "Which order?"
[[flow.greet]]
step = "wait"
queue = "support"
"""


def setUpModule():
    global servers, node, customers, imap, smtp
    servers = unittest.enterModuleContext(MailServers(["cut", "ask", "slow", "greet", "google", "microsoft"]))
    imap, smtp = Proxy(servers.ports["imap"]), Proxy(servers.ports["smtp"])
    relay = {"smtp": f"smtp://127.0.0.1:{smtp.port}", "password": None, "imap_password": PASSWORD}
    oauth = {"password": None, "oauth_token_url": servers.oauth.url, "oauth_client_secret": "secret"}
    tables = [
        GREETING,
        channel(servers, "greet", service="greet", **relay),
        channel(servers, "cut", imap=f"imap://127.0.0.1:{imap.port}?tls=none", **relay),
        channel(servers, "ask", on_unknown="ask", **relay),
        channel(servers, "slow", on_unknown="ask", send_delay="3s", **relay),
        channel(servers, "google", oauth_client_id="google", oauth_refresh_token="refresh", **oauth),
        channel(servers, "microsoft", oauth_client_id="microsoft", **oauth),
        channel(servers, "password", password="wrong", poll_every="5m"),
        channel(servers, "certificate", imap=f"imaps://localhost:{servers.ports['imaps']}", poll_every="5m"),
    ]
    node, customers = unittest.enterModuleContext(Node(servers, "".join(tables))), Customers(servers)


def oldest_email():
    metrics = node.call("/metrics", listener="ops")
    return float(re.search(rb'email_oldest_timestamp_seconds\{channel="cut"\} (\S+)', metrics)[1])


class Faults(unittest.TestCase):
    def crash_at(self, command, sender):
        """Kills the node when it sends the command, and changes all UIDs before its restart."""
        until("an empty inbox", lambda: servers.count("cut") == 0)
        imap.cut_at, imap.cuts = re.compile(command), 0
        servers.send("cut", attach(compose(sender, "Text"), b"content"))
        session = node.session(sender)
        until("the command", lambda: imap.cuts and oldest_email())
        node.kill()
        self.assertEqual(servers.count("cut"), 1)
        servers.renumber("cut")
        imap.cut_at = None
        node.start()
        until("the move", lambda: servers.count("cut") == 0 and oldest_email() == 0)
        (file,) = node.wait(session, kind="file")
        self.assertEqual(node.download(session, file), b"content")
        self.assertEqual(node.texts(session), ["Text"])

    def test_a_crash_between_storing_and_moving_duplicates_nothing(self):
        self.crash_at(b"UID MOVE", "moving")

    def test_a_crash_during_an_attachment_loses_nothing(self):
        self.crash_at(rb"BODY\[\]<[1-9]", "downloading")

    def test_stored_email_is_moved_before_the_rest_of_a_backlog_is_read(self):
        until("an empty inbox", lambda: servers.count("cut") == 0)
        imap.hold_at = b"Slow to fetch"
        self.addCleanup(imap.released.set)
        with servers.dovecot_killed():
            for number, text in enumerate(["First of a backlog", "Slow to fetch"], 1):
                servers.send("cut", compose("backlog", text))
                until(text, lambda expected=number: servers.count("cut") == expected)
        until("the first move", lambda: servers.has("cut", "Processed", b"First of a backlog"))

    def test_only_a_crash_after_the_send_delay_makes_the_outcome_unknown(self):
        servers.send("ask", compose("started", "Question"))
        started = node.session("started")
        smtp.cut_at = re.compile(b"RCPT TO")
        node.act(started, "messages", text="Answer")
        node.wait(started, outcome="retrying")
        # A stalled machine can miss the send delay, and an unknown outcome is then correct.
        for name in (f"waiting{number}" for number in range(5)):
            servers.send("slow", compose(name, "Question"))
            waiting, start = node.session(name), time.monotonic()
            node.act(waiting, "messages", text="Answer")
            node.kill()
            elapsed, smtp.cut_at = time.monotonic() - start, None
            node.start()
            if elapsed < 3:
                break
        self.assertEqual([it["outcome"] for it in node.wait(waiting, type="delivery_recorded")], ["sent"])
        self.assertEqual(answer_of(customers.wait(name)), "Answer")
        node.wait(started, outcome="unknown")

    def test_each_account_renews_its_expired_token(self):
        for number in (1, 2):
            if number == 2:
                with servers.dovecot_killed():
                    servers.oauth.requests.clear()
                    servers.oauth.tokens.clear()
            for name in ("google", "microsoft"):
                servers.send(name, compose(name, f"Email {number}"))
                node.wait(node.session(name), number, email=True)
                node.act(node.session(name), "messages", text=f"Reply {number}")
                self.assertEqual(answer_of(customers.wait(name, number)), f"Reply {number}")
        grants = [
            (it["client_id"], it["grant_type"], it.get("refresh_token")) for it in servers.oauth.requests
        ]
        expected = [("google", "refresh_token", "refresh"), ("microsoft", "client_credentials", None)]
        self.assertCountEqual(set(grants), expected)

    def test_a_connection_lost_after_the_data_follows_on_unknown(self):
        for name in ("cut", "ask"):
            servers.send(name, compose(name, "Question"))
        resent, asked = node.session("cut"), node.session("ask")
        smtp.cut_at = re.compile(b"queued as")
        for session in (asked, resent):
            node.act(session, "messages", text="Answer")
            node.wait(session, outcome="unknown")
        smtp.cut_at = None
        node.wait(resent, outcome="sent", possibly_duplicated=True)
        node.wait(asked, outcome="failed", reason="timeout")
        self.assertEqual(customers.wait("cut", 2)["Message-ID"], customers.wait("cut")["Message-ID"])
        self.assertEqual([customers.wait("ask")], customers.emails("ask"))

    def test_an_early_bounce_fails_every_message_of_its_email(self):
        smtp.hold_at = b"queued as"
        self.addCleanup(smtp.released.set)
        servers.send("greet", compose("early@gone.test", "Question"))
        failures = node.wait(node.session("early@gone.test"), 2, outcome="failed", reason="unreachable")
        self.assertEqual(failures[0]["at"], failures[1]["at"])

    def test_a_wrong_password_or_certificate_is_reported(self):
        def status(name, expected):
            return until(
                name, lambda: having(node.call("/v1/channels")["channels"], name=name, status=expected)
            )[0]

        self.assertIn(
            "rejected the login", status("password", "credentials_rejected")["last_error"]["detail"]
        )
        self.assertIn("certificate", status("certificate", "failing")["last_error"]["detail"])


class Erasure(unittest.TestCase):
    def files_with(self, word):
        return [it for it in node.directory.rglob("*") if it.is_file() and word in read_listed(it)]

    def test_no_subject_address_quote_or_file_remains_on_disk(self):
        text = "New\n\nOn 4 Jan 2027 at 10:15, <a@b> wrote:\n> canary quote"
        message = attach(
            compose("canary", text, "canary subject", Cc="canary-cc@customer.test"), b"canary file"
        )
        servers.send("ask", message)
        node.wait(node.session("canary"), type="identified")
        servers.send("ask", compose("canary", "canary forged", dmarc="none"))
        sessions = [node.session("canary"), node.session("unverified:canary")]
        (contact,) = {node.wait(it, type="identified")[0]["contact_id"] for it in sessions}
        node.wait(sessions[0], kind="file")
        until("the index", lambda: node.call("/v1/records?q=canary")["records"])
        for word in (b"canary subject", b"canary@", b"canary quote", b"canary file"):
            self.assertTrue(self.files_with(word), word)
        until("the move", lambda: servers.count("ask") == 0)
        originals = [(read_listed(it), it.stat().st_mtime) for it in servers.files("ask", "Processed")]
        request = {"contact_id": contact, "reference": "test", "confirmed_count": 2}
        path = f"/v1/admin/erasures/{node.call('/v1/admin/erasures', request)['id']}"
        until("the erasure", lambda: node.call(path)["status"] != "running")
        statement = node.call(f"{path}/certificate")["certificate"].split(".")[1]
        self.assertIn(b"mailboxes", base64.urlsafe_b64decode(statement + "=="))
        # An email from the mail server's backup must not restore anything.
        for original in originals:
            servers.place("ask", *original)
        until("the second move", lambda: servers.count("ask") == 0)
        node.stop()
        self.addCleanup(node.start)
        command = [BINARY, "store", "compact", "--data", "data"]
        subprocess.run(command, cwd=node.directory, env=node.env, check=True, stdout=subprocess.DEVNULL)
        self.assertEqual(self.files_with(b"canary"), [])
