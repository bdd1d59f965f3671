"""Customers and an agent exchange email through one node."""

import base64
import calendar
import json
import re
import subprocess
import threading
import time
import unittest
import urllib.error
import uuid

from harness import (
    BINARY,
    KEY,
    Customers,
    Node,
    answer_of,
    attach,
    channel,
    compose,
    having,
    new_text,
    parent_of,
    text_of,
    until,
)
from servers import MailServers, read_listed

TABLES = """
[messaging]
public_url = "https://chat.shop.test"
[mail]
smtp = "smtp://127.0.0.1:PORT"
from = "Shop <help@shop.test>"
[service.web]
unit = "demo"
queue = "support"
async = true
flow = "mail"
resume_email = true
timers.absent_after = "1s"
[service.answers]
unit = "demo"
queue = "support"
async = true
answer_bot = true
[service.sure]
unit = "demo"
queue = "support"
async = true
answer_bot = true
inbox = true
[service.survey]
unit = "demo"
queue = "support"
async = true
flow = "mail"
ask_rating = true
[queue.bank]
unit = "bank"
[service.bank]
unit = "bank"
queue = "bank"
leave_message = true
timers.absent_after = "1s"
[service.menu]
unit = "demo"
queue = "support"
async = true
flow = "menu"
timers.idle_alert_after = "1s"
[[flow.menu]]
step = "ask"
if = "customer.subject == 'Menu'"
ask = "Which topic?"
choices = ["Order", "Bill"]
[[flow.menu]]
step = "wait"
queue = "support"
[service.bot]
unit = "demo"
queue = "support"
async = true
flow = "bot"
[[flow.bot]]
step = "remind"
if = "customer.subject == 'Reminders'"
ask = "Are you there?"
within = "1s"
on = { timeout = "remind" }
[[flow.bot]]
step = "hello"
say = "Hello."
[[flow.bot]]
step = "ask"
ask = "What else?"
save = "customer.answer"
on = { answered = "hello" }
[[flow.bot]]
step = "wait"
queue = "support"
"""
CARD = "4111 1111 1111 1111"
LOGO = base64.b64decode("R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==")


def setUpModule():
    global servers, node, customers, ann
    mailboxes = ["help", "slow", "answers", "sure", "menu", "survey", "bot"]
    servers = unittest.enterModuleContext(MailServers(mailboxes))
    tables = [
        TABLES.replace("PORT", str(servers.ports["smtp"])),
        channel(servers, "help"),
        channel(servers, "slow", send_delay="2s", signature="{{ agent }}\nShop"),
        channel(servers, "answers", service="answers"),
        channel(servers, "sure", service="sure"),
        channel(servers, "menu", service="menu"),
        channel(servers, "survey", service="survey"),
        channel(servers, "bot", service="bot", imap=f"imap://127.0.0.1:{servers.ports['imap']}"),
    ]
    node, customers = unittest.enterModuleContext(Node(servers, "".join(tables))), Customers(servers)
    # Links are signed with the rotated keys, but reply tokens must not be.
    node.call("/v1/admin/store/key-rotations", {"overlap": "0s"}, KEY, "ops")
    ann = node.sign_in("ann")
    finished = threading.Event()
    poller = threading.Thread(target=stay_signed_in, args=[finished])
    poller.start()
    unittest.addModuleCleanup(poller.join)
    unittest.addModuleCleanup(finished.set)


def stay_signed_in(finished):
    """An agent who does not read their events is signed out."""
    while not finished.wait(2):
        node.call("/v1/agents/me/events?from=0&wait=1", token=ann)


def deliver(*messages, mailbox="help"):
    """Sends emails, and waits until the node has moved these very copies."""
    copies = {f"X-Copy: {uuid.uuid4().hex}".encode(): bytes(it) for it in messages}
    servers.send(mailbox, *(mark + b"\r\n" + raw for mark, raw in copies.items()))
    until("the move", lambda: all(servers.has(mailbox, "Processed", mark) for mark in copies))


def answer(session, text="Our answer"):
    if not node.events(session, type="assigned"):
        node.act(session, "pull", ann)
    return node.act(session, "messages", ann, text=text)["seq"]


def answered(sender):
    """A new conversation, and the agent's email."""
    deliver(compose(sender, "Question"))
    session = node.session(sender)
    answer(session)
    return session, customers.wait(sender)


def import_article():
    article = node.directory / "returns.md"
    article.write_text("# Return an item\nYou have 30 days.")
    environment = {"HOLDFAST_KEY": KEY, "HOLDFAST_OPS_URL": node.addresses["ops"]}
    subprocess.run([BINARY, "knowledge", "import", article], env=environment, check=True, capture_output=True)


def stop(session):
    node.act(session, "close", ann)
    node.act(session, "conclude", ann)
    node.wait(session, type="stopped")


def latest(sender):
    return [it for it, to in node.addresses_by_session().items() if to == f"{sender}@customer.test"][-1]


def userdata(session):
    return {key: value for event in node.events(session, type="data") for key, value in event["set"].items()}


def quoting(text, parent):
    """Wraps in the middle of words, as some programs do with links."""
    quote = "".join(f"> {line}\n" for line in re.findall(".{1,60}", text_of(parent)))
    return f"{text}\n\nOn 4 Jan 2027 at 10:15, Shop <help@shop.test> wrote:\n{quote}"


def absent_web_customer(address):
    body = {"service": "web", "text": "Question", "contact": {"email": address}}
    session = node.call("/v1/sessions", body, None, "public")["session"]
    node.wait(session, type="away")
    answer(session)
    return session


class Receiving(unittest.TestCase):
    def test_an_email_is_stored_once_masked_and_folded(self):
        quote = "On 4 Jan 2027 at 10:15, Shop <help@shop.test> wrote:\n" + f"> Grüße {'x' * 60}\n" * 600
        message = compose("once", f"{quote}\n😀 {CARD}", f"Re: Zeppelin {CARD}", Cc="boss@customer.test")
        deliver(message, message)
        session = node.session("once")
        pieces = node.events(session, type="message")
        self.assertEqual([new_text(it)[:6] for it in pieces], ["", "😀 ****"])
        self.assertIn(quote, "".join(it["text"] for it in pieces))
        self.assertNotIn(CARD, json.dumps(node.events(session)))
        self.assertEqual(userdata(session)["system.cc"], "boss@customer.test")
        until("the subject in the index", lambda: node.call("/v1/records?q=zeppelin")["records"])
        subject = next(it for it in node.events(session, type="data") if "customer.subject" in it["set"])
        node.act(session, f"messages/{subject['seq']}/redact", field="data.customer.subject")
        answer(session)
        self.assertNotIn("Zeppelin", customers.wait("once")["Subject"] + json.dumps(node.events(session)))

    def test_files_are_stored_before_the_move_and_a_logo_only_once(self):
        messages = [compose("files", text) for text in ("First", "Second")]
        for message in messages:
            message.add_related(LOGO, "image", "gif", disposition="inline", filename="logo.gif")
        deliver(messages[0], attach(messages[1], b"one\r\ntwo\n", "Größe.txt"))
        session = node.session("files")
        files = node.events(session, kind="file")
        stored = [(it["name"], node.download(session, it)) for it in files]
        self.assertCountEqual(stored, [("logo.gif", LOGO), ("Größe.txt", b"one\r\ntwo\n")])

    def test_unreadable_email_goes_to_review_and_blocks_no_other(self):
        nested = "".join(f"Content-Type: multipart/mixed; boundary=b{n}.\n\n--b{n}.\n" for n in range(5000))
        before = servers.count("help", "Review")
        servers.send("help", b"From: large@customer.test\r\n\r\n" + (b"x" * 998 + b"\r\n") * 42_000)
        for text in (
            f"From: nested@customer.test\n{nested}",
            "From: html@customer.test\nContent-Type: text/html\n\n" + "<div>\n" * 50_000,
            "From: broken@customer.test\nContent-Type: multipart/mixed\n\nText",
            "\x01\xff no headers",
            "From: help@shop.test\n\nOur own",
            "From: mailer-daemon@customer.test\n\nNo token",
        ):
            servers.place("help", text.encode())
        deliver(compose("after", "Readable"))
        until("the review folder", lambda: servers.count("help", "Review") == before + 7)
        self.assertEqual(node.texts(node.session("after")), ["Readable"])
        for sender in ("large", "nested", "html", "broken"):
            self.assertIn("Unsupported message", node.texts(node.session(f"unverified:{sender}"))[0])
        self.assertIn(
            b'review_total{channel="help",reason="too_large"} 1', node.call("/metrics", listener="ops")
        )

    def test_email_from_before_since_stays_untouched(self):
        servers.place("slow", compose("archive", "Old"), calendar.timegm((2020, 1, 1, 11, 59, 59)))
        deliver(compose("archive", "New"), mailbox="slow")
        self.assertEqual(node.texts(node.session("archive")), ["New"])
        until(
            "only the old email",
            lambda: [b"Old" in read_listed(it) for it in servers.files("slow")] == [True],
        )


class Senders(unittest.TestCase):
    def test_only_authentication_or_a_token_leads_into_the_verified_thread(self):
        session, reply = answered("vera")
        below = compose("vera", "Lower header", dmarc="none")
        below["Authentication-Results"] = "mx.shop.test; dmarc=pass header.from=customer.test"
        deliver(
            compose("vera", "Forged", dmarc="none"),
            below,
            compose("vera", "Failed with a token", dmarc="fail", parent=reply),
            compose("other", "Token of another", dmarc="none", parent=reply),
            compose("Vera", "Token", dmarc="none", parent=reply),
            compose("vera", "Replaced id", dmarc="none", References=reply["References"]),
        )
        self.assertCountEqual(node.texts(session), ["Question", "Token", "Replaced id"])

        def unverified():
            """An email that fails DMARC has no topic, so it has a conversation of its own."""
            addresses = node.addresses_by_session()
            found = [it for it, to in addresses.items() if to == "unverified:vera@customer.test"]
            return len(found) == 2 and sorted(found, key=lambda it: len(node.texts(it)))

        failed, forged = until("both conversations", unverified)
        self.assertEqual(node.texts(failed), ["Failed with a token"])
        self.assertCountEqual(node.texts(forged), ["Forged", "Lower header"])
        (note,) = node.events(session, type="note")
        self.assertEqual(note["text"], "Email from other@customer.test (not verified)\n\nToken of another")
        self.assertEqual(
            [node.wait(it, type="identified")[0]["verified"] for it in (session, forged)], [True, False]
        )
        self.assertNotIn(reply["Message-ID"].strip()[1:50], json.dumps(node.events(session)))

        node.call(f"/v1/sessions/{forged}/block", {"for": "1h"}, method="PUT")
        deliver(compose("vera", "Blocked", dmarc="none"), compose("vera", "Genuine"))
        self.assertIn("Genuine", node.texts(session))
        self.assertRegex(node.call("/metrics", listener="ops"), rb'channel="help",\w+="blocked"} 1')


class Sending(unittest.TestCase):
    def test_messages_and_files_form_one_reply_to_the_latest_email(self):
        # A stalled machine can miss the send delay, and two emails are then correct.
        for name in (f"rita{number}" for number in range(5)):
            subject = "Grüße aus 東京 " * 8 + "!"
            deliver(compose(name, "First", subject), mailbox="slow")
            latest = compose(name, "Second", subject, References="<root@customer.test>")
            deliver(latest, mailbox="slow")
            session = node.session(name)
            node.act(session, "pull", ann)
            start = time.monotonic()
            node.call(f"/v1/sessions/{session}/files?name=%C3%A4.txt&id=f", b"one\ntwo\n", ann)
            node.act(session, "messages", ann, text="**Schön**\n.\nBye")
            if time.monotonic() - start < 2:
                break
        reply = customers.wait(name)
        self.assertEqual(answer_of(reply), "Schön\n.\nBye\n\nAnn\nShop")
        files = [(it.get_filename(), it.get_payload(decode=True)) for it in reply.iter_attachments()]
        self.assertEqual(files, [("ä.txt", b"one\ntwo\n")])
        self.assertEqual(
            (parent_of(reply), reply["Subject"]), (latest["Message-ID"], f"Re: {latest['Subject']}")
        )
        self.assertEqual(
            (reply["References"].split()[0], reply["Auto-Submitted"]), ("<root@customer.test>", None)
        )
        node.wait(session, 2, outcome="sent")

    def test_line_breaks_in_a_subject_or_name_add_no_header(self):
        encoded = "=?utf-8?q?Hi=0D=0AX-Added:_yes=0D=0A=0D=0A?="
        deliver(f"From: {encoded} <lines@customer.test>\r\nSubject: {encoded}\r\n\r\nText".encode())
        answer(node.session("unverified:lines"))
        reply = customers.wait("lines")
        self.assertEqual((reply["X-Added"], reply["Subject"]), (None, "Re: Hi X-Added: yes"))

    def test_a_bounce_fails_every_message_of_its_email(self):
        deliver(compose("ben@gone.test", "Question"), mailbox="bot")
        failures = node.wait(node.session("ben@gone.test"), 2, reason="unreachable")
        self.assertEqual([it["code"] for it in failures], ["5.1.1", "5.1.1"])

    def test_a_late_bounce_needs_a_follow_up_and_a_delay_does_not(self):
        session, reply = answered("late")
        stop(session)
        report = f"Message-ID: {reply['Message-ID']}"
        deliver(compose("mailer-daemon", report, "Warning: message delayed"))
        self.assertEqual(node.events(session, status="failed"), [])
        deliver(compose("mailer-daemon", report, "Failure notice"))
        until("the follow-up", lambda: session in json.dumps(node.call("/v1/follow-ups", token=ann)))
        node.call(f"/v1/follow-ups/{session}/reply", {"text": "Again"}, ann)
        again = customers.wait("late", 2)
        self.assertEqual((parent_of(again), again["Subject"]), (parent_of(reply), "Re: Order"))

    def test_channel_try_checks_the_mailbox_and_exchanges_an_email(self):
        deliver(compose("admin", "Earlier"))
        env = {"HOLDFAST_KEY": KEY, "HOLDFAST_OPS_URL": node.addresses["ops"]}
        command, output = [BINARY, "channel", "try", "help", "--wait", "60"], ""
        with subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as process:
            for line in process.stdout:
                output += line
                if phrase := re.search(r"holdfast \d{4}", line):
                    deliver(compose("admin", f"{phrase[0]}\n\nRegards"))
        self.assertEqual(process.returncode, 0, output)
        self.assertRegex(output, "(?s)IMAP.*SMTP.*moved.*has the authentication results")
        self.assertIn("received your test message", text_of(customers.wait("admin")))


class AutomaticMail(unittest.TestCase):
    def test_an_automatic_reply_is_a_note_that_neither_starts_nor_wakes(self):
        deliver(compose("away", "Too early", Auto_Submitted="auto-replied", References="<1@shop.test>"))
        session, reply = answered("away")
        node.act(session, "park", ann)
        deliver(*[compose("away", "Back in May", parent=reply, Auto_Submitted="auto-replied")] * 2)
        (note,) = node.events(session, type="note")
        self.assertIn("Back in May", note["text"])
        self.assertEqual((node.texts(session), node.events(session, type="unparked")), (["Question"], []))

    def test_bulk_and_forged_mail_goes_to_an_agent_unanswered(self):
        deliver(
            compose("news", "Offer", List_Id="<news>"), compose("fake", "Hi", dmarc="fail"), mailbox="bot"
        )
        for session in (node.session("news"), node.session("unverified:fake")):
            node.wait(session, type="queued")
            node.wait(session, len(node.events(session, type="message")) - 1, outcome="skipped")
        self.assertEqual(customers.emails("news") + customers.emails("fake"), [])

    def test_the_answer_bot_sends_an_article_and_hands_over(self):
        import_article()
        last = None
        for text, expected in [("Return an item", "1. Return an item"), ("1", "30 days"), ("No", "")]:
            signed = f"Hello,\n\n{text}\n\nKind regards\nKim Lee\nTravel Agent"
            message = compose("kim", quoting(signed, last) if last else signed, parent=last)
            message.add_related(LOGO, "image", "gif", disposition="inline")
            message.add_attachment("BEGIN:VCARD", "vcard", filename="kim.vcf")
            deliver(message, mailbox="answers")

            def replies(part=expected):
                return [it for it in customers.emails("kim") if part in text_of(it)]

            last = until(expected, replies)[0]
        node.wait(node.session("kim"), type="queued")
        self.assertNotRegex(json.dumps(node.events(node.session("kim"))), "more detail|could not accept")

    def test_with_the_inbox_the_answer_bot_answers_once_or_stays_silent(self):
        import_article()
        questions = [compose(sender, "How long do I have?", "Return an item") for sender in ("glad", "asks")]
        deliver(*questions, compose("lost", "My blanket never arrived.", "Blanket"), mailbox="sure")
        for sender, text in [("glad", "Thank you!"), ("asks", "Return an item that is used?")]:
            reply = customers.wait(sender)
            self.assertRegex(text_of(reply), "(?s)automated assistant.*to reach our team.*30 days")
            node.wait(node.session(sender), type="inbox_changed", why="with_bot", unattended=True)
            deliver(compose(sender, quoting(text, reply), "Return an item", parent=reply), mailbox="sure")
        node.wait(node.session("glad"), type="closed")
        self.assertNotIn(node.session("glad"), json.dumps(node.call("/v1/follow-ups", token=ann)))
        for sender, messages in [("asks", 4), ("lost", 1)]:
            node.wait(node.session(sender), type="inbox_changed", why="entered")
            self.assertEqual(len(node.events(node.session(sender), type="message")), messages)

    def test_an_email_reaches_an_agent_if_its_sender_ignores_the_menu(self):
        deliver(compose("silent", "My frame has cracked", "Menu"), mailbox="menu")
        self.assertIn("Which topic?", text_of(customers.wait("silent")))
        node.wait(node.session("silent"), type="queued")

    def test_a_signed_rating_counts_and_a_new_email_is_no_comment(self):
        deliver(compose("rater", "Question"), mailbox="survey")
        session = node.session("rater")
        answer(session)
        customers.wait("rater")
        node.act(session, "close", ann)
        reply = customers.wait("rater", 2)
        self.assertIn("rate this conversation", text_of(reply))
        deliver(compose("rater", quoting("5\n\nViele Grüße\nJörg", reply), parent=reply), mailbox="survey")
        self.assertEqual(userdata(session)["customer.stars"], "5")
        deliver(compose("rater", "The helmet is too small.", "Helmet"), mailbox="survey")
        following = until("the next conversation", lambda: (it := latest("rater")) != session and it)
        self.assertEqual(node.texts(following), ["The helmet is too small."])

    def test_the_loop_with_an_unmarked_responder_ends(self):
        deliver(compose("loop", "Start"), mailbox="bot")
        for number in range(1, 6):
            reply = customers.wait("loop", number)
            self.assertEqual(
                (answer_of(reply), reply["Auto-Submitted"]), ("Hello.\n\nWhat else?", "auto-replied")
            )
            deliver(compose("loop", quoting("I am away", reply), parent=reply), mailbox="bot")
        session = node.session("loop")
        node.wait(session, type="queued")
        self.assertEqual(userdata(session)["customer.answer"], "I am away")
        deliver(compose("loop", "The same address", dmarc="none"), mailbox="bot")
        node.wait(node.session("unverified:loop"), 1, outcome="skipped", reason="automatic_limit")
        node.wait(node.session("unverified:loop"), type="queued")
        answer(session)
        self.assertEqual(answer_of(customers.wait("loop", 6)), "Our answer")

    def test_two_threads_that_send_at_the_same_time_share_the_limit(self):
        deliver(*(compose("twice", "Start", "Reminders", it) for it in ("pass", "none")), mailbox="bot")
        records = []
        for session in (node.session("twice"), node.session("unverified:twice")):
            node.wait(session, type="queued")
            written = len(node.events(session, type="message")) - 1
            records += node.wait(session, written, type="delivery_recorded")
        self.assertLessEqual(len(having(records, outcome="sent")), 5)
        self.assertTrue(having(records, reason="automatic_limit"))


class ResumeEmails(unittest.TestCase):
    def test_a_reply_continues_the_web_conversation_while_that_is_open(self):
        session = absent_web_customer("wes@customer.test")
        resume = customers.wait("wes")
        self.assertIn("Our answer", text_of(resume))
        self.assertEqual(resume["Reply-To"], "Shop <help@shop.test>")
        node.wait(session, outcome="sent")
        node.act(session, "park", ann)
        reply = attach(compose("wes", quoting("By email", resume), dmarc="none", parent=resume), b"file")
        deliver(reply, compose("wes", "Forged", dmarc="fail", parent=resume))
        (stored,) = node.events(session, type="message", email=True)
        self.assertEqual(
            (new_text(stored), stored["by"], stored["text"].count("[removed]")), ("By email", 1, 2)
        )
        without_tokens = re.sub(r"(resume|unsubscribe)=[\w-]+", r"\1=[removed]", text_of(resume))
        for ending in re.findall(r"&\w+=\[removed]\s*\w*", without_tokens):
            self.assertIn("".join(ending.split()), re.sub(r"[>\s]", "", stored["text"]))
        self.assertTrue(node.events(session, type="unparked") and node.events(session, kind="file"))
        node.act(session, "pull", ann)
        answer(session, "Second answer")
        self.assertNotIn("Our answer", answer_of(customers.wait("wes", 2)))

        forged = node.session("unverified:wes")
        servers.place(
            "help", compose("wes", "Expired", dmarc="none", parent=resume), time.time() + 8 * 86_400
        )
        thread = until("a conversation of its own", lambda: (it := latest("unverified:wes")) != forged and it)
        node.wait(thread, text="Expired")
        self.assertEqual(node.texts(session), ["By email"])
        stop(session)
        deliver(reply, compose("wes", "After the close", dmarc="none", parent=resume))
        self.assertEqual(node.texts(forged), ["Forged"])
        self.assertEqual(node.texts(thread), ["Expired", "After the close"])

    def test_the_recipient_at_a_corrected_address_cannot_write_into_the_chat(self):
        session = absent_web_customer("typo@customer.test")
        resume = customers.wait("typo")
        node.act(session, "data", ann, set={"customer.email": "right@customer.test"})
        deliver(compose("typo", "Who is this?", parent=resume))
        self.assertEqual((node.texts(session), node.texts(node.session("typo"))), ([], ["Who is this?"]))

    def test_a_late_reply_stays_in_the_unit_of_its_chat(self):
        deliver(compose("uma", "For the shop"))
        body = {"service": "bank", "text": "Question", "contact": {"email": "uma@customer.test"}}
        chat = node.call("/v1/sessions", body, None, "public")["session"]
        node.wait(chat, type="away")
        node.act(chat, "messages", text="Your balance")
        resume = customers.wait("uma")
        node.act(chat, "close")
        late = compose("uma", quoting("Late", resume), parent=resume)
        deliver(late, late, compose("alias", quoting("Forwarded", resume), dmarc="fail", parent=resume))
        session = node.session("service=bank:uma")
        for it in (session, node.session("unverified:service=bank:alias")):
            status = node.call(f"/v1/sessions/{it}")
            self.assertEqual((status["service"], status["async"]), ("bank", True))
            with self.assertRaisesRegex(urllib.error.HTTPError, "404"):
                node.call(f"/v1/sessions/{it}/transcript", token=ann)
        node.act(session, "messages", text="Our answer")
        (reply,) = until("the answer", lambda: [it for it in customers.emails("uma") if it["In-Reply-To"]])
        deliver(compose("uma", "Thanks", dmarc="none", parent=reply))
        self.assertEqual(node.texts(session), ["Late", "Thanks"])
        self.assertEqual(node.texts(node.session("uma")), ["For the shop"])
        start = {"channel": "help", "to": "Service=bank:uma@customer.test", "text": "Hello"}
        with self.assertRaisesRegex(urllib.error.HTTPError, "422"):
            node.call("/v1/sessions", start, ann)

    def test_a_bounce_is_recorded_in_the_web_conversation(self):
        node.wait(absent_web_customer("wes@gone.test"), outcome="failed", reason="unreachable")
