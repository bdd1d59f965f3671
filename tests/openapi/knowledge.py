"""Articles, agent assist and unanswered questions, checked against the documents."""

import base64
import datetime

from harness import KEY, launcher, node, until

CONFIGURATION = """
[model.chat]
url = "http://127.0.0.1:{port}"
model = "scripted"
[service.answers]
unit = "demo"
queue = "support"
answer_bot = true
assist = true
assist_model = "chat"
"""


def articles_and_assist(documents):
    model = launcher.MockServer(lambda _: (200, {"choices": [{"message": {"content": "It is free [1]."}}]}))
    with model, node(documents, CONFIGURATION.format(port=model.server_port)) as listeners:
        public, staff, ops = listeners["public"], listeners["staff"], listeners["ops"]
        content = base64.b64encode(b"It is free.").decode()
        files = {"files": [{"name": name, "content": content} for name in ("returns.md", "a.png")]}
        for listener, line, body in [
            (staff, "POST /v1/knowledge/import", files),
            (ops, "POST /v1/admin/knowledge/import", files),
            (staff, "PUT /v1/knowledge/articles/returns", {"title": "A", "text": "B"}),
            (staff, "DELETE /v1/knowledge/articles/returns", None),
            (staff, "POST /v1/knowledge/restore", {"version": 1}),
        ]:
            listener.request(line, KEY, headers={"If-Match": "*"}, json=body)
        for path in ("articles", "articles/returns", "versions", "export"):
            staff.request(f"GET /v1/knowledge/{path}", KEY)
        ops.request("GET /v1/admin/knowledge/export", KEY)
        assert public.request("GET /v1/services/answers/articles?q=returns").json()["articles"]

        first = {"service": "answers", "text": "returns"}
        created = public.request("POST /v1/sessions", status=201, json=first).json()
        path = f"/v1/sessions/{created['session']}"
        for feature, body in [
            ("articles", {"query": "returns"}),
            ("draft", None),
            ("summary", {}),
            ("translation", {"text": "Hello", "language": "de"}),
        ]:
            staff.request(f"POST {path}/assist/{feature}", KEY, json=body)
        until("the titles", lambda: "may help" in staff.request(f"GET {path}/events", KEY).text)
        public.request(f"POST {path}/messages", created["token"], json={"text": "None of these"})
        today, day = datetime.datetime.now(datetime.UTC).date(), datetime.timedelta(1)
        report = f"GET /v1/knowledge/unanswered?from={today - day}&to={today + day}"
        until("the question", lambda: staff.request(report, KEY, None).json().get("questions"))
