"""Uses the operations that resend a failed message and replay an event webhook."""

import base64
import http.server
import threading

from harness import KEY, node, until

SECRET = b"never use this one, make another"
CONFIGURATION = """
[messaging]
public_url = "https://chat.example.com"

[service.messages]
unit = "demo"
queue = "support"
async = true

[channel.partner]
kind = "open"
service = "messages"
url = "http://127.0.0.1:PORT/partner"
secret = "SECRET"

[webhook.crm]
url = "http://127.0.0.1:PORT/crm"
secret = "SECRET"
events = ["message"]
"""


class Receiver(http.server.BaseHTTPRequestHandler):
    """Accepts webhook events, and rejects the channel's messages."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204 if self.path == "/crm" else 400)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def tour(documents):
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        secret = "whsec_" + base64.b64encode(SECRET).decode()
        configuration = CONFIGURATION.replace("PORT", str(server.server_port)).replace("SECRET", secret)
        with node(documents, configuration) as listeners:
            resend_and_replay(listeners["staff"])
        server.shutdown()


def resend_and_replay(staff):
    body = {"channel": "partner", "to": "cleo", "text": "Your order has shipped."}
    session = staff.request("POST /v1/sessions", KEY, 201, json=body).json()["session"]
    until("the failure", lambda: staff.request("GET /v1/records?undelivered=partner", KEY).json()["records"])
    events = staff.request(f"GET /v1/sessions/{session}/events?from=0", KEY).json()["events"]
    failed = next(event["of"] for event in events if event.get("outcome") == "failed")
    staff.request(f"POST /v1/sessions/{session}/messages/{failed}/resend", KEY, json={"id": "again"})
    replayed = staff.request("POST /v1/webhooks/crm/replay", KEY, json={"session": session}).json()
    assert replayed == {"sent": 1, "next": None}, replayed
