"""Uses the operations of asynchronous chat."""

from harness import KEY, node, until

CONFIGURATION = """
[service.messages]
unit = "demo"
queue = "support"
async = true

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
