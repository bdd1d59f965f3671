"""Received email discloses no credential, and never joins a stranger's conversation."""

import base64
import html
import json
import re
import unittest
import uuid
from urllib.parse import parse_qsl, quote

from harness import DEMO, Customers, Node, answer_of, attach, channel, compose, having, text_of, until
from servers import MailServers

TABLES = """
[messaging]
public_url = "https://chat.shop.test"
[accounts]
staff_url = "https://desk.shop.test"
[mail]
smtp = "smtp://127.0.0.1:PORT"
from = "Shop <help@shop.test>"
[service.mail.files]
largest = "20MiB"
types = ["*/*"]
[service.web]
unit = "demo"
queue = "support"
async = true
flow = "copy"
resume_email = true
timers.absent_after = "1s"
[[flow.copy]]
step = "wait"
queue = "support"
[[flow.copy]]
step = "closed"
mail = "copy@customer.test"
subject = "Your chat"
[service.left]
unit = "demo"
queue = "support"
leave_message = true
timers.absent_after = "1s"
[service.greet]
unit = "demo"
queue = "support"
async = true
flow = "greet"
[[flow.greet]]
step = "hello"
say = "Hello."
[[flow.greet]]
step = "wait"
queue = "support"
"""
AGENT = """
[agent.{name}]
nick = "{name}"
email = "{name}@customer.test"
units = ["demo"]
roles = ["admin"]
temporary_password = {temporary}
{password}
"""
STAFF = "staff@customer.test"


def setUpModule():
    global servers, node, customers
    servers = unittest.enterModuleContext(MailServers(["help", "greet", "public"]))
    password = re.search("password_hash.*", DEMO)[0]
    tables = [
        TABLES.replace("PORT", str(servers.ports["smtp"])),
        AGENT.format(name="invited", temporary="true", password=password),
        AGENT.format(name="staff", temporary="false", password=password),
        channel(servers, "help"),
        channel(servers, "greet", service="greet", forms=["form@shop.test"], colleague_forwards=True),
        channel(
            servers,
            "public",
            colleague_forwards=True,
            username="public@shop.test",
            **{"from": "shop@gmx.test"},
        ),
    ]
    node, customers = unittest.enterModuleContext(Node(servers, "".join(tables))), Customers(servers)


def deliver(*messages, mailbox="greet", folder="Processed"):
    """Puts emails into the inbox, and waits until the node has moved them."""
    copies = {f"X-Copy: {uuid.uuid4().hex}".encode(): bytes(it) for it in messages}
    for mark, raw in copies.items():
        servers.place(mailbox, mark + b"\r\n" + raw)
    until("the move", lambda: all(servers.has(mailbox, folder, mark) for mark in copies))


def every_kind_of_email():
    """By recipient: an invitation, a reset, a resume email, a left message's reply, a transcript and a reply."""
    node.call("/v1/admin/agents/invited/link", {})
    node.call("/v1/sign-in/forgot-password", {"agent": "staff"}, None)
    for service in ("left", "web"):
        body = {"service": service, "text": "Question", "contact": {"email": f"{service}@customer.test"}}
        chat = node.call("/v1/sessions", body, None, "public")
        node.wait(chat["session"], type="away")
        node.act(chat["session"], "messages", text=f"https://shop.test/#token={chat['token']}")
        customers.wait(service)
    node.act(chat["session"], "close")
    deliver(compose("file", "Question"), mailbox="help")
    # It is too large for an attachment, and is sent as a link.
    node.call(f"/v1/sessions/{node.session('file')}/files?name=a.pdf&id=f", b"%PDF-1.4\n" + bytes(15 << 20))
    return {name: customers.wait(name) for name in ("invited", "staff", "web", "left", "copy", "file")}


def quotations(sender, sent, parent):
    """Replies that quote an email in every way."""
    text = text_of(sent)

    def reply(content="See the attachment", **keys):
        return compose(sender, content, parent=parent, **keys)

    def with_links(rewrite):
        return re.sub(r"https://\S+", lambda link: rewrite(link[0]), text)

    markup = with_links(lambda link: f'<a href="{html.escape(link)}">Open</a>')
    as_html, as_email, as_binary = reply(), reply(), reply()
    as_html.set_content(f"<blockquote>{markup}</blockquote>", "html")
    as_email.add_attachment(sent)
    as_binary.add_attachment(text.encode("utf-16"), "application", "octet-stream", filename="a.msg")
    return [
        reply(text, subject=" ".join(text.split())),
        reply("".join(f"> {line}\n" for line in re.findall(".{1,37}", text))),
        reply(with_links(lambda link: "https://scan.test/?u=" + quote(quote(link, ""), ""))),
        reply(with_links(lambda link: "https://scan.test/?u=" + base64.b64encode(link.encode()).decode())),
        attach(reply(), bytes(sent)),
        as_html,
        as_email,
        as_binary,
    ]


def conversations_with(name, emails):
    """Where this number of emails from `NAME2` have arrived: by subject, or in the thread that they answer."""
    addresses = {f"{name}2@customer.test"} | ({"file@customer.test"} if name == "file" else set())

    def attempt():
        found = [it for it, to in node.addresses_by_session().items() if to in addresses]
        stored = [text for it in found for text in node.texts(it) if text != "Question"]
        return len(stored) + sum(len(node.events(it, type="note")) for it in found) == emails and found

    return until(name, attempt, 20)


def readable(session):
    """What staff can get of a conversation, without wrapping and Base64. It must have no files."""
    routes = [f"/v1/sessions/{session}{route}" for route in ("", "/transcript", "/channel")]
    text = json.dumps([node.call(route) for route in routes] + having(node.records(), session=session))
    encoded = re.findall(r"u=((?:[A-Za-z0-9+/]{4})+)", text)
    return re.sub(r"=?\\n|[> ]", "", text) + "".join(str(base64.b64decode(it)) for it in encoded)


class Credentials(unittest.TestCase):
    def test_no_reply_to_any_kind_of_email_discloses_a_credential(self):
        emails = every_kind_of_email()
        for name, sent in emails.items():
            with self.subTest(name):
                secrets = re.findall(r"(?:key=|resume=|unsubscribe=|token=|files/)([\w-]+)", text_of(sent))
                self.assertTrue(secrets)
                secrets += re.findall(r"hf\.[\w-]+", sent["Message-ID"])
                replies = quotations(f"{name}2", sent, sent) + quotations(f"{name}2", sent, None)
                deliver(*replies, mailbox="help")
                sessions = conversations_with(name, len(replies))
                stored = "".join(map(readable, sessions))
                self.assertEqual([it for it in secrets if it[16:32] in stored], [])
                files = [file["name"] for it in sessions for file in node.events(it, kind="file")]
                self.assertEqual(files, ["a.pdf"] if name == "file" else [])

        opaque = compose("invited", "On Monday\n> https://scan.test/s/opaque", parent=emails["invited"])
        opaque.add_attachment(b"GIF89a", "image", "gif", filename="screenshot.gif")
        deliver(opaque, mailbox="help")
        self.assertRegex(node.texts(node.session("invited"))[0], r"(?s)On Monday\n> \[removed].*Not stored")
        link = dict(parse_qsl(re.search(r"#(\S+)", text_of(emails["invited"]))[1]))
        node.call("/v1/sign-in/link", link | {"expires": int(link["expires"])}, None)


def forwarded(address, forwarder=STAFF):
    text = f"A nuisance\n\n----- Forwarded message -----\nFrom: Cora <{address}>\nSubject: Order\n\nQuestion"
    return compose(forwarder, text, "Fwd: Order - a nuisance")


def forwarded_as_file(address):
    message = compose(STAFF, "A nuisance", "For you")
    message.add_attachment(compose(address, "Question"))
    return message


def posted(sender, group, **headers):
    marks = {"Precedence": "list", "List_Id": f"<{group.replace('@', '.')}>"}
    return compose(sender, "Question", Mailing_list=f"list {group}; contact a@b.test", **marks, **headers)


RELAYS = {
    "form": lambda it: compose("noreply@forms.test", "Question", Reply_To=it),
    "listed": lambda it: compose("form@shop.test", "Question", dmarc="none", Reply_To=it),
    "field": lambda it: compose("form@shop.test", f"Name: Cora\nE-Mail: {it}\n\nQuestion"),
    "plain": lambda it: compose("form@shop.test", f"Your email address\n{it}\n\nQuestion"),
    "site": lambda it: compose("wordpress@shop.test", f"Name: Cora\nEmail: {it}\nMessage: Question"),
    "host": lambda it: compose("www-data@host.test", f"Email: {it}\nMessage: Question"),
    "shape": lambda it: compose(
        "noreply@www.shop.test", f"Neu\n\nName: Cora\nE-Mail: {it}\nNachricht:\nQuestion"
    ),
    "own": lambda it: compose("greet@shop.test", "Question", Reply_To=f"help@shop.test, {it}"),
    "group": lambda it: posted("greet@shop.test", "greet@shop.test", X_Original_From=f"Cora <{it}>"),
    "list": lambda it: posted("all@x.test", "all@x.test", X_Original_Sender=it, Reply_To="all@x.test"),
    "both": lambda it: posted("all@x.test", "all@x.test", X_Original_From="a@forms.test", Reply_To=it),
    "forward": forwarded,
    "named": lambda it: forwarded(it, "Ben@shop.test"),
    "attached": forwarded_as_file,
}


class Origins(unittest.TestCase):
    def test_each_relayed_customer_has_an_unverified_conversation_and_gets_the_reply(self):
        emails = {f"{kind}-{n}": it(f"{kind}-{n}@customer.test") for kind, it in RELAYS.items() for n in "ab"}
        deliver(*emails.values())
        for name in emails:
            (text,) = node.texts(node.session(f"unverified:{name}"))
            self.assertTrue(text.endswith("Question") and "nuisance" not in text, text)
            self.assertEqual(customers.wait(name)["Subject"], "Re: Order")

    def test_only_staff_can_forward_and_their_comment_is_one_note(self):
        deliver(*[forwarded("noted@customer.test")] * 2, forwarded("noted@customer.test", "stranger"))
        notes = [it["text"] for it in node.events(node.session("unverified:noted"), type="note")]
        self.assertEqual(notes, [f"Forwarded by {STAFF}\nSubject: Fwd: Order - a nuisance\n\nA nuisance"])
        self.assertIn("nuisance", node.texts(node.session("stranger"))[0])

    def test_only_an_agent_answers_the_forward_of_a_colleague(self):
        walt = "walt@shop.test"
        direct, quoted, attached = (forwarded(f"jon{n}@customer.test", walt) for n in range(3))
        block = f"From: {walt}\nSent: Monday\nSubject: {quoted['Subject']}\n\n{text_of(quoted)}"
        as_file = compose(STAFF, "For you")
        as_file.add_attachment(attached)
        deliver(direct, compose(STAFF, block, "FW: A nuisance"), as_file)
        for name in ("jon0", "jon1", "jon2"):
            session = node.session(f"unverified:{name}")
            node.wait(session, outcome="skipped")
            self.assertNotIn("nuisance", node.texts(session)[0])
            self.assertRegex(node.events(session, type="note")[0]["text"], f"(?s){walt}.*A nuisance")
            node.act(session, "messages", text="Answer")
            reply = customers.wait(name)
            self.assertEqual((reply["Subject"], answer_of(reply)), ("Re: Order", "Answer"))

    def test_an_employee_or_a_user_of_our_public_provider_can_be_the_customer(self):
        deliver(forwarded("eve@shop.test"), forwarded("boss@shop.test", "max@shop.test"))
        deliver(forwarded("vendor@customer.test", "ben@gmx.test"), mailbox="public")
        deliver(forwarded("vendor@customer.test", "ida@shop.test"), mailbox="help")
        for address in ("unverified:eve@shop.test", "max@shop.test", "ben@gmx.test", "ida@shop.test"):
            node.session(address)

    def test_an_employee_with_an_email_line_is_no_form(self):
        texts = [
            "My printer is broken.\n\nName: Uma\nEmail: sales@shop.test\nPhone: 123",
            "Question: who repairs it?\n\nUma\nEmail: uma@customer.test",
            "Name: Uma\nEmail: uma@shop.test\nMessage: Still broken",
        ]
        deliver(*(compose("uma@shop.test", it) for it in texts), mailbox="help")
        self.assertCountEqual(node.texts(node.session("uma@shop.test")), texts)

    def test_a_colleague_who_writes_like_a_form_stays_the_customer(self):
        texts = ["Name: Bob\nEmail: bob@customer.test\nRequest: a laptop", "Name: Eva\nRequest: a desk"]
        deliver(
            *(compose("hr@shop.test", it) for it in texts), compose("pr@shop.test", texts[0], dmarc="none")
        )
        self.assertNotIn("unverified:bob@customer.test", node.addresses_by_session().values())
        self.assertCountEqual(node.texts(node.session("hr@shop.test")), texts)
        for address in ("hr@shop.test", "unverified:pr@shop.test"):
            node.wait(node.session(address), outcome="sent")

    def test_an_unlisted_form_is_recognized_by_its_sender_or_its_mailer(self):
        def form(sender, user, **headers):
            return compose(sender, f"Name: Al\nEmail: {user}@customer.test\nMessage: Help", **headers)

        deliver(
            form("contact@shop.test", "shared"),
            form("owner@shop.test", "script", X_Mailer="PHPMailer 6.9.1"),
            form("hello@shop.test", "typed", User_Agent="Mozilla Thunderbird"),
        )
        for customer in ("unverified:shared", "unverified:script", "hello@shop.test"):
            node.wait(node.session(customer), outcome="sent")
        self.assertNotIn("unverified:typed@customer.test", node.addresses_by_session().values())

    def test_the_user_in_a_notice_of_our_site_gets_no_automatic_reply(self):
        deliver(compose("wordpress@shop.test", "New user\n\nUsername: reg\nEmail: reg@customer.test"))
        node.wait(node.session("unverified:reg"), outcome="skipped")

    def test_a_comment_below_a_quoted_forward_is_a_note(self):
        text = "> From: low@customer.test\n> Subject: Order\n>\n> Question\n\nA nuisance"
        deliver(compose(STAFF, text, "Fwd: Order"))
        session = node.session("unverified:low")
        self.assertTrue(node.texts(session)[0].endswith("Question"))
        self.assertIn("A nuisance", node.events(session, type="note")[0]["text"])

    def test_a_newsletter_is_one_conversation(self):
        sender = "no-reply@news.test"
        deliver(*[compose(sender, it, List_Id="<weekly.news.test>") for it in ("One", "Two")], mailbox="help")
        self.assertCountEqual(node.texts(node.session(sender)), ["One", "Two"])

    def test_emails_that_name_nobody_share_a_block_but_no_conversation(self):
        def sessions(sender, count):
            found = [it for it, to in node.addresses_by_session().items() if to and to.endswith(sender)]
            return found if len(found) == count else None

        deliver(*(compose("website@shop.test", f"Name: {it}\nEmail: none\nMessage: Hi") for it in "AB"))
        until("a conversation for each", lambda: sessions("website@shop.test", 2))
        for sender, mailbox in (("form@shop.test", "greet"), ("no-reply@relay.test", "help")):
            deliver(*[compose(sender, "One"), compose(sender, "Two")] * 2, mailbox=mailbox)
            found = until(sender, lambda sender=sender: sessions(sender, 2))
            self.assertCountEqual(map(node.texts, found), [["One"], ["Two"]])
        node.call(f"/v1/sessions/{found[0]}/block", {"for": "1h"}, method="PUT")
        deliver(compose(sender, "Three"), mailbox="help")
        self.assertRegex(node.call("/metrics", listener="ops"), rb'channel="help",\w+="blocked"} 1')

    def test_a_token_decides_first_and_only_for_its_recipient(self):
        address, group = "vera@customer.test", "team@shop.test"
        deliver(posted(address, group, X_Original_Sender="bounces@x.test", Reply_To=group))
        reply = customers.wait("vera")
        deliver(
            compose("vera", "Token", parent=reply, Reply_To="home@customer.test"),
            posted(group, group, parent=reply, X_Original_From=address),
            compose("thief", "Named", parent=reply, Reply_To=address),
            compose("thief", "Claimed", parent=reply, X_Original_From=address),
        )
        self.assertCountEqual(node.texts(node.session("vera")), ["Question", "Token", "Question"])
        self.assertCountEqual(node.texts(node.session("unverified:vera")), ["Named", "Claimed"])

    def test_a_block_covers_the_sender_and_the_named_origin(self):
        deliver(compose("spam", "First"), compose("site", "First", Reply_To="victim@customer.test"))
        node.call(f"/v1/sessions/{node.session('spam')}/block", {"for": "1h"}, method="PUT")
        deliver(
            compose("spam", "Blocked", Reply_To="victim@customer.test"),
            compose("site", "Blocked", Reply_To="spam@customer.test"),
        )
        self.assertEqual(node.texts(node.session("unverified:victim")), ["First"])
        self.assertRegex(node.call("/metrics", listener="ops"), rb'channel="greet",\w+="blocked"} 2')

    def test_what_looks_automatic_reaches_an_agent_unless_it_answers_us(self):
        emails = {
            "script": compose("script", "Question", Return_Path="<>"),
            "postmaster": compose("postmaster", "Question"),
            "unverified:user": compose("site", "Question", X_Autoreply="yes", Reply_To="user@customer.test"),
            "unverified:ticket": compose("desk", "Question", "Re: Order", Reply_To="ticket@customer.test"),
        }
        deliver(*emails.values(), *emails.values())
        for session in map(node.session, emails):
            node.wait(session, outcome="skipped")
            node.wait(session, type="queued")
            self.assertEqual((node.texts(session), node.events(session, type="note")), (["Question"], []))

    def test_our_own_email_is_not_a_customer(self):
        deliver(
            posted("all@x.test", "all@x.test", X_Original_From="help@shop.test"),
            compose("help@shop.test", "Hello", Reply_To="greet@shop.test"),
            compose("help@shop.test", "Done\n\nFrom: quoted@customer.test", "Re: Order"),
            folder="Review",
        )
