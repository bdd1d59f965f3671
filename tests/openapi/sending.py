"""Starting a conversation on a channel and reading its rules, checked against the documents."""

import json
import socket
import socketserver
import threading

from harness import KEY, node

CONFIGURATION = """
[messaging]
public_url = "http://127.0.0.1:PORT"
[service.inbox]
unit = "demo"
queue = "support"
async = true
[channel.partner]
kind = "open"
service = "inbox"
url = "http://127.0.0.1:PORT/in"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
reply_window = "1h"
template.news = { text = "Hello {{1}}", values = ["{{ nick }}"] }
"""


def tour(documents):
    # A port that refuses connections stands for the partner.
    with socket.socket() as partner:
        partner.bind(("127.0.0.1", 0))
        with node(documents, CONFIGURATION.replace("PORT", str(partner.getsockname()[1]))) as listeners:
            staff = listeners["staff"]
            start = {"channel": "partner", "to": "user-1", "nick": "Kim", "template": "news"}
            path = (
                f"/v1/sessions/{staff.request('POST /v1/sessions', KEY, 201, json=start).json()['session']}"
            )
            staff.request("POST /v1/sessions", KEY, 409, json=start)
            channel = staff.request(f"GET {path}/channel", KEY).json()
            assert channel["window"] == {"open": False, "closes_at": None}, channel
            assert channel["templates"][0]["values"] == ["Kim"], channel
            staff.request(f"POST {path}/messages", KEY, 409, json={"text": "Hello"})
            staff.request(f"POST {path}/messages", KEY, json={"template": "news", "reply_to": 1})
            staff.request(f"GET {path}/events", KEY)
            assert staff.request("POST /v1/admin/channels/partner/check", KEY, json={}).json()["webhook"]
            assert staff.request("POST /v1/admin/channels/partner/test", KEY, json={}).json()["phrase"]


# Nothing is sent, so the URLs are never requested.
STATUS_CONFIGURATION = """
[messaging]
public_url = "http://127.0.0.1:1"
[channel.bot]
kind = "telegram"
service = "support"
token = "1:key"
api_url = "http://127.0.0.1:1"
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[channel.mail]
kind = "email"
service = "team"
from = "help@shop.test"
imap = "imap://127.0.0.1:IMAP?tls=none"
smtp = "smtp://127.0.0.1:IMAP"
password = "secret"
since = "2020-01-01"
"""
JUNK = (
    b'* 1 FETCH (UID 1 INTERNALDATE "01-Jan-2021 00:00:00 +0000" RFC822.SIZE 23 BODY[]<0> {23}\r\n'
    b"From: kim@example.org\r\n)\r\n"
)


class DamagedMailbox(socketserver.StreamRequestHandler):
    """Each folder has one email, which can only be fetched from the junk folder."""

    def handle(self):
        self.wfile.write(b"* OK ready\r\n")
        is_junk = False
        for line in self.rfile:
            is_junk = b"Junk" in line if b"SELECT" in line else is_junk
            self.wfile.write(b'* LIST (\\Junk) "." "Junk"\r\n' * (b"LIST" in line))
            self.wfile.write(JUNK * (is_junk and b"FETCH" in line))
            self.wfile.write(b"* SEARCH 1\r\n" * (b"SEARCH" in line) + line.split()[0] + b" OK done\r\n")


def merge(staff):
    start = {"channel": "mail", "to": "kim@example.org", "text": "Hello"}
    source, target = (
        staff.request("POST /v1/sessions", KEY, 201, json=start | {"subject": subject}).json()["session"]
        for subject in ("Lid", "Pot")
    )
    staff.request(f"POST /v1/sessions/{source}/merge", KEY, 422, json={"into": source, "after": 1})
    staff.request(f"POST /v1/sessions/{source}/merge", KEY, json={"into": target, "after": 1})
    for session in (source, target):
        staff.request(f"GET /v1/sessions/{session}", KEY)
        staff.request(f"GET /v1/sessions/{session}/events", KEY)


def whole_email(staff, ops):
    file = ops.request("POST /v1/response-files", KEY, content=b"Terms").text
    responses = f'files = {{ "terms.txt" = "{file}" }}\n[response.terms]\ntext = "Terms"\nfile = "terms.txt"'
    version = {"If-Match": staff.request("GET /v1/responses", KEY).headers["etag"]}
    staff.request("PUT /v1/responses", KEY, 200, version, content=responses)
    assert staff.request("GET /v1/channels/mail/email", KEY).json()["whole"]
    email = {"channel": "mail", "to": "kim@example.org", "text": "Hello", "bcc": ["lee@example.org"]}
    form = {
        "data": {"email": json.dumps(email | {"response": "terms"})},
        "files": {"file": ("a.txt", b"Text")},
    }
    session = staff.request("POST /v1/sessions", KEY, 201, **form).json()["session"]
    events = staff.request(f"GET /v1/sessions/{session}/events", KEY).json()["events"]
    assert [it["envelope"]["parts"] for it in events if "envelope" in it] == [3], events


def channel_status(documents):
    imap = socketserver.ThreadingTCPServer(("127.0.0.1", 0), DamagedMailbox)
    threading.Thread(target=imap.serve_forever, daemon=True).start()
    with (
        imap,
        node(documents, STATUS_CONFIGURATION.replace("IMAP", str(imap.server_address[1]))) as listeners,
    ):
        junk = listeners["staff"].request("GET /v1/channels/mail/review", KEY).json()["emails"][-1]
        listeners["staff"].request(f"POST /v1/channels/mail/review/{junk['id']}/release", KEY, 204)
        merge(listeners["staff"])
        whole_email(listeners["staff"], listeners["ops"])
        imap.shutdown()
        channel, _ = listeners["staff"].request("GET /v1/channels", KEY).json()["channels"]
        assert (channel["name"], channel["status"]) == ("bot", "ok"), channel
