"""Uses the operations of asynchronous chat."""

import base64
import hmac

from harness import KEY, node, until

CONFIGURATION = """
[service.messages]
unit = "demo"
queue = "support"
async = true
identity_key = "the tour signs its identities with this key"
identity_claims = false
resume_by_identity = true

[service.shared]
unit = "demo"
queue = "support"
async = true
inbox = true

[workbin.returns]
unit = "demo"
"""


def tour(documents):
    """Parks a conversation, lists it, and reopens it after the close."""
    with node(documents, CONFIGURATION) as listeners:
        public, staff = listeners["public"], listeners["staff"]
        public.request("GET /v1/services/messages")
        created = public.request("POST /v1/sessions", status=201, json={"service": "messages"}).json()
        path, token = f"/v1/sessions/{created['session']}", created["token"]
        staff.request(f"POST {path}/park", KEY, json={"workbin": "returns", "note": "Ask the carrier"})
        staff.request(f"GET {path}", KEY)
        staff.request("GET /v1/workbins", KEY)
        until("the entry", lambda: staff.request("GET /v1/workbins/returns", KEY).json()["entries"])
        public.request(f"POST {path}/messages", token, json={"text": "Any news?"})
        staff.request(f"GET {path}/events?from=0", KEY)
        public.request(f"POST {path}/close", token, json={})
        public.request(f"POST {path}/reopen", token, 201)
        thread = f"GET /v1/threads/{created['session']}"
        until("the thread", lambda: len(staff.request(thread, KEY).json()["records"]) == 2)
        follow_up(public, staff)
        team_inbox(public, staff)
        other_device(public)


def other_device(public):
    """Asks for the current session of a customer who has none, and then lists her first chat."""

    def encode(data):
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    signed = encode(b'{"alg":"HS256"}') + b"." + encode(b'{"sub":"cora","exp":9999999999}')
    signature = hmac.digest(b"the tour signs its identities with this key", signed, "sha256")
    body = {"service": "messages", "identity": (signed + b"." + encode(signature)).decode()}
    public.request("POST /v1/sessions/current", status=204, json=body)
    public.request("POST /v1/sessions", status=201, json={**body, "text": "Hello"})
    until("her chat", lambda: public.request("POST /v1/sessions/earlier", json=body).json()["chats"])


def follow_up(public, staff):
    """Replies to one abandoned question, and dismisses another."""
    body = {"service": "support", "text": "Where is my parcel?"}
    customers = [public.request("POST /v1/sessions", status=201, json=body).json() for _ in range(2)]
    for customer in customers:
        public.request(f"POST /v1/sessions/{customer['session']}/leave", customer["token"], json={})
    first, second = (customer["session"] for customer in customers)
    until("the follow-ups", lambda: second in staff.request("GET /v1/follow-ups", KEY).text)
    staff.request(f"GET /v1/follow-ups/{first}", KEY)
    agent = staff.sign_in("ann", device="tour")
    staff.request(f"POST /v1/follow-ups/{first}/reply", agent, 201, json={"text": "It arrives today."})
    public.request(f"POST /v1/sessions/{first}/follow-up", customers[0]["token"], 201)
    staff.request(f"POST /v1/follow-ups/{second}/dismiss", KEY, 204)
    staff.request(f"GET /v1/sessions/{second}/events?from=0", KEY)
    staff.request("GET /v1/inbox?view=all", KEY)
    staff.request("GET /v1/inbox/counts", KEY)
    staff.request(f"GET /v1/inbox/{second}", KEY)
    staff.request("GET /v1/contacts/directory", KEY)
    supervisor = staff.sign_in("sue", device="tour")
    staff.request(f"GET /v1/records/{second}/reach", supervisor)
    staff.request(f"POST /v1/records/{second}/reopen", supervisor, 201, json={"text": "Did it arrive?"})


def team_inbox(public, staff):
    """Snoozes a conversation, mentions a colleague, and completes it as spam."""
    created = public.request("POST /v1/sessions", status=201, json={"service": "shared"}).json()
    path = f"/v1/sessions/{created['session']}"
    sue = staff.sign_in("sue", device="tour")
    staff.request(f"POST {path}/park", sue, json={})
    public.request(f"POST {path}/messages", created["token"], json={"text": "Any news?"})
    staff.request(f"POST {path}/notes", sue, json={"text": "Look", "mentions": ["ann"]})
    staff.request(f"POST {path}/seen", sue, json={})
    staff.request(f"GET {path}", sue)
    staff.request(f"POST {path}/conclude", sue, json={"spam": True})
    public.request(f"POST {path}/continue", created["token"], 201, json={"text": "It is not spam"})
    staff.request(f"GET {path}/events?from=0", sue)
