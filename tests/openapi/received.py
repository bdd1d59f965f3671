"""A received HTML email, checked against the documents."""

import socketserver
import threading

from harness import KEY, node, until

CONFIGURATION = """
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[channel.mail]
kind = "email"
service = "team"
from = "help@shop.test"
imap = "imap://127.0.0.1:PORT?tls=none"
smtp = "smtp://127.0.0.1:PORT"
password = "secret"
since = "2020-01-01"
"""
EMAIL = b"From: kim@example.org\r\nSubject: Lid\r\nContent-Type: text/html\r\n\r\n<b>Broken</b>"
DATA = {
    b"SEARCH": b"* SEARCH 1\r\n",
    b"FETCH": b'* 1 FETCH (UID 1 INTERNALDATE "01-Jan-2026 00:00:00 +0000" RFC822.SIZE %d BODY[]<0> {%d}\r\n%s)\r\n'
    % (len(EMAIL), len(EMAIL), EMAIL),
}


class Mailbox(socketserver.StreamRequestHandler):
    """Each folder has the email."""

    def handle(self):
        self.wfile.write(b"* OK ready\r\n")
        for tag, *words in map(bytes.split, self.rfile):
            self.wfile.write(b"".join(DATA.get(word, b"") for word in words) + tag + b" OK done\r\n")


def tour(documents):
    imap = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Mailbox)
    threading.Thread(target=imap.serve_forever, daemon=True).start()
    with imap, node(documents, CONFIGURATION.replace("PORT", str(imap.server_address[1]))) as listeners:
        staff = listeners["staff"]
        records = until("the email", lambda: staff.request("GET /v1/records", KEY).json()["records"])
        path = f"/v1/sessions/{records[0]['session']}"
        events = staff.request(f"GET {path}/events", KEY).json()["events"]
        seq = next(event["seq"] for event in events if "envelope" in event)
        assert staff.request(f"GET {path}/messages/{seq}/html", KEY).json() == {"html": "<b>Broken</b>"}
        staff.request(f"GET {path}/messages/1/html", KEY, 404)
        imap.shutdown()
