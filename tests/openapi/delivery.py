"""Uses the operations that resend a failed message and replay an event webhook."""

import base64

from harness import KEY, launcher, node, until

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


def tour(documents):
    # The receiver accepts webhook events, and rejects the channel's messages.
    with launcher.MockServer(lambda request: (204 if request.path == "/crm" else 400, "")) as server:
        secret = "whsec_" + base64.b64encode(SECRET).decode()
        configuration = CONFIGURATION.replace("PORT", str(server.server_port)).replace("SECRET", secret)
        with node(documents, configuration) as listeners:
            resend_and_replay(listeners["staff"])


def resend_and_replay(staff):
    body = {"channel": "partner", "to": "cleo", "text": "Your order has shipped."}
    session = staff.request("POST /v1/sessions", KEY, 201, json=body).json()["session"]
    until("the failure", lambda: staff.request("GET /v1/records?undelivered=partner", KEY).json()["records"])
    events = staff.request(f"GET /v1/sessions/{session}/events?from=0", KEY).json()["events"]
    failed = next(event["of"] for event in events if event.get("outcome") == "failed")
    staff.request(f"POST /v1/sessions/{session}/messages/{failed}/resend", KEY, json={"id": "again"})
    replayed = staff.request("POST /v1/webhooks/crm/replay", KEY, json={"session": session}).json()
    assert replayed == {"sent": 1, "next": None}, replayed
