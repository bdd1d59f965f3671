"""A node with email channels, its API, and the customers' emails."""

import email
import email.policy
import email.utils
import json
import os
import re
import signal
import sys
import tempfile
import uuid
from email.message import EmailMessage
from pathlib import Path

import launcher
from launcher import KEY, KEY_SHA256
from servers import PASSWORD

BINARY = os.environ["HOLDFAST_BIN"]
DEMO = (Path(__file__).resolve().parents[3] / "config/demo.toml").read_text()
DEMO = DEMO.replace("capacity = 5", "capacity = 20").replace(
    "[queue.support]", "[queue.support]\npull = true"
)
CENTER = f"""
{DEMO}
[key.tests]
key_sha256 = "{KEY_SHA256}"
roles = ["supervisor", "admin"]
units = ["demo", "bank"]
[unit.bank]
title = "Bank"
[service.mail]
unit = "demo"
queue = "support"
async = true
flow = "mail"
[[flow.mail]]
step = "wait"
queue = "support"
announce = "You are in the queue."
"""
PNG = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"

# The servers are in process groups of their own, and must be stopped in any case.
signal.signal(signal.SIGTERM, signal.default_int_handler)


def until(what, attempt, seconds=60):
    return launcher.until(what, attempt, seconds, interval=0.1)


def channel(servers, name, **keys):
    """The table of a channel. A key with the value None is left out."""
    defaults = {
        "kind": "email",
        "service": "mail",
        "from": f"Shop <{name}@shop.test>",
        "imap": f"imaps://127.0.0.1:{servers.ports['imaps']}",
        "smtp": f"smtp://127.0.0.1:{servers.ports['submission']}",
        "password": PASSWORD,
        "since": "2020-01-01T12:00:00Z",
        "authentication_server": "mx.shop.test",
        "poll_every": "200ms",
        "send_delay": "0s",
    }
    lines = [
        f"{key} = {json.dumps(value)}\n" for key, value in (defaults | keys).items() if value is not None
    ]
    return f"[channel.{name}]\n{''.join(lines)}"


def compose(sender, text, subject="Order", dmarc="pass", parent=None, **headers):
    """An email as it is after the receiving server's DMARC check. A sender without a domain is a customer."""
    address = sender if "@" in sender else f"{sender}@customer.test"
    message = EmailMessage(email.policy.SMTP)
    message["Authentication-Results"] = f"mx.shop.test; dmarc={dmarc} header.from={address.split('@')[1]}"
    message["From"], message["To"] = address, "help@shop.test"
    message["Date"], message["Message-ID"] = email.utils.formatdate(), f"<{uuid.uuid4().hex}@customer.test>"
    message["Subject"] = f"Re: {subject}" if parent else subject
    if parent:
        message["In-Reply-To"] = parent["Message-ID"]
        message["References"] = f"{parent.get('References', '')} {parent['Message-ID']}".strip()
    for name, value in headers.items():
        message[name.replace("_", "-")] = value
    message.set_content(text)
    return message


def quoted(parent):
    """The parent as Outlook quotes it."""
    return f"\n\nFrom: {parent['From']}\nSent: Monday\nSubject: {parent['Subject']}\n\n{text_of(parent)}"


def attach(message, content, name="notes.txt"):
    message.add_attachment(content, "text", "plain", filename=name)
    return message


def parse(path):
    """Reads an email that Holdfast sent, which must have no defects."""
    message = email.message_from_bytes(path.read_bytes(), policy=email.policy.strict)
    defects = [it for part in message.walk() for value in part.values() for it in value.defects]
    assert not defects, defects
    return message


def text_of(message):
    return message.get_body(("plain",)).get_content().replace("\r\n", "\n").strip()


def answer_of(message):
    """Its text above the reference and the quoted history."""
    return re.split(r"\n\n(?:#\d\w{3}-\w{4}|.*\d UTC:\n>)", text_of(message))[0]


def parent_of(message):
    parent = message["In-Reply-To"].strip()
    assert message["References"].split()[-1] == parent
    return parent


def new_text(event):
    span = event.get("new_text", {"start": 0, "end": None})
    return event["text"][span["start"] : span["end"]]


def having(events, **fields):
    return [event for event in events if fields.items() <= event.items()]


def form(fields, files):
    """The pieces of a whole email's request. `files` maps names to contents."""
    part = "--form\r\nContent-Disposition: form-data; name="
    pieces = [f"{part}email\r\n\r\n{json.dumps(fields)}\r\n".encode()]
    for name, content in files.items():
        pieces += [f'{part}file; filename="{name}"\r\n\r\n'.encode(), content, b"\r\n"]
    return [*pieces, b"--form--\r\n"]


def files_of(message):
    return {it.get_filename(): it.get_payload(decode=True) for it in message.walk() if it.get_filename()}


class Node(launcher.Node):
    def __init__(self, servers, tables, settings=None, wrapper=()):
        self.threads = {}
        settings = {"SSL_CERT_FILE": str(servers.root / "ca.pem")} | (settings or {})
        super().__init__(
            [*wrapper, BINARY], tempfile.mkdtemp(dir=servers.root), settings, center=CENTER + tables
        )

    def __exit__(self, failure, *_):
        if failure:
            print((self.directory / "log").read_text()[-3000:], file=sys.stderr)
        super().__exit__()

    def send_email(self, path, key, pieces, token=KEY):
        headers = {"Content-Type": "multipart/form-data; boundary=form", "Idempotency-Key": key}
        return self.call(path, pieces, token, headers=headers)

    def act(self, session, name, token=KEY, **body):
        return self.call(f"/v1/sessions/{session}/{name}", {"id": uuid.uuid4().hex} | body, token)

    def events(self, session, **fields):
        return having(self.call(f"/v1/sessions/{session}/transcript")["events"], **fields)

    def wait(self, session, count=1, **fields):
        """The events with these fields, once there are enough."""
        return until(
            f"{count} of {fields}", lambda: len(found := self.events(session, **fields)) >= count and found
        )

    def download(self, session, notice):
        return self.call(self.call(f"/v1/sessions/{session}/files/{notice['seq']}")["url"])

    def texts(self, session):
        return [new_text(event) for event in self.events(session, type="message", email=True)]

    def records(self):
        page = self.call("/v1/records?limit=500")
        yield from page["records"]
        while page.get("cursor"):
            page = self.call(f"/v1/records?limit=500&cursor={page['cursor']}")
            yield from page["records"]

    def addresses_by_session(self):
        for session in [it["session"] for it in self.records() if it.get("channel")]:
            if session not in self.threads:
                self.threads[session] = self.call(f"/v1/sessions/{session}/channel")["address"]
        return self.threads

    def session(self, sender):
        """The first conversation of a sender, once it exists."""
        names = (sender, f"{sender}@customer.test")
        return until(sender, lambda: [it for it, to in self.addresses_by_session().items() if to in names])[0]


class Customers:
    """What the customers have received."""

    def __init__(self, servers):
        self.servers, self.parsed = servers, {}

    def emails(self, name):
        for path in sorted(set(self.servers.files("customers")) - set(self.parsed), key=os.path.getmtime):
            self.parsed[path] = parse(path)
        return [it for it in self.parsed.values() if it["Delivered-To"] == f"{name}@customer.test"]

    def wait(self, name, number=1):
        return until(f"email {number} to {name}", lambda: self.emails(name)[number - 1 :])[0]
