"""The mock mail server of `cargo xtask demo`, with a page on which you read and write email as a customer.

Usage: server.py PORT PUBLIC_URL [--fill]. It prints the tables for center.toml, and then serves the page on
PORT, IMAP on PORT + 2 and SMTP on PORT + 3, until its parent ends. With 0, it chooses free ports. It listens on
loopback, and neither saves nor relays email.
"""

import base64
import email.policy
import html
import itertools
import os
import re
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingTCPServer
from urllib.parse import parse_qsl

import samples

HERE, PORT, STARTED = Path(__file__).parent, int(sys.argv[1]), int(time.time())
# The time of arrival and the content of each email, by folder and UID.
folders = {"INBOX": {}, "Junk": {}}
# What Holdfast has sent, each with its recipients.
sent = []
uids, lock = itertools.count(1), threading.RLock()


def store(content, folder="INBOX", at=None):
    with lock:
        folders[folder][next(uids)] = (at or time.time(), bytes(content))


class Imap(StreamRequestHandler):
    """Only the commands that Holdfast uses."""

    def handle(self):
        self.wfile.write(b"* OK ready\r\n")
        for line in self.rfile:
            tag, verb, *words = [
                it.strip('"') for it in re.findall(r'"[^"]*"|\S+', line.decode().replace(" UID ", " ", 1))
            ]
            if verb == "APPEND":
                self.wfile.write(b"+ continue\r\n")
                store(self.rfile.read(int(words[-1].strip("{}"))), words[0], at=1)
                self.rfile.readline()
            with lock:
                responses = b"".join(b"* %s\r\n" % it for it in self.respond(verb, words))
            self.wfile.write(responses + f"{tag} OK done\r\n".encode())

    def respond(self, verb, words):
        if verb == "CAPABILITY":
            yield b"CAPABILITY IMAP4rev1 MOVE UIDPLUS"
        elif verb == "LIST":
            yield rb'LIST (\Junk) "." "Junk"'
        elif verb == "SELECT":
            self.emails = folders.setdefault(words[0], {})
            yield b"OK [UIDVALIDITY %d] selected" % STARTED
        elif verb == "SEARCH":
            wanted = words[-1].encode() if "HEADER" in words else b""
            found = [uid for uid, (_, raw) in self.emails.items() if wanted in raw]
            if "UID" in words:
                found = [uid for uid in found if str(uid) in words[-1].split(",")]
            yield b"SEARCH" + b"".join(b" %d" % uid for uid in found)
        elif verb in ("FETCH", "MOVE", "EXPUNGE"):
            for uid in [uid for uid in map(int, words[0].split(",")) if uid in self.emails]:
                if verb == "FETCH":
                    yield self.fetched(uid, re.search(r"<(\d+)\.(\d+)>", words[-1]))
                elif verb == "MOVE":
                    folders.setdefault(words[1], {})[next(uids)] = self.emails.pop(uid)
                else:
                    del self.emails[uid]

    def fetched(self, uid, span):
        at, raw = self.emails[uid]
        date = time.strftime("%d-%b-%Y %H:%M:%S +0000", time.gmtime(at))
        items = f'{uid} FETCH (UID {uid} INTERNALDATE "{date}" RFC822.SIZE {len(raw)}'.encode()
        if span:
            part = raw[int(span[1]) :][: int(span[2])]
            items += f" BODY[]<{span[1]}> {{{len(part)}}}\r\n".encode() + part
        return items + b")"


class Smtp(StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            verb = line[:4].upper()
            if verb == b"MAIL":
                recipients = []
            elif verb == b"RCPT":
                recipients.append(re.search("<(.*)>", line.decode())[1])
            elif verb == b"DATA":
                self.wfile.write(b"354 continue\r\n")
                lines = iter(lambda: self.rfile.readline() or b".\r\n", b".\r\n")
                raw = b"".join(it.removeprefix(b".") for it in lines)
                sent.append((email.message_from_bytes(raw, policy=email.policy.default), recipients))
            self.wfile.write(
                {b"EHLO": b"250-ready\r\n250 AUTH PLAIN", b"AUTH": b"235 ok"}.get(verb, b"250 ok") + b"\r\n"
            )


def data_url(part):
    return f"data:{part.get_content_type()};base64,{base64.b64encode(part.get_payload(decode=True)).decode()}"


def form(sender, subject, parent=""):
    return f"""<form method="post"><input type="hidden" name="parent" value="{parent}">
<label>From <input name="from" type="email" value="{html.escape(sender)}" required></label>
<label>Cc <input name="cc" type="email" multiple></label>
<label>Subject <input name="subject" value="{html.escape(subject)}" required></label>
<label>Text <textarea name="text" rows="4" required></textarea></label><button>Send to the shop</button></form>"""


def card(number, message, recipients):
    body = message.get_body(("html", "plain"))
    content = body.get_content()
    if body.get_content_subtype() == "plain":
        content = f'<pre style="white-space: pre-wrap">{html.escape(content)}</pre>'
    files = ""
    for part in message.walk():
        if part["Content-ID"]:
            content = content.replace(f"cid:{part['Content-ID'].strip('<>')}", data_url(part))
        elif name := html.escape(part.get_filename("")):
            files += f'<a download="{name}" href="{html.escape(data_url(part))}">{name}</a> '
    headers = {name: message[name] for name in ("From", "To", "Cc")} | {"Delivered to": ", ".join(recipients)}
    lines = "<br>".join(f"{name}: {html.escape(value)}" for name, value in headers.items() if value)
    subject = message["Subject"] or ""
    return f"""<article><h2>{html.escape(subject)}</h2><p>{lines}</p><p>{files}</p>
<iframe title="Email" sandbox="allow-popups allow-popups-to-escape-sandbox"
  srcdoc="{html.escape("<base target=_blank>" + content)}"></iframe>
<details><summary>Reply</summary>{form(recipients[0], "Re: " + subject.removeprefix("Re: "), number)}</details></article>"""


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        text = str(len(sent))
        if self.path != "/count":
            cards = "".join(card(number, *one) for number, one in reversed(list(enumerate(sent))))
            page = (HERE / "page.html").read_text("utf-8").replace("COUNT", text)
            text = page.replace("FORM", form("you@example.com", "")).replace("CARDS", cards)
        self.respond(200, {"Content-Type": "text/html; charset=utf-8"}, text)

    def do_POST(self):
        fields = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode(), True))
        message = samples.compose(fields["from"], fields["subject"], fields["text"], cc=fields["cc"])
        if fields["parent"] and int(fields["parent"]) < len(sent):
            parent, _ = sent[int(fields["parent"])]
            message["In-Reply-To"] = parent["Message-ID"].strip()
            message["References"] = f"{parent.get('References', '')} {parent['Message-ID']}".strip()
        store(message)
        self.respond(303, {"Location": "/"})

    def respond(self, status, headers, text=""):
        self.send_response(status)
        for header in headers.items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


def main():
    parent = os.getppid()
    ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
    tables = (HERE / "tables.toml").read_text("utf-8").replace("PUBLIC_URL", sys.argv[2])
    for offset, handler in [(0, Page), (2, Imap), (3, Smtp)]:
        server = ThreadingTCPServer(("127.0.0.1", PORT and PORT + offset), handler)
        # The node's connections break when it is killed.
        server.handle_error = lambda *_: None
        threading.Thread(target=server.serve_forever, daemon=True).start()
        tables = tables.replace(f"{handler.__name__.upper()}_PORT", str(server.server_address[1]))
    for folder, message in samples.emails() if "--fill" in sys.argv else []:
        store(message, folder)
    print(tables, flush=True)
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
    try:
        while os.getppid() == parent:
            time.sleep(0.1)
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
