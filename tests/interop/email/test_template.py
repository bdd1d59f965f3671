"""What customers receive: the template, its rating links, and replies that quote it."""

import base64
import json
import re
import unittest
import uuid
from html import escape
from pathlib import Path

from harness import Customers, Node, channel, compose, new_text, quoted, text_of, until
from servers import MailServers

LOGO = base64.b64encode((Path(__file__).parent / "logo.png").read_bytes()).decode()
TABLES = f"""
[messaging]
public_url = "https://chat.shop.test"
[mail]
smtp = "smtp://127.0.0.1:PORT"
from = "Northwind Wool <help@shop.test>"
[service.team]
title = "Northwind Wool"
unit = "demo"
queue = "support"
async = true
inbox = true
leave_message = true
ask_rating = true
appearance = {{ accent = "#a33b20", logo = "data:image/png;base64,{LOGO}" }}
timers = {{ absent_after = "1s", leave_after = "2s" }}
[service.polite]
unit = "demo"
queue = "support"
async = true
inbox = true
ask_rating = true
greeting = "Thank you for your email. We usually reply within **one working day**."
"""
SIGNATURE = "**{{ agent }}**\nCustomer care, [Northwind Wool](https://shop.test)"


class Shop:
    """A node, its mail servers, and the agent Ann."""

    def __init__(self, enter):
        self.servers = enter(MailServers(["help", "polite"]))
        tables = TABLES.replace("PORT", str(self.servers.ports["smtp"]))
        for name, service in (("help", "team"), ("polite", "polite")):
            keys = {"from": f"Northwind Wool <{name}@shop.test>", "signature": SIGNATURE, "rate": 100}
            tables += channel(self.servers, name, service=service, **keys)
        self.node, self.customers = enter(Node(self.servers, tables)), Customers(self.servers)
        self.ann = self.node.sign_in("ann")

    def find(self, text):
        """The conversation and the message that start with this text."""

        def search():
            for session in [it["session"] for it in self.node.records()]:
                for event in self.node.events(session, type="message", email=True):
                    if event["text"].startswith(text):
                        return session, event

        return until(text, search)

    def receive(self, message, mailbox="help"):
        self.servers.place(mailbox, message)
        return self.find(text_of(message).splitlines()[0])[0]

    def received(self, name, text):
        return until(text, lambda: [it for it in self.customers.emails(name) if text in text_of(it)])[-1]

    def send(self, session, picture=None, **email):
        """Sends a whole email."""
        parts = [b'name="email"\r\n\r\n' + json.dumps(email).encode()]
        parts += [b'name="file"; filename="label.png"\r\n\r\n' + picture] if picture else []
        body = b"".join(b"--part\r\nContent-Disposition: form-data; %b\r\n" % it for it in parts)
        headers = {"Content-Type": "multipart/form-data; boundary=part", "Idempotency-Key": uuid.uuid4().hex}
        self.node.call(f"/v1/sessions/{session}/messages", body + b"--part--\r\n", self.ann, headers=headers)

    def leave_message(self, name, text, language="en"):
        contact = {"email": f"{name}@customer.test", "language": language}
        body = {"service": "team", "nick": "Cora Lind", "text": text, "contact": contact}
        session = self.node.call("/v1/sessions", body, None, "public")["session"]
        self.node.wait(session, type="away")
        self.node.act(session, "pull", self.ann)
        return session


def html_of(message):
    return message.get_body(("html",)).get_content()


def setUpModule():
    global shop, node
    shop = Shop(unittest.enterModuleContext)
    node = shop.node


def answer_in_outlook(name, sent, text, mailbox="help"):
    """Replies above an unmarked quote, once as text and once as HTML. Returns what is not folded of each."""
    as_text = compose(name, f"{text} (text){quoted(sent)}", parent=sent)
    as_html = compose(name, "", parent=sent)
    head = f"<p>From: {escape(sent['From'])}<br>Sent: Monday<br>Subject: {sent['Subject']}</p>"
    as_html.set_content(f"<p>{text} (HTML)</p>{head}{html_of(sent)}", "html")
    for reply in (as_text, as_html):
        shop.servers.place(mailbox, reply)
    events = [shop.find(f"{text} ({kind})")[1] for kind in ("text", "HTML")]
    assert not any(re.search(r"=[\w-]{60}", it["text"]) for it in events), events
    return [new_text(it).replace(" (text)", "").replace(" (HTML)", "") for it in events]


class Template(unittest.TestCase):
    def test_send_and_complete_is_one_branded_email_whose_quote_folds(self):
        session = shop.receive(compose("one", "Where is <my> *blanket*?\n1. The red one"))
        node.act(session, "notes", shop.ann, text="A difficult customer")
        shop.send(session, text="It **arrives** today.", complete={})
        sent = shop.received("one", "It arrives today.")
        node.wait(session, type="flow", step="survey.stars")
        html = html_of(sent)
        for expected in ("<strong>Ann</strong>", "#a33b20", "cid:logo@", "Where is &lt;my&gt; *blanket*?"):
            self.assertIn(expected, html)
        reference = node.events(session, type="created")[0]["data"]["system.reference"]
        self.assertTrue(f"#{reference}<" in html and f"\n\n#{reference}\n\n" in text_of(sent))
        self.assertEqual(re.findall(r'&amp;score=(\d)"', html), list("12345"))
        self.assertNotRegex(re.sub("<[^>]*>", "", html), r"https:|\*\*|difficult")
        self.assertEqual([it["Content-ID"] for it in sent.walk() if it["Content-ID"]], ["<logo@holdfast>"])
        self.assertEqual(answer_in_outlook("one", sent, "Is it the red one?"), ["Is it the red one?"] * 2)
        self.assertEqual(len(shop.customers.emails("one")), 1)

    def test_a_rating_is_sent_alone_if_the_reply_has_a_cc_and_can_be_typed(self):
        session = shop.receive(compose("two", "Where is my scarf?"))
        shop.send(session, text="Tomorrow.", cc=["carrier@customer.test"], quote=False, complete={})
        self.assertNotRegex(text_of(shop.received("carrier", "Tomorrow.")), "&rate=|scarf")
        question = shop.received("two", "&rate=")
        self.assertEqual((question["Cc"], question["Auto-Submitted"]), (None, "auto-replied"))
        self.assertNotIn("scarf", text_of(question))
        shop.servers.place("help", compose("two", f"4{quoted(question)}", parent=question))
        node.wait(session, type="data", set={"customer.stars": "4"})

    def test_an_acknowledgement_quotes_nothing(self):
        shop.receive(compose("three", "Buy cheap pills"), "polite")
        sent = shop.received("three", "Thank you for your email.")
        self.assertIn("<strong>one working day</strong>", html_of(sent))
        self.assertNotIn("pills", html_of(sent) + text_of(sent))
        self.assertNotIn("*", text_of(sent))
        self.assertEqual(answer_in_outlook("three", sent, "Any news?", "polite"), ["Any news?"] * 2)

    def test_the_answer_to_a_left_message_has_its_question_and_folds(self):
        session = shop.leave_message("four", "Où est mon colis ?", "fr")
        node.act(session, "messages", shop.ann, text="Il arrive demain.")
        sent = shop.received("four", "Il arrive demain.")
        self.assertEqual(sent["Subject"], "Votre message à Northwind Wool")
        self.assertIn("> Où est mon colis ?", text_of(sent))
        self.assertIn(">Poursuivre la conversation</a>", html_of(sent))
        self.assertEqual(answer_in_outlook("four", sent, "À quelle heure ?"), ["À quelle heure ?"] * 2)
