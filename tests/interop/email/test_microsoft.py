"""Microsoft 365's headers and rejections, which are simulated, and rejected Cc recipients."""

import re
import unittest

from harness import Customers, Node, answer_of, channel, compose, having, new_text, until
from servers import PASSWORD, MailServers, Proxy

TABLES = """
[storage]
level = 6
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
greeting = "We have your email."
"""
MAILBOXES = ["tenant", "filtered", "direct"]
FAILED = "spf=fail; dmarc=fail action=none header.from=customer.test; compauth="


def setUpModule():
    global servers, node, customers, smtp
    servers = unittest.enterModuleContext(MailServers(MAILBOXES))
    smtp = Proxy(servers.ports["smtp"])
    smtp.answer = lambda _: None
    keys = {"smtp": f"smtp://127.0.0.1:{smtp.port}?tls=none", "password": None, "imap_password": PASSWORD}
    keys |= {"service": "team", "authentication_server": None, "microsoft_authentication": True, "rate": 100}
    tables = [channel(servers, it, behind_filter=it == "filtered", **keys) for it in MAILBOXES]
    node = unittest.enterModuleContext(Node(servers, TABLES + "".join(tables)))
    customers = Customers(servers)


def stamped(message, results="dmarc=pass action=none header.from=customer.test"):
    message.replace_header("Authentication-Results", results)
    return message


def start(name, message=None, mailbox="tenant"):
    """The conversation of a verified sender, once they have been greeted."""
    servers.send(mailbox, message or stamped(compose(name, "Question")))
    customers.wait(name)
    return node.session(name)


def check(mailbox):
    return str(node.call(f"/v1/admin/channels/{mailbox}/check", {}))


class Receiving(unittest.TestCase):
    def test_email_through_a_trusted_filter_is_verified(self):
        start("sealed", stamped(compose("sealed", "Question"), FAILED + "pass reason=130"))

    def test_the_connection_test_suggests_behind_filter_with_which_failures_are_answered(self):
        for mailbox in ("direct", "filtered"):
            emails = [stamped(compose(mailbox, "Question", it), FAILED + "fail reason=000") for it in "AB"]
            servers.send(mailbox, *emails)
            until("the moves", lambda name=mailbox: servers.count(name, "Processed") == 2)
            self.assertEqual("behind_filter" in check(mailbox), mailbox == "direct")
        customers.wait("filtered", 2)
        threads = list(node.addresses_by_session().values())
        self.assertEqual([threads.count(f"unverified:{it}@customer.test") for it in MAILBOXES[1:]], [2, 1])
        self.assertEqual(customers.emails("direct"), [])

    def test_a_banner_is_folded_and_a_key_draws_no_reply(self):
        message = stamped(compose("keyed", "CAUTION: This email originated from outside.\n\nQuestion"))
        message.add_attachment(b"\x99\x01\x0d\x04\0\0", "application", "pgp-keys", filename="key.gpg")
        session = start("keyed", message)
        node.wait(session, type="attachment_failed")
        self.assertEqual(node.texts(session), ["Question"])
        texts = [new_text(it) for it in node.events(session, type="message")]
        self.assertCountEqual(texts, ["Question", "We have your email."])

    def test_spam_reaches_an_agent_without_an_automatic_reply(self):
        servers.send("tenant", stamped(compose("spam", "Offer", X_MS_Exchange_Organization_SCL="6")))
        session = node.session("spam")
        node.wait(session, type="queued")
        start("later")
        self.assertEqual((node.events(session, outcome="sent"), customers.emails("spam")), ([], []))

    def test_a_copy_from_outlook_is_a_reply_only_with_the_internal_mark(self):
        question = stamped(compose("copied", "Question"))
        session = start("copied", question)
        for origin, kind in (("Internal", "message"), ("Anonymous", "note")):
            copy = compose(
                "tenant@shop.test", origin, parent=question, X_MS_Exchange_Organization_AuthAs=origin
            )
            copy.replace_header("To", "copied@customer.test")
            servers.send("tenant", stamped(copy, "dmarc=none action=none header.from=shop.test"))
            (event,) = until(
                origin, lambda text=origin: [e for e in node.events(session) if text in e.get("text", "")]
            )
            self.assertEqual(event["type"], kind)


class Sending(unittest.TestCase):
    def reject(self, pattern, reply):
        """Returns the rejected commands."""
        rejected = []
        smtp.answer = lambda data: re.search(pattern, data) and (rejected.append(data) or reply + b"\r\n")
        self.addCleanup(self.accept)
        return rejected

    def accept(self):
        smtp.answer = lambda _: None

    def test_a_denied_or_restricted_sender_alerts_and_is_retried(self):
        def fix():
            found = having(
                node.call("/v1/channels")["channels"], name="tenant", status="credentials_rejected"
            )
            return found[0]["last_error"]["fix"] if found else ""

        session = start("denied")
        for number, (pattern, reply, advice) in enumerate(
            [
                (rb"(^|\n)\.\r\n", b"554 5.2.252 SendAsDenied; not allowed", "SendAs"),
                (b"^DATA", b"554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException", "unblock"),
                (b"^MAIL", b"553 Unknown sender", "SendAs"),
            ],
            2,
        ):
            self.reject(pattern, reply)
            self.assertIn(advice, check("tenant"))
            node.act(session, "messages", text="Answer")
            until("the error", lambda word=advice: word in fix())
            node.wait(session, number - 1, outcome="retrying")
            self.accept()
            self.assertEqual(answer_of(customers.wait("denied", number)), "Answer")

    def test_the_email_of_the_connection_test_starts_nothing(self):
        self.assertIn("accepted a test email", check("tenant"))
        until("the move", lambda: servers.has("tenant", "Processed", b"tests that the account may send"))
        self.assertNotIn("tenant@shop.test", str(node.addresses_by_session()))

    def test_a_cc_with_a_temporary_error_is_skipped_after_three_attempts(self):
        session = start("patient")
        rejected = self.reject(b"^RCPT TO:<busy@", b"450 4.2.1 Try later")
        node.act(session, "messages", text="Answer", cc=["busy@customer.test", "free@customer.test"])
        self.assertIn("busy@customer.test", node.wait(session, type="note")[0]["text"])
        self.assertEqual(
            [answer_of(customers.wait("patient", 2)), answer_of(customers.wait("free"))], ["Answer"] * 2
        )
        self.assertEqual(len(rejected), 3)

    def test_a_skipped_cc_is_noted_in_a_closed_conversation(self):
        session = start("closing")
        smtp.hold_at = b"DATA"
        self.addCleanup(smtp.released.set)
        node.act(session, "messages", text="Answer", cc=["rejected@customer.test"])
        node.act(session, "close")
        smtp.released.set()
        self.assertEqual(answer_of(customers.wait("closing", 2)), "Answer")
        self.assertIn("rejected@customer.test", node.wait(session, type="note")[0]["text"])
