"""Nothing in an email is dropped, cut or altered silently."""

import datetime
import re
import shutil
import subprocess
import time
import unittest
import urllib.error

from harness import (
    BINARY,
    KEY,
    PNG,
    Customers,
    Node,
    attach,
    channel,
    compose,
    form,
    new_text,
    text_of,
    until,
)
from servers import MailServers

TABLES = """
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
leave_message = true
files.keep = "90d"
timers.absent_after = "1s"
timers.leave_after = "2s"
[tag.refund]
[tag.market]
[tag.billing]
[rule.refund]
when = "message"
words = ["refund"]
add_tags = ["refund"]
[rule.market]
when = "message"
from = ["market.test"]
add_tags = ["market"]
[rule.billing]
when = "message"
if = "system.written_to == 'billing@shop.test'"
add_tags = ["billing"]
"""
IBAN = "DE89 3704 0044 0532 0130 00"
WROTE = "On Mon, Jan 4, 2027 at 10:00 AM Shop <help@shop.test> wrote:"


def setUpModule():
    global servers, node, customers, ann
    servers = unittest.enterModuleContext(MailServers(["help", "restored", "outage"]))
    tables = TABLES + channel(servers, "help", service="team", rate=100)
    node, customers = unittest.enterModuleContext(Node(servers, tables)), Customers(servers)
    ann = node.sign_in("ann", "t")


def deliver(message, arrived=None, mailbox="help"):
    before = servers.count(mailbox, "Processed")
    servers.place(mailbox, message, arrived)
    until("the move", lambda: servers.count(mailbox, "Processed") > before)


def start(message, arrived=None):
    known = {it["session"] for it in node.records()}
    deliver(message, arrived)
    (session,) = until("the conversation", lambda: {it["session"] for it in node.records()} - known, 15)
    return session


def html_of(message):
    return message.get_body(("html",)).get_content()


def tags(message):
    return sorted(tag for it in node.events(start(message), type="tags_changed") for tag in it["added"])


def wait_of(session):
    """Seconds for which the inbox says that the customer has waited."""
    since = node.call(f"/v1/inbox/{session}")["inbox"]["waiting_since"]
    return time.time() - datetime.datetime.fromisoformat(since).timestamp()


class Received(unittest.TestCase):
    def test_a_long_email_keeps_its_end_and_all_of_its_files(self):
        message = compose("long", "A line of the log.\n" * 9_500 + "The end.")
        for number in range(35):
            message.add_attachment(PNG + bytes([number]), "image", "png", filename=f"{number}.png")
        message.add_attachment(b"PK\3\4" + bytes(60), "application", "zip", filename="logs.zip")
        message.add_attachment(b"PK\3\4" + bytes(61), "application", "zip", filename="invoice.jar")
        session = start(message)
        self.assertEqual(node.events(session, type="message", email=True)[-1]["text"][-8:], "The end.")
        names = {it["name"] for it in node.events(session, kind="file")}
        self.assertEqual(names, {f"{number}.png" for number in range(35)} | {"logs.zip"})

    def test_a_wait_counts_from_the_arrival_at_the_mail_server(self):
        session = start(compose("late", "Where is my lamp?"), time.time() - 3 * 3_600)
        self.assertAlmostEqual(wait_of(session), 3 * 3_600, delta=120)

    def test_a_form_names_its_user(self):
        for number, fields in enumerate(["Name: Cora Miller", "First name\nCora\nLast name\nMiller"]):
            text = f"{fields}\nEmail: form{number}@customer.test\nMessage: Hello\nName: of the lamp"
            session = start(compose("wordpress@shop.test", text))
            self.assertEqual(node.events(session, type="joined")[0]["party"]["nick"], "Cora Miller")

    def test_an_account_number_is_masked_within_the_html(self):
        message = compose("footer", "")
        message.set_content(
            f"<b>Hello</b><p>Acme &amp; Co, {IBAN.replace(' ', '&nbsp;')}</p>", subtype="html"
        )
        session = start(message)
        email = node.events(session, email=True)[0]
        self.assertNotIn("html_omitted", email["envelope"])
        html = node.call(f"/v1/sessions/{session}/messages/{email['seq']}/html")["html"]
        self.assertRegex(html, r"^<b>Hello</b><p>Acme &amp; Co, [*\s]+</p>")

    def test_html_with_a_code_that_only_the_text_labels_is_withheld(self):
        message = compose("code", "Hello, CVC 737")
        message.add_alternative("<p>Hello, CVC</p><hr><p>Thanks</p><p>737</p>", subtype="html")
        self.assertIn("html_omitted", node.events(start(message), email=True)[0]["envelope"])

    def test_answers_within_a_marked_quote_are_shown(self):
        for name, quote, is_folded in [
            ("same", "Which model is it?\n>\n> Tell us when you\n> bought it.", True),
            ("trimmed", "Tell us when you bought it.", True),
            ("behind", "Which model is it? Aurora\n>\n> Tell us when you bought it.", False),
            ("below", "Which model is it?\n>\n> Tell us when you bought it.\n> May", False),
        ]:
            session = start(compose(name, "It flickers."))
            node.act(session, "messages", ann, text="Which model is it?\n\nTell us when you bought it.")
            deliver(compose(name, f"Thanks.\n\n{WROTE}\n> {quote}", parent=customers.wait(name)))
            shown = new_text(node.events(session, email=True)[-1])
            self.assertEqual(shown == "Thanks.", is_folded, name)


class Senders(unittest.TestCase):
    def test_a_block_of_a_forgery_spares_the_owner_of_the_address(self):
        node.call(f"/v1/sessions/{start(compose('owner', 'Forged', dmarc='fail'))}/block", {}, method="PUT")
        deliver(compose("owner", "Dropped", dmarc="none"))
        deliver(compose("owner", "Dropped", dmarc="none", Reply_To="other@customer.test"))
        self.assertEqual(node.texts(start(compose("owner", "Genuine"))), ["Genuine"])
        self.assertEqual([it for it in node.records() if "Dropped" in node.texts(it["session"])], [])

    def test_a_block_of_a_forged_form_spares_the_real_form(self):
        def form_email(text, dmarc):
            message = compose("website@shop.test", f"Name: A\nEmail: none\nMessage: {text}", dmarc=dmarc)
            if dmarc == "submitted":
                del message["Authentication-Results"]
            return message

        node.call(f"/v1/sessions/{start(form_email('Forged', 'fail'))}/block", {}, method="PUT")
        deliver(form_email("Withheld", "none"))
        start(form_email("Signed", "pass"))
        real = start(form_email("Local", "submitted"))
        node.call(f"/v1/sessions/{real}/block", {}, method="PUT")
        deliver(form_email("Withheld too", "pass"))
        node.call(f"/v1/sessions/{real}/block", method="DELETE")
        start(form_email("Unblocked", "none"))
        self.assertEqual([it for it in node.records() if "Withheld" in str(node.texts(it["session"]))], [])

    def test_the_owner_answers_although_a_form_in_her_name_is_blocked(self):
        session = start(compose("wordpress@shop.test", "Pills", Reply_To="named@customer.test"))
        node.act(session, "messages", ann, text="Did you write this?")
        question = customers.wait("named")
        node.call(f"/v1/sessions/{session}/block", {}, method="PUT")
        deliver(compose("named", "Unproven", dmarc="none", parent=question))
        own = start(compose("named", "That was not me.", parent=question))
        self.assertEqual(node.texts(own), ["That was not me."])
        self.assertEqual(node.addresses_by_session()[own], "named@customer.test")
        node.call(f"/v1/sessions/{own}/block", {}, method="PUT")
        deliver(compose("named", "Unproven or not", parent=question))
        self.assertEqual([it for it in node.records() if "Unproven" in str(node.texts(it["session"]))], [])

    def test_an_unverified_answer_to_an_email_with_cc_joins_its_thread(self):
        body = {
            "channel": "help",
            "to": "asked@customer.test",
            "text": "Which size?",
            "cc": ["cc@customer.test"],
        }
        session = node.call("/v1/sessions", body, ann)["session"]
        deliver(compose("asked", "The large one, please.", dmarc="none", parent=customers.wait("asked")))
        notes = [it["text"] for it in node.events(session, type="note")]
        self.assertEqual(notes, ["Email from asked@customer.test (not verified)\n\nThe large one, please."])
        self.assertLess(wait_of(session), 120)

    def test_staff_cannot_complete_over_another_persons_unseen_email(self):
        order = compose("buyer", "Please ship it.", Cc="boss@customer.test")
        session = start(order)
        seen = node.wait(session, type="inbox_changed")[-1]["seq"]
        deliver(compose("boss", "Stop, cancel that order.", parent=order))
        node.wait(session, type="note")
        with self.assertRaises(urllib.error.HTTPError) as raised:
            node.act(session, "conclude", ann, after=seen)
        self.assertIn("unread_messages", raised.exception.__notes__[0])
        node.act(session, "conclude", ann, after=node.events(session)[-1]["seq"])


class Rules(unittest.TestCase):
    def test_words_ignore_a_signature_but_not_a_postscript(self):
        for number, (ending, expected) in enumerate(
            [
                ("-- \nCora\nAsk about our refund policy", []),
                ("--\nCora Miller\nRefund department", []),
                ("-- \nCora\nPS: or a refund", ["refund"]),
                ("--\nOr send a refund", ["refund"]),
            ]
        ):
            self.assertEqual(tags(compose(f"signed{number}", f"Where is it?\n\n{ending}")), expected, ending)

    def test_from_matches_a_sender_who_names_another_for_the_reply(self):
        self.assertEqual(tags(compose("mail@market.test", "Hi", Reply_To="buyer@customer.test")), ["market"])

    def test_an_alias_matches_in_any_case(self):
        message = compose("alias", "My invoice")
        message.replace_header("To", "Billing@Shop.test")
        self.assertEqual(tags(message), ["billing"])


class Sent(unittest.TestCase):
    def test_text_that_a_mask_would_change_is_rejected_unless_it_is_internal(self):
        session = start(compose("payer", "Where do I pay?"))
        new = {"channel": "help", "to": "payer@customer.test", "subject": f"Account {IBAN}", "text": "Hello"}
        for request in [
            lambda: node.act(session, "messages", ann, text=f"Pay to {IBAN}"),
            lambda: node.act(session, "messages", KEY, text=f"Pay to {IBAN}"),
            lambda: node.send_email(f"/v1/sessions/{session}/messages", "k", form({"text": IBAN}, {}), ann),
            lambda: node.act(session, "messages", ann, text=IBAN.replace("3704", "**3704**")),
            lambda: node.call("/v1/sessions", new, ann),
        ]:
            with self.assertRaises(urllib.error.HTTPError) as error:
                request()
            self.assertEqual(error.exception.code, 422)
            response = error.exception.read().decode()
            self.assertIn("masking exception", response)
        self.assertEqual(node.act(session, "messages", ann, text=IBAN, audience="staff")["masked"], 1)

    def test_each_paragraph_has_the_direction_of_its_words(self):
        session = start(compose("noa", "Where is it?"))
        node.act(
            session, "messages", ann, text="Christopher שלום,\n\nההזמנה נשלחה.\n\nשלום is how we greet you."
        )
        directions = re.findall(r'dir="(\w+)"[^>]*>(Christopher|שלום)', html_of(customers.wait("noa")))
        self.assertEqual(directions, [("rtl", "Christopher"), ("ltr", "שלום")])

    def test_only_a_wide_picture_gets_the_width_of_the_email(self):
        session = start(compose("wide", "Which button?"))
        jpeg = b"\xff\xd8\xff\xe0\0\6JFIF\xff\xc0\0\x11\x08\0\x10" + (2_000).to_bytes(2) + bytes(20)
        files = {"a.png": PNG + (1_920).to_bytes(4), "b.png": PNG + (200).to_bytes(4), "c.jpg": jpeg}
        fields = {"text": "![a](file:1) ![b](file:2) ![c](file:3)"}
        node.send_email(f"/v1/sessions/{session}/messages", "wide", form(fields, files), ann)
        widths = re.findall(r'file-(\d)@holdfast" width="(\d+)"', html_of(customers.wait("wide")))
        self.assertEqual(widths, [("1", "600"), ("3", "600")])

    def test_without_a_mail_table_web_chat_uses_the_units_mailbox(self):
        body = {"service": "team", "text": "Do you ship?", "contact": {"email": "web@customer.test"}}
        session = node.call("/v1/sessions", body, None, "public")["session"]
        node.wait(session, type="inbox_changed")
        node.act(session, "messages", ann, text="We do.")
        reply = until("the email", lambda: customers.emails("web"), 20)[0]
        self.assertEqual((reply["From"], text_of(reply).count("We do.")), ("Shop <help@shop.test>", 1))
        deliver(compose("web", "To Malta too?", parent=reply))
        self.assertEqual(node.texts(session), ["To Malta too?"])


class Restore(unittest.TestCase):
    def test_email_after_the_backup_is_read_again_without_what_was_erased_or_redacted(self):
        def receive(sender, text):
            deliver(compose(sender, text), mailbox="restored")
            return own.session(sender)

        def redact(session, text):
            (message,) = [it for it in own.events(session, type="message") if text in it["text"]]
            own.act(session, f"messages/{message['seq']}/redact", ranges=[{"start": 4, "end": len(text)}])

        def store(*arguments):
            command = [BINARY, "store", *arguments]
            subprocess.run(command, cwd=own.directory, env=own.env, check=True, capture_output=True)

        # Downloads stay pending while the scanner is unavailable.
        scanner = {"HOLDFAST_FILES__SCANNER": str(servers.root / "absent.sock")}
        with Node(servers, TABLES + channel(servers, "restored", service="team"), scanner) as own:
            data, backup = own.directory / "data", own.directory / "backup"
            receive("before", "In the backup")
            source = receive("merged", "Lid")
            own.act(source, "messages", text="Which lid?")
            question = customers.wait("merged")
            servers.place("restored", attach(compose("pending", "My license"), b"L<D<<NUMBAT"))
            pending = own.session("pending")
            own.wait(pending, type="attachment_pending")
            own.stop()
            shutil.copytree(data, backup)
            del own.env["HOLDFAST_FILES__SCANNER"]
            own.start()
            (file,) = own.wait(pending, kind="file")
            until("the move", lambda: not servers.count("restored"))
            own.call(f"/v1/sessions/{pending}/files/{file['seq']}", method="DELETE")
            receive("after", "Not in the backup")
            secret = receive("secret", "Password quokka42")
            seq = own.events(secret, email=True)[0]["seq"]
            own.act(secret, f"messages/{seq}/redact", ranges=[{"start": 9, "end": 17}])
            deliver(attach(compose("scan", "My passport"), b"P<D<<QUOKKA"), mailbox="restored")
            scan = own.session("scan")
            (file,) = own.wait(scan, kind="file")
            own.call(f"/v1/sessions/{scan}/files/{file['seq']}", method="DELETE")
            body = {"service": "team", "text": "Hello", "contact": {"email": "chat@customer.test"}}
            chat = own.call("/v1/sessions", body, None, "public")["session"]
            own.wait(chat, type="inbox_changed")
            own.act(chat, "messages", text="Your PIN?")
            resume = until("the email", lambda: customers.emails("chat"), 20)[0]
            deliver(compose("chat", "PIN wombat17", parent=resume), mailbox="restored")
            redact(chat, "PIN wombat17")
            deliver(compose("merged", "Pot", subject="Another matter"), mailbox="restored")
            threads = own.addresses_by_session
            (kept,) = until(
                "the second thread",
                lambda: {it for it, to in threads().items() if to == "merged@customer.test"} - {source},
            )
            after = own.call(f"/v1/sessions/{source}")["seq"]
            own.act(source, "merge", into=kept, after=after)
            deliver(compose("merged", "Key numbat23", parent=question), mailbox="restored")
            redact(kept, "Key numbat23")
            target = {"session": receive("erased", "Forget me"), "reference": "R", "confirmed_count": 1}
            erasure = f"/v1/admin/erasures/{own.call('/v1/admin/erasures', target)['id']}"
            until("the erasure", lambda: own.call(erasure)["status"] == "complete")
            own.stop()
            shutil.rmtree(data)
            backup.rename(data)
            store("restore", "--data", "data")
            own.start()
            until("the release", lambda: own.call("/v1/admin/store/release", {}, listener="ops"))
            until("the emails", lambda: len(list(own.records())) >= 8 and not servers.count("restored"), 20)
            self.assertEqual(own.texts(source), ["Lid", "Key ********"])
            others = {it["session"] for it in own.records()} - {scan, source, kept, pending}
            texts = sorted(text for session in others for text in own.texts(session))
            self.assertEqual(
                texts, ["In the backup", "Not in the backup", "PIN ********", "Password ********"]
            )
            (message,) = own.events(scan, type="message", email=True)
            self.assertIn("[File with erased or redacted content removed]", message["text"])
            self.assertEqual(own.events(scan, kind="file"), [])
            own.wait(pending, type="attachment_failed")
            self.assertEqual(own.events(pending, kind="file"), [])

    def test_email_that_follows_an_erasure_is_kept_without_the_erased_content_by_every_restore(self):
        def wait_for_certificate(request):
            path = f"/v1/admin/erasures/{request['id']}"
            until("the erasure", lambda: own.call(path)["status"] == "complete")

        def restore(*options):
            """Returns the texts of the emails that are read again, with their quotes."""
            own.stop()
            shutil.rmtree(data)
            shutil.copytree(backup, data)
            command = [BINARY, "store", "restore", "--data", "data", *options]
            subprocess.run(command, cwd=own.directory, env=own.env, check=True, capture_output=True)
            own.start()
            for record in export["records"] if options else []:
                own.call("/v1/admin/erasure-replay", record, listener="ops")
                wait_for_certificate(record["erasure"]["request"])
            until("the release", lambda: own.call("/v1/admin/store/release", {}, listener="ops"))
            until("the emails", lambda: len(sessions()) == 2 and not servers.count("outage"), 20)
            return sorted(own.wait(it, type="message", email=True)[0]["text"].strip() for it in sessions())

        def sessions():
            return {it["session"] for it in own.records()} - set(erased)

        with Node(servers, TABLES + channel(servers, "outage", service="team")) as own:
            data, backup = own.directory / "data", own.directory / "backup"
            deliver(compose("returning", "Forget me"), mailbox="outage")
            erased = [own.session("returning")]
            own.stop()
            shutil.copytree(data, backup)
            own.start()
            lost = attach(compose("lost", "I have quokkitis"), b"D<D<<QUOKKA")
            deliver(lost, mailbox="outage")
            erased.append(own.session("lost"))
            targets = [{"session": it, "reference": "R", "confirmed_count": 1} for it in erased]
            for request in [own.call("/v1/admin/erasures", it) for it in targets]:
                wait_for_certificate(request)
            # IMAP has arrival times in whole seconds.
            arrived = int(time.time()) + 1
            own.stop()
            until("the next second", lambda: time.time() > arrived)
            servers.place("outage", compose("returning", "A new question"), arrived)
            answer = compose("lost", "An answer\nI have quokkitis", parent=lost)
            servers.place("outage", attach(answer, b"D<D<<QUOKKA"), arrived)
            for _ in range(2):
                question, answer = restore()
                self.assertEqual(question, "A new question")
                self.assertNotIn("quokkitis", answer)
                self.assertIn("[File with erased or redacted content removed]", answer)
            export = own.call("/v1/admin/erasure-export", listener="ops")
            self.assertEqual(restore("--without-log")[0], "A new question")
