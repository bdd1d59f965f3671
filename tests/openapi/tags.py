"""Tags and reply deadlines, checked against the documents."""

from harness import KEY, node, until

CONFIGURATION = """
[tag.refund]
[service.urgent]
unit = "demo"
queue = "support"
first_reply = "1s"
"""


def tags_and_deadlines(documents):
    with node(documents, CONFIGURATION) as listeners:
        public, staff = listeners["public"], listeners["staff"]
        created = public.request("POST /v1/sessions", status=201, json={"service": "urgent"}).json()
        path = f"/v1/sessions/{created['session']}"
        assert staff.request("GET /v1/choices", KEY).json()["tags"][0]["tag"] == "refund"
        assert staff.request("GET /v1/colleagues?availability=true", KEY).json()["agents"]
        staff.request(f"POST {path}/tags", KEY, json={"add": ["refund"]})
        staff.request(f"POST {path}/tags", KEY, 422, json={"add": ["unknown"]})

        def overdue():
            return [row for row in staff.request("GET /v1/board", KEY).json()["waiting"] if row["overdue"]]

        until("the missed deadline", overdue)
        types = {event["type"] for event in staff.request(f"GET {path}/events", KEY).json()["events"]}
        assert {"tags_changed", "reply_deadline_missed"} <= types, types
