"""Threads, Cc, compose and forward, in services with the inbox."""

import io
import os
import random
import re
import unittest
import zipfile

from harness import (
    DEMO,
    PNG,
    Customers,
    Node,
    answer_of,
    attach,
    channel,
    compose,
    files_of,
    form,
    having,
    parent_of,
    quoted,
    text_of,
    until,
)
from launcher import status_of
from servers import MailServers

TABLES = """
[messaging]
public_url = "https://chat.shop.test"
[mail]
smtp = "smtp://127.0.0.1:PORT"
from = "Shop <help@shop.test>"
[service.team]
title = "Shop support"
unit = "demo"
queue = "support"
async = true
inbox = true
leave_message = true
timers.absent_after = "1s"
timers.leave_after = "2s"
[privacy]
retention_delay = "0s"
[service.brief]
unit = "demo"
queue = "support"
async = true
inbox = true
keep = "1s"
files.types = ["text/plain"]
[service.polite]
unit = "demo"
queue = "support"
async = true
inbox = true
leave_message = true
ask_rating = true
greeting = "We have your email."
[agent.forwarder]
nick = "Fay"
roles = ["agent"]
email = "agent@customer.test"
units = ["demo"]
"""
INTERNAL = {"internal": True}


def setUpModule():
    global servers, node, customers, ann
    servers = unittest.enterModuleContext(MailServers(["help", "polite", "plain", "slow", "undo"]))
    tables = TABLES.replace("PORT", str(servers.ports["smtp"])) + re.search("password_hash.*\n", DEMO)[0]
    keys = {"signature": "{{ agent }} at Shop", "forms": ["form@shop.test"], "rate": 100}
    tables += channel(servers, "help", service="team", **keys)
    tables += channel(servers, "polite", service="polite", send_delay="500ms", rate=100)
    tables += channel(servers, "undo", service="team", send_delay="2s")
    tables += channel(servers, "plain", service="team", authentication_server=None)
    tables += channel(servers, "slow", service="brief", send_delay="3s", signature="{{ agent }}, Shop")
    node, customers = unittest.enterModuleContext(Node(servers, tables)), Customers(servers)
    ann = node.sign_in("ann")


def deliver(*messages, mailbox="help"):
    for message in messages:
        servers.place(mailbox, message)
    until("an empty inbox", lambda: servers.count(mailbox) == 0)


def sessions():
    return [it["session"] for it in node.records()]


def find(text):
    """The newest conversation with this message."""
    return until(text, lambda: next((it for it in sessions() if node.events(it, text=text)), None))


def start(message, mailbox="help"):
    deliver(message, mailbox=mailbox)
    return find(text_of(message))


def received(name, text):
    return until(text, lambda: [it for it in customers.emails(name) if text in text_of(it)])[0]


def answer(session, name, text, **body):
    node.act(session, "messages", ann, text=text, **body)
    return received(name, text)


def address(session):
    return node.call(f"/v1/sessions/{session}/channel")["address"]


def write(to, text, **body):
    return node.call("/v1/sessions", {"channel": "help", "to": to, "text": text} | body, ann)["session"]


def addressed(message, to):
    message.replace_header("To", to)
    return message


def forwarded_block(sender, subject):
    return f"---------- Forwarded message ---------\nFrom: {sender}\nSubject: {subject}\nTo: ann@shop.test"


class WholeEmails(unittest.TestCase):
    def test_an_undone_email_is_not_sent_and_the_next_arrives_whole_with_a_hidden_bcc(self):
        session = start(compose("whole", "Which lid fits?", "Lid"), "undo")
        path, files = f"/v1/sessions/{session}/messages", {"lid.png": PNG, "sizes.txt": b"20\n24\r\n"}
        draft = node.send_email(path, "draft", form({"text": "Wrong", "complete": {}}, files), ann)
        node.act(session, f"messages/{draft['seq']}/retract", ann)
        self.assertTrue(node.events(session, type="completion_canceled"))
        bcc = ["hidden@customer.test", "rejected@customer.test"]
        node.send_email(path, "final", form({"text": "This: ![lid](file:1)", "bcc": bcc}, files), ann)
        reply, copy = received("whole", "This: [lid]"), received("hidden", "This: [lid]")
        self.assertEqual((files_of(reply), files_of(copy), len(customers.emails("whole"))), (files, files, 1))
        self.assertNotIn("hidden@", reply.as_string())
        picture = next(it for it in reply.walk() if it.get_filename() == "lid.png")
        self.assertIn(f'"cid:{picture["Content-ID"].strip("<>")}"', reply.get_body(("html",)).get_content())
        self.assertIn("Bcc recipient 2", node.wait(session, type="note")[0]["text"])
        # Whoever has a copy has the reply token, so it cannot verify the customer's address.
        deliver(compose("whole", "Send it elsewhere", "Lid", dmarc="none", parent=copy), mailbox="undo")
        self.assertRegex(
            node.wait(session, 2, type="note")[1]["text"], r"\(not verified\)\s+Send it elsewhere"
        )


class Threads(unittest.TestCase):
    def test_each_subject_is_a_conversation_and_a_redelivery_is_none(self):
        first, second = compose("two", "Cancel it", "Booking 100"), compose("two", "Extend it", "Booking 200")
        one, other = start(first), start(second)
        reply = answer(one, "two", "It is cancelled")
        self.assertEqual((reply["Subject"], parent_of(reply)), ("Re: Booking 100", first["Message-ID"]))
        deliver(
            first,
            second,
            compose("two", "Please", "AW: [EXTERNAL] Re: BOOKING  200"),
            compose("two", "And the fee?", "Booking 200", parent=reply),
        )
        self.assertEqual(node.texts(one), ["Cancel it", "And the fee?"])
        self.assertEqual(node.texts(other), ["Extend it", "Please"])
        node.act(other, "close")
        node.wait(other, type="stopped")
        answer(start(compose("two", "Where is it?", "Invoice")), "two", "Attached")
        node.call(f"/v1/follow-ups/{other}/reply", {"text": "It is extended"}, ann)
        late = received("two", "It is extended")
        self.assertEqual(start(compose("two", "Which room?", parent=late)), find("It is extended"))
        self.assertEqual(len(customers.emails("two")), 3, "nobody is told that no agent is available")

    def test_only_machine_mail_is_completed_without_a_follow_up(self):
        leave = {"List_Unsubscribe": "<mailto:leave@lists.test>"}
        machines = [
            compose("no-reply@carrier.test", "Your statement is ready"),
            compose("news@paper.test", "Ten tips for winter", Precedence="bulk", **leave),
        ]
        people = [
            compose("no-reply@market.test", "A buyer asks for the size", Reply_To="buyer@customer.test"),
            compose("no-reply@builder.test", "Name: Cora\nEmail: cora@customer.test\nMessage: Call me"),
            compose("no-reply@shop.test", "A visitor wants a call"),
            compose("desk@client.test", "Our order is late", Auto_Submitted="auto-generated"),
            compose("member@club.test", "Who has a lid?", List_Post="<mailto:all@club.test>", **leave),
            compose("forged", "Where is my refund?", dmarc="fail"),
        ]
        for email in machines + people:
            with self.subTest(text_of(email)):
                session = start(email)
                node.act(session, "conclude", ann)
                node.wait(session, type="closed")
                status = "closed" if email in machines else "follow_up"
                self.assertEqual(node.call(f"/v1/inbox/{session}")["status"], status)

    def test_different_authors_do_not_share_an_email(self):
        session, ben = start(compose("authors", "Who helps?"), "slow"), node.sign_in("ben")
        node.act(session, "messages", text="From a program")
        node.act(session, "messages", ann, text="From Ann")
        node.act(session, "messages", ben, text="From Ben")
        self.assertEqual(answer_of(received("authors", "From a program")), "From a program\n\nShop")
        for name in ("Ann", "Ben"):
            sent = received("authors", f"{name}, Shop")
            self.assertEqual(text_of(sent).split("\n\n")[:2], [f"From {name}", f"{name}, Shop"])

    def test_only_the_default_types_admit_an_email_as_a_file_and_never_with_a_rejected_file(self):
        page = "<html>Lost</html>"
        for mailbox, kept in (("help", ["page.eml"]), ("slow", [])):
            message = attach(compose("files", f"Files for {mailbox}"), b"\xd0\xcf\x11\xe0\0\0", "saved.msg")
            attach(message, b"MZ\x90\0" + bytes(200), "program.eml")
            attach(message, bytes.fromhex("308006092a864886f70d010703") + bytes(60), "encrypted.p7m")
            message.add_attachment(compose("carrier", page), filename="page.eml")
            message.add_attachment(attach(compose("carrier", page), b"PK\3\4" + bytes(60), "packed.jar"))
            message.replace_header("From", f"files-{mailbox}@customer.test")
            deliver(message, mailbox=mailbox)
            files = node.events(node.session(f"files-{mailbox}"), kind="file")
            self.assertCountEqual([it["name"] for it in files], kept)

    def test_the_preview_of_a_forwarded_email_is_its_text(self):
        def previews():
            rows = node.call("/v1/inbox?view=open&limit=50", token=ann)["entries"]
            return [it["preview"]["text"] for it in rows if "lid" in str(it.get("preview"))]

        blocks = [
            forwarded_block("gmail@customer.test", "Pot") + "\n\n",
            "Begin forwarded message:\n\n> From: apple@customer.test\n> Subject: Pot\n>\n> ",
            "________\nVon: quoted@customer.test\nAn: Ann;\nBen\nBetreff: Pot\n",
        ]
        for sender in ("ann@shop.test", "passes"):
            deliver(*(compose(sender, f"{it}The lid broke", f"Fwd: {n}") for n, it in enumerate(blocks)))
        until("the rows", lambda: len(previews()) == 6)
        self.assertEqual(previews(), ["The lid broke"] * 6)

    def test_a_newsletter_is_one_conversation(self):
        issues = [compose("news", f"Issue {n}", f"News {n}", Precedence="bulk") for n in range(2)]
        self.assertEqual(start(issues[0]), start(issues[1]))

    def test_a_responder_with_changing_subjects_gets_five_emails(self):
        deliver(*(compose("robot", f"Ticket {n}", f"Ticket {n}") for n in range(7)), mailbox="polite")
        threads = [find(f"Ticket {n}") for n in range(7)]
        until(
            "two skipped", lambda: sum(len(node.events(it, reason="automatic_limit")) for it in threads) == 2
        )
        customers.wait("robot", 5)
        self.assertEqual([answer_of(it) for it in customers.emails("robot")], ["We have your email."] * 5)

    def test_automatic_email_has_no_cc_and_the_rating_is_one_sentence(self):
        session = start(compose("rates", "Rate me", Cc="watcher@customer.test"), "polite")
        node.act(session, "messages", ann, text="Solved")
        node.act(session, "conclude", ann)
        survey = received("rates", "rate this")
        self.assertEqual(text_of(survey).splitlines()[1], "")
        self.assertEqual([text_of(it).splitlines()[0] for it in customers.emails("watcher")], ["Solved"])
        deliver(compose("rates", "5" + quoted(survey), parent=survey), mailbox="polite")
        self.assertEqual(node.texts(session), ["Rate me", "5"])

    def test_an_unmarked_quote_is_folded_unless_it_adds_to_what_was_sent(self):
        body = {"service": "team", "text": "Lamp?", "contact": {"email": "quotes1@customer.test"}}
        chat = node.call("/v1/sessions", body, None, "public")["session"]
        node.wait(chat, type="inbox_changed")
        for name, session in (("quotes1", chat), ("quotes2", start(compose("quotes2", "Any lamp?")))):
            node.act(session, "messages", ann, text="Which **color**?\n\nWe have red.\n\nIt ships today.")
            sent = received(name, "Which color")
            text = "Thanks" + quoted(sent)
            texts = (text, text.replace("today.", "today. too late"), text + "\nred")
            deliver(*(compose(name, it, parent=sent) for it in texts))
            shown = "|".join(sorted(node.texts(session)[-3:]))
            self.assertRegex(shown, r"(?s)^Thanks\|.*\nred\|.*too late")

    def test_replies_are_formatted_and_load_nothing(self):
        text = "**Bold** <img src=x> ![a](https://shop.test/a.png) [b](javascript:c)\n- one\n- two"
        node.act(start(compose("html", "Format it")), "messages", ann, text=text)
        reply = received("html", "Bold <img")
        html = reply.get_body(("html",)).get_content()
        for part in ("<strong>Bold</strong> &lt;img", '<a href="https://shop.test/a.png">a</a>', "<li>two"):
            self.assertIn(part, html)
        self.assertNotRegex(html, '<img|"javascript')

    def test_a_reply_from_a_mail_program_is_shown_and_not_sent_again(self):
        question = addressed(compose("echo", "Which size?"), "billing@brand.test")
        session = start(question)
        self.assertIn("billing@brand.test", str(node.events(session, type="data")))
        for text, dmarc in (("Size M", "pass"), ("It is free", "none"), ("We pay you", "fail")):
            deliver(
                addressed(compose("help@shop.test", text, dmarc=dmarc, parent=question), "echo@customer.test")
            )
        self.assertEqual([it["text"] for it in node.events(session, external=True)], ["Size M"])
        self.assertEqual(
            [it["text"] for it in node.events(session, type="note")],
            ["Email from help@shop.test (not verified)\n\nIt is free"],
        )
        self.assertEqual(parent_of(answer(session, "echo", "Or L")), question["Message-ID"])
        self.assertEqual(len(customers.emails("echo")), 1)
        node.act(session, "conclude", ann)
        late = addressed(compose("help@shop.test", "Or XL", parent=question), "echo@customer.test")
        self.assertEqual(start(late), reopened := start(compose("echo", "XL then", parent=late)))
        node.wait(reopened, type="inbox_changed", state="open")

    def test_a_reply_from_a_mail_program_is_not_rated(self):
        question = compose("unrated", "Which wool?")
        session = start(question, "polite")
        reply = addressed(compose("polite@shop.test", "Merino", parent=question), "unrated@customer.test")
        deliver(reply, mailbox="polite")
        node.wait(session, external=True)
        node.act(session, "conclude", ann)
        node.wait(session, type="stopped")
        self.assertEqual(node.events(session, step="survey.stars"), [])

    def test_an_answer_to_a_completed_chat_returns_to_its_agent(self):
        body = {"service": "team", "text": "Is it in stock?", "contact": {"email": "back@customer.test"}}
        chat = node.call("/v1/sessions", body, None, "public")["session"]
        node.wait(chat, type="inbox_changed")
        reply = answer(chat, "back", "We have two")
        node.act(chat, "conclude", ann)
        for text in ("Please send one", "Please send both"):
            session = start(compose("back", text, parent=reply))
            self.assertNotEqual(session, chat)
            node.wait(session, type="inbox_changed", why="entered", assignee="ann")
            node.act(session, "transfer", ann, queue="sales")
            node.act(session, "conclude", ann, dismiss=True)

    def test_the_link_to_an_ended_chat_starts_an_unverified_one_with_its_agent(self):
        body = {
            "service": "team",
            "text": "From the web",
            "contact": {"email": "web@customer.test", "account": "7"},
        }
        closed = node.call("/v1/sessions", body, None, "public")["session"]
        node.wait(closed, type="inbox_changed")
        text = text_of(answer(closed, "web", "Here you are"))
        self.assertEqual(customers.wait("web")["Subject"], "Your message to Shop support")
        self.assertRegex(text, r"^Here you are\n\nAnn.* at Shop\n\nContinue")
        node.act(closed, "conclude", ann)
        link = {"token": re.search(r"resume=([\w-]+)", text)[1]}
        token = node.call(f"/v1/sessions/{closed}/resume", link, None, "public")["token"]
        self.assertEqual(status_of(node.call, f"/v1/sessions/{closed}/reopen", {}, token, "public"), 403)
        session = node.call(f"/v1/sessions/{closed}/continue", {"text": "More"}, token, "public")["session"]
        created = node.events(session, type="created")[0]
        self.assertEqual(created["contact"], {"email": "web@customer.test"})
        self.assertEqual(created["data"]["system.continues"], closed)
        node.wait(session, type="inbox_changed", assignee="ann")
        self.assertEqual(
            status_of(node.call, "/v1/sessions", body | {"data": created["data"]}, None, "public"), 403
        )


class Cc(unittest.TestCase):
    def test_a_copied_colleague_gets_replies_and_cannot_write_as_the_customer(self):
        session = start(compose("cora", "Ten lamps"))
        private = answer(session, "cora", "Which color?")
        deliver(compose("cora", "Red", parent=private, Cc="Max <max@customer.test>"))
        shared = answer(session, "max", "They cost 400")
        self.assertNotIn(private["Message-ID"].strip()[1:40], str(shared))
        deliver(compose("cora", "Send them to Max", dmarc="none", parent=shared))
        comment = attach(compose("max", "Too much", parent=shared), b"offer")
        deliver(comment, comment)
        forged, note = node.events(session, type="note")
        self.assertEqual(forged["text"], "Email from cora@customer.test (not verified)\n\nSend them to Max")
        self.assertEqual(note["text"], "Email from max@customer.test\n\nToo much")
        self.assertEqual(
            node.download(session, node.events(session, kind="file", audience="staff")[0]), b"offer"
        )
        self.assertTrue(node.events(session, type="inbox_changed")[-1]["unread"])
        self.assertNotEqual(start(compose("stranger", "A guess", "Re: Order")), session)
        answer(session, "cora", "For you, 350", cc=[])
        node.call(f"/v1/sessions/{session}/files?name=offer.txt", b"350", ann)
        self.assertIsNone(customers.wait("cora", 4)["Cc"])
        self.assertEqual(len(customers.emails("max")), 1)
        node.act(session, "conclude", ann)
        self.assertEqual(address(start(compose("max", "Too late?", parent=shared))), "max@customer.test")

    def test_a_bad_cc_is_named_and_its_bounce_does_not_fail_the_email(self):
        session = start(compose("bounce", "Copy them"))
        for cc in (["no address"], ["a@b.test, c@d.test"], [f"c{n}@customer.test" for n in range(11)]):
            self.assertEqual(status_of(node.act, session, "messages", ann, text="No", cc=cc), 422)
        answer(session, "bounce", "One", cc=["left@gone.test"])
        self.assertIn("left@gone.test", node.wait(session, type="note")[0]["text"])
        self.assertFalse(node.events(session, status="failed"))
        node.act(session, "messages", ann, text="Two", cc=["fine@customer.test", "rejected@customer.test"])
        self.assertIn("rejected@customer.test", node.wait(session, 2, type="note")[1]["text"])
        self.assertTrue(received("bounce", "Two") and received("fine", "Two"))
        self.assertFalse(node.events(session, outcome="failed"))
        node.wait(write("nobody@gone.test", "Three", cc=["fine@customer.test"]), status="failed")

    def test_an_address_is_searchable_and_redactable(self):
        session = start(compose("redacts", "Hide him", Cc="zebedee@customer.test"))
        answer(session, "zebedee", "Hello both")
        until("the index", lambda: session in str(node.call("/v1/records?q=zebedee@customer.test")))
        seq = next(it["seq"] for it in node.events(session, type="data") if "system.cc" in it["set"])
        node.call(f"/v1/sessions/{session}/messages/{seq}/redact", {"field": "data.system.cc"})
        self.assertNotIn("zebedee", str(node.events(session)))
        self.assertIsNone(answer(session, "redacts", "Hello you")["Cc"])


class Compose(unittest.TestCase):
    def test_an_agent_writes_first(self):
        session = write("New <new@customer.test>", "It is late", subject="Your lamp")
        sent = received("new", "It is late")
        self.assertEqual((sent["Subject"], sent["In-Reply-To"]), ("Your lamp", None))
        self.assertEqual(start(compose("new", "How late?", dmarc="none", parent=sent)), session)
        self.assertEqual(status_of(write, "NEW@customer.test", "Again", subject="your lamp"), 409)
        for to in ("new", "new@customer", "a@b.test, c@d.test", "help@shop.test"):
            self.assertEqual(status_of(write, to, "No"), 422)
        write("new@customer.test", "No subject")
        self.assertEqual(received("new", "No subject")["Subject"], "Shop support")

    def test_without_dmarc_results_the_answer_to_an_email_with_cc_joins_its_thread(self):
        session = write("plain@customer.test", "Both", channel="plain", cc=["also@customer.test"])
        self.assertEqual(start(compose("plain", "Noted", parent=received("plain", "Both")), "plain"), session)

    def test_a_forward_is_exported_held_and_erased_with_its_source(self):
        email = compose("erased", "Card 4111 1111 1111 1111", "Quokka", Cc="wombat@customer.test")
        deliver(attach(email, b"numbat"))
        source = node.session("erased")
        seqs = [node.events(source, **it)[0]["seq"] for it in ({"email": True}, {"kind": "file"})]
        note = node.act(source, "notes", ann, text="Internal")["seq"]
        self.assertEqual(
            status_of(write, "maker@customer.test", "No", forward={"session": source, "messages": [note]}),
            422,
        )
        copy = write(
            "maker@customer.test",
            "Bilby",
            subject="Fwd: Quokka",
            forward={"session": source, "messages": seqs},
        )
        self.assertRegex(text_of(received("maker", "Bilby")), r"> Card \*")
        files = until(
            "the file", lambda: [file for it in customers.emails("maker") for file in it.iter_attachments()]
        )
        self.assertEqual(files[0].get_payload(decode=True), b"numbat")
        target = {"contact_id": node.wait(source, type="identified")[0]["contact_id"]}
        with zipfile.ZipFile(io.BytesIO(node.call("/v1/admin/access-exports", target | INTERNAL))) as archive:
            exported = b"".join(map(archive.read, archive.namelist())).decode()
        words = ("Quokka", "wombat@customer.test", "Bilby")
        self.assertEqual([word for word in words if word not in exported], [])
        hold = node.call("/v1/admin/holds", {"session": source, "reference": "Case"})["hold"]["id"]
        preview = node.call("/v1/admin/erasures?dry_run=true", target)["conversations"]
        self.assertEqual({it["session"]: it["held"] for it in preview}, {source: True, copy: True})
        node.call(f"/v1/admin/holds/{hold}", method="DELETE")
        erasure = node.call("/v1/admin/erasures", target | {"reference": "R", "confirmed_count": 2})["id"]
        until("the erasure", lambda: node.call(f"/v1/admin/erasures/{erasure}")["status"] == "complete")
        self.assertEqual([status_of(node.events, it) for it in (source, copy)], [410, 410])
        self.assertEqual([it for word in words for it in node.call(f"/v1/records?q={word}")["records"]], [])

    def test_a_forward_outlives_its_source_and_is_still_exported_held_and_erased(self):
        def is_erased(session):
            node.call("/v1/admin/retention/passes", method="POST")
            until("the pass", lambda: not node.call("/v1/admin/retention")["pass_requested"])
            return status_of(node.events, session) == 410

        def forward(source, mailbox):
            selection = {"session": source, "messages": [node.events(source, email=True)[0]["seq"]]}
            copy = write("vendor@customer.test", "Look", channel=mailbox, forward=selection)
            node.wait(copy, outcome="sent")
            for session in (copy, source):
                node.act(session, "conclude", ann)
            return copy

        source, control = (start(compose(it, f"Expire {it}"), "slow") for it in ("source", "control"))
        target = {"contact_id": node.wait(source, type="identified")[0]["contact_id"]}
        kept, brief = forward(source, "help"), forward(control, "slow")
        until("retention", lambda: all(map(is_erased, (source, control, brief))))
        with zipfile.ZipFile(io.BytesIO(node.call("/v1/admin/access-exports", target | INTERNAL))) as archive:
            self.assertIn(b"Expire source", b"".join(map(archive.read, archive.namelist())))
        hold = node.call("/v1/admin/holds", target | {"reference": "Case"})["hold"]["id"]
        preview = node.call("/v1/admin/erasures?dry_run=true", target)["conversations"]
        self.assertEqual({it["session"]: it["held"] for it in preview}, {kept: True})
        node.call(f"/v1/admin/holds/{hold}", method="DELETE")
        node.call("/v1/admin/erasures", target | {"reference": "R", "confirmed_count": 1})
        until("the erasure", lambda: status_of(node.events, kept) == 410)


class Properties(unittest.TestCase):
    """Random emails in rounds, each of which may answer any earlier one. SEED selects another run."""

    PEOPLE = ("p0", "p1", "p2")
    FORGED = ("fail", "forged away", "forged forward", "relayed forward")
    WAYS = ("pass", "pass", "pass", "pass", "none", "form", "group", "forward", *FORGED)

    def generate(self, dice, way, parents):
        number = len(self.written)
        person = "agent" if way.endswith(" forward") else dice.choice(self.PEOPLE)
        text, subject, sender = (
            f"Mark{number}.",
            dice.choice(("Bill", "RE: bill", "Parcel")),
            f"{person}@customer.test",
        )
        self.written.append((person, way))
        # A customer's private token is theirs to keep; everything else may reach anybody.
        known = [it for it in parents if not it["Delivered-To"] or it["Cc"] or way != "none"]
        keys = {"parent": dice.choice(known) if known and dice.random() < 0.7 else None}
        keys |= {"Cc": f"cc{number}@customer.test"} if dice.random() < 0.6 else {}
        if way == "form":
            return compose("form@shop.test", text, subject, Reply_To=sender, **keys)
        if way == "group":
            return compose("group@lists.test", text, subject, X_Original_From=sender, **keys)
        if way == "forged away":
            return compose(person, text, subject, "fail", Auto_Submitted="auto-replied")
        if way.endswith("forward"):
            named = sender if way == "forward" else f"{dice.choice(self.PEOPLE)}@customer.test"
            text = f"Secret of a {way}\n\n{forwarded_block(named, subject)}\n\n{text}"
            keys |= {"parent": None, "dmarc": "fail" if way == "forged forward" else "pass"}
            if way == "relayed forward":
                return compose("group@lists.test", text, f"Fwd: {subject}", X_Original_From=sender, **keys)
            return compose("agent", text, f"Fwd: {subject}", **keys)
        return compose(person, text, subject, dmarc=way, **keys)

    def authors(self, events):
        return [self.written[int(number)] for it in events for number in re.findall(r"Mark(\d+)", it["text"])]

    def threads(self, before):
        """The new conversations in a repeatable order, once they have all emails."""
        marks = {it: re.findall(r"Mark\d+", str(node.events(it))) for it in set(sessions()) - before}
        return sum(map(len, marks.values())) >= len(self.written) and sorted(marks, key=marks.get)

    def test_people_stay_apart_and_only_verified_email_adds_recipients(self):
        dice, before = random.Random(int(os.environ.get("SEED", "1"))), set(sessions())
        self.written, parents = [], []
        for turn in range(3):
            emails = [self.generate(dice, way, parents) for way in dice.sample(self.WAYS, len(self.WAYS))]
            deliver(*emails)
            threads = until("every email in a listed conversation", lambda: self.threads(before))
            for session in threads:
                node.act(session, "notes", text="Secret")
                node.act(session, "messages", ann, text=f"{session} {turn}")
            parents += emails + [
                received(re.search(r"(\w+)@", address(it))[1], f"{it} {turn}") for it in threads
            ]
        messages, notes, copied = [], [], []
        for session in threads:
            events, customer = node.events(session), address(session)
            messages += (authors := self.authors(having(events, type="message")))
            notes += self.authors(having(events, type="note"))
            self.assertNotRegex(str(having(events, type="note")), "forged|relayed")
            for person, way in authors:
                self.assertIn(
                    customer,
                    [f"unverified:{person}@customer.test"] + [f"{person}@customer.test"] * (way == "pass"),
                )
        for sent in (it for person in (*self.PEOPLE, "agent") for it in customers.emails(person)):
            parts = [it.get_content() for it in sent.walk() if not it.is_multipart()]
            content = str([sent["Subject"], parts])
            # A forged forward is its sender's own email.
            self.assertNotRegex(content, "Secret(?! of a (forged|relayed) forward)")
            for person, _ in self.authors([{"text": content}]):
                self.assertEqual(person, sent["To"].split("@")[0])
            for number in re.findall(r"cc(\d+)", sent.get("Cc", "")):
                copied.append(number)
                self.assertEqual(self.written[int(number)], (sent["To"].split("@")[0], "pass"))
        self.assertCountEqual(messages + notes, self.written)
        self.assertLessEqual({way for _, way in notes}, {"pass", "none"})
        self.assertTrue(notes and copied, "the run must exercise both")
