"""Who gets the answer, email between our own mailboxes, and spam."""

import imaplib
import unittest

from harness import Customers, Node, channel, compose, text_of, until
from launcher import status_of
from servers import PASSWORD, MailServers

TABLES = """
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
greeting = "We have your email."
[queue.bank]
unit = "bank"
[service.bank]
unit = "bank"
queue = "bank"
async = true
inbox = true
"""
# As SpamAssassin 4.0.1 writes them.
SPAM = {"X_Spam_Flag": "YES", "X_Spam_Status": "Yes, score=1000.0 required=5.0 tests=GTUBE autolearn=no"}
HAM = {"X_Spam_Status": "No, score=-0.0 required=5.0 tests=NO_RELAYS autolearn=ham version=4.0.1"}


def setUpModule():
    global servers, node, customers, ann
    services = {"help": "team", "billing": "team", "junky": "team", "bank": "bank"}
    servers = unittest.enterModuleContext(MailServers(list(services)))
    tables = "".join(channel(servers, name, service=it, rate=100) for name, it in services.items())
    node, customers = unittest.enterModuleContext(Node(servers, TABLES + tables)), Customers(servers)
    ann = node.sign_in("ann")


def deliver(message, mailbox="help"):
    servers.place(mailbox, message)
    until("an empty inbox", lambda: servers.count(mailbox) == 0)


def having_text(text, mailbox="help"):
    sessions = [it["session"] for it in node.records() if it.get("channel") == mailbox]
    return [it for it in sessions if any(text in event.get("text", "") for event in node.events(it))]


def find(text, mailbox="help"):
    return until(text, lambda: having_text(text, mailbox))[0]


def start(message):
    deliver(message)
    return find(text_of(message))


def answer(session, name, text, **body):
    node.act(session, "messages", ann, text=text, **body)
    return until(text, lambda: [it for it in customers.emails(name) if text_of(it).startswith(text)])[0]


def userdata(session):
    data = {}
    for event in node.events(session, type="data"):
        data = {key: it for key, it in data.items() if key not in event.get("removed", [])} | event["set"]
    return data


def status(*arguments):
    return status_of(node.call, *arguments)


def listed(sender, mailbox="help"):
    emails = node.call(f"/v1/channels/{mailbox}/review")["emails"]
    return [it for it in emails if it["from"] == f"{sender}@customer.test"]


def mark_as_spam(session):
    node.act(session, "conclude", ann, spam=True)
    node.wait(session, type="stopped")


def until_diverted(sender, **keys):
    """The mark is stored shortly after the close, so an email may still pass."""
    subjects = (f"Offer {number}" for number in range(100))

    def attempt():
        deliver(compose(sender, "Buy now", next(subjects), **keys))
        return listed(sender)

    return until("a diverted email", attempt)[0]


class Answers(unittest.TestCase):
    def test_another_writer_is_suggested_and_is_in_cc_only_if_verified_and_copied_before(self):
        session = start(compose("cora", "Ten lamps"))
        shared = answer(session, "max", "They cost 800", cc=["max@customer.test"])
        deliver(compose("cora", "Thanks", parent=shared))
        for sender, dmarc in (("jess", "pass"), ("max", "none")):
            deliver(compose(sender, "By Friday?", dmarc=dmarc, parent=shared, Cc="lee@customer.test"))
            data = userdata(session)
            self.assertEqual(data["system.asked_by"], f"{sender}@customer.test")
            self.assertNotIn("staff.email_cc", data)
        self.assertEqual(data["system.cc"], "max@customer.test, lee@customer.test, jess@customer.test")
        deliver(compose("max", "And the price?", parent=shared))
        reply = answer(session, "max", "On Thursday")
        self.assertEqual((reply["To"], reply["Cc"]), ("cora@customer.test", "max@customer.test"))
        deliver(compose("cora", "I am back", parent=reply))
        self.assertNotIn("system.asked_by", userdata(session))
        answer(session, "cora", "For you only: 750", cc=[])
        deliver(compose("max", "Any news?", parent=reply))
        self.assertIsNone(answer(session, "cora", "Not yet")["Cc"])


class Mailboxes(unittest.TestCase):
    def test_each_customers_copy_is_a_conversation_whose_answer_returns(self):
        one, other = start(compose("one", "Paid twice")), start(compose("other", "Paid thrice"))
        answer(one, "one", "Refund 80", cc=["billing@shop.test"])
        answer(other, "other", "Refund 160", cc=["billing@shop.test"])
        copy = find("Refund 80", "billing")
        self.assertNotEqual(copy, find("Refund 160", "billing"))
        self.assertEqual(node.call(f"/v1/sessions/{copy}/channel")["forwarded_from"], one)
        node.act(copy, "messages", ann, text="It is refunded")
        self.assertEqual(find("It is refunded"), one)
        self.assertEqual([it for it in customers.emails("one") if "It is refunded" in text_of(it)], [])
        self.assertEqual(len(node.events(copy, type="delivery_recorded", outcome="sent")), 1)

    def test_erasure_follows_an_email_that_arrives_after_its_conversation_has_ended(self):
        source = start(compose("erased", "Forget me"))
        sent = answer(source, "erased", "Numbat", cc=["late@customer.test"])
        node.act(source, "conclude", ann)
        node.wait(source, type="stopped")
        for _ in range(2):
            deliver(sent, "billing")
        (copy,) = until("the copy", lambda: having_text("Numbat", "billing"))
        target = {"contact_id": node.wait(source, type="identified")[0]["contact_id"]}
        erasure = node.call("/v1/admin/erasures", target | {"reference": "R", "confirmed_count": 2})["id"]
        until("the erasure", lambda: node.call(f"/v1/admin/erasures/{erasure}")["status"] == "complete")
        self.assertEqual(status(f"/v1/sessions/{copy}/transcript"), 410)
        deliver(sent, "billing")
        (entry,) = node.call("/v1/channels/billing/review")["emails"]
        self.assertEqual((entry["reason"], entry["subject"]), ("own_address", None))

    def test_a_new_email_is_answered_in_its_conversation_and_another_unit_is_not_linked(self):
        body = {"channel": "help", "to": "billing@shop.test", "subject": "Rates", "text": "Which rate?"}
        session = node.call("/v1/sessions", body | {"cc": ["bank@shop.test"]}, ann)["session"]
        node.act(find("Which rate?", "billing"), "messages", ann, text="Seven percent")
        self.assertEqual(find("Seven percent"), session)
        self.assertIn("Seven percent", node.texts(session)[-1])
        self.assertFalse(
            node.call(f"/v1/sessions/{find('Which rate?', 'bank')}/channel").get("forwarded_from")
        )


class Spam(unittest.TestCase):
    def test_a_spam_header_is_labeled(self):
        flagged, clean = start(compose("flag", "Watches", **SPAM)), start(compose("ham", "My lamp", **HAM))
        self.assertEqual(
            [userdata(it).get("system.spam_suspected") for it in (flagged, clean)], ["true", None]
        )

    def test_a_marked_sender_is_diverted_until_a_supervisor_releases_an_email(self):
        kept = start(compose("seo", "A real question", "Question"))
        mark_as_spam(start(compose("seo", "Page one")))
        entry = until_diverted("seo")
        deliver(compose("seo", "Unverified offer", "Again", dmarc="none"))
        self.assertEqual([it["reason"] for it in listed("seo")], ["spam", "spam"])
        self.assertEqual(start(compose("seo", "Still open", "Question")), kept)
        for hidden in node.call("/v1/channels/help/review", token=ann)["emails"]:
            self.assertEqual((hidden["from"], hidden["subject"], hidden.get("id")), (None, None, None))
        path = f"/v1/channels/help/review/{entry['id']}/release"
        self.assertEqual([status(path, {}, ann), status(path, {}), status(path, {})], [403, 200, 404])
        until(
            "the released email",
            lambda: any(
                userdata(it)["customer.subject"] == entry["subject"] for it in having_text("Buy now")
            ),
        )
        start(compose("seo", "Welcome again", "Later"))
        self.assertEqual([it["reason"] for it in listed("seo")], ["spam"])

    def test_a_forgery_marks_no_verified_sender_and_reopening_clears_the_mark(self):
        forged = start(compose("victim", "Pills", dmarc="none"))
        mark_as_spam(forged)
        until_diverted("victim", dmarc="none")
        start(compose("victim", "It is really me"))
        node.call(f"/v1/records/{forged}/reopen", {}, ann)
        start(compose("victim", "Not pills", "Another", dmarc="none"))

    def test_the_junk_folder_is_listed_in_pages_and_released(self):
        with imaplib.IMAP4("127.0.0.1", servers.ports["imap"]) as imap:
            imap.login("junky@shop.test", PASSWORD)
            imap.create("Junk")
            imap.append("Junk", None, '"01-Jan-2019 00:00:00 +0000"', bytes(compose("old", "Before `since`")))
            for number in range(21):
                imap.append(
                    "Junk", None, None, bytes(compose("lost", f"Parcel {number}.", f"Parcel {number}"))
                )
        page = node.call("/v1/channels/junky/review")
        self.assertEqual([(it["reason"], it["folder"]) for it in page["emails"]], [("junk", "Junk")] * 20)
        (oldest,) = node.call(f"/v1/channels/junky/review?cursor={page['cursor']}")["emails"]
        kind, validity, uid = oldest["id"].split("-")
        for bad in (
            "x",
            f"{kind}-{int(validity) + 1}-{uid}",
            f"{kind}-{validity}-999",
            f"inbox-{validity}-{uid}",
        ):
            self.assertEqual(status(f"/v1/channels/junky/review/{bad}/release", {}), 404)
        node.call(f"/v1/channels/junky/review/{oldest['id']}/release", {})
        find("Parcel 0.", "junky")
        self.assertEqual(servers.count("junky", "Junk"), 21)
