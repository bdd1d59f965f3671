"""The documents are valid OpenAPI, and they match what a node sends on every route."""

import json
import re
import socket
import unittest

import actions
import admin
import asynchronous
import collaboration
import contacts
import delivery
import knowledge
import notifications
import received
import reports
import sending
from harness import KEY, RELEASE, Document, documents, node, until
from moderation import blocking_and_retraction
from openapi_spec_validator import OpenAPIV31SpecValidator
from openapi_spec_validator.validation.exceptions import DuplicateOperationIDError
from routing import capacity, routing
from tags import tags_and_deadlines

CONFIGURATION = """
[service.form]
unit = "demo"
queue = "support"
fields = [{ name = "topic", label = "Topic", kind = "choice", choices = ["Order", "Other"] }]

[mask.iban]
live = "staff"

[sign_in.company]
issuer = "http://127.0.0.1:PORT"
client = "holdfast"
secret = "not-used"
"""
RESPONSES = """
files = {{ "terms.txt" = "{file}" }}

[response.terms]
shortcut = "t"
text = "Our terms"
file = "terms.txt"
"""


def replay(listeners):
    """Sends the requests that were recorded for a release, up to its second configuration."""
    names = {"key": KEY}

    def fill(text):
        return re.sub(r"\{(\w+)\}", lambda match: str(names[match[1]]), text)

    def lookup(value, path):
        for part in path.split("."):
            value = dict(enumerate(value)).get(int(part)) if part.isdigit() else (value or {}).get(part)
        return value

    for line in map(json.loads, (RELEASE / "requests.jsonl").read_text().splitlines()):
        if "file" in line:
            return

        def attempt(line=line):
            body = json.loads(fill(json.dumps(line.get("body"))))
            token, listener = names.get(line.get("as")), listeners[line["to"]]
            response = listener.request(fill(line["ask"]), token, None, line.get("headers"), json=body)
            if "until" not in line:
                return response
            wanted = line["until"]
            is_met = wanted in response.text if wanted.startswith('"') else lookup(response.json(), wanted)
            return response if is_met else None

        response = until(line["ask"], attempt)
        names.update({name: lookup(response.json(), path) for name, path in line.get("keep", {}).items()})


class Tour:
    """Uses the routes and frames that the recorded requests do not."""

    def __init__(self, listeners):
        self.public, self.staff, self.ops = listeners["public"], listeners["staff"], listeners["ops"]
        body = {"service": "form", "nick": "Cora", "text": "Hello", "contact": {"email": "c@example.com"}}
        created = self.public.request("POST /v1/sessions", status=201, json=body).json()
        self.session, self.customer = created["session"], created["token"]
        self.path = f"/v1/sessions/{self.session}"
        self.agent, self.supervisor = self.staff.sign_in("ben"), self.staff.sign_in("sue")

    def status(self):
        return self.staff.request(f"GET {self.path}", KEY).json()

    def conversation(self):
        staff, path, session = self.staff, self.path, self.session
        self.public.request("GET /v1/services/form")
        until("the queue", lambda: staff.request("GET /v1/board", KEY).json()["waiting"])
        with (
            self.public.socket(f"{path}/ws", self.customer, "Customer") as customer,
            staff.socket("/v1/agents/me/ws", self.agent, "Staff") as agent,
            staff.socket("/v1/agents/me/ws", self.supervisor, "Staff") as supervisor,
        ):
            supervisor.send({"op": "follow", "what": "agent:ben"})
            agent.send({"op": "state", "id": "s", "state": "ready"})
            reservation = agent.receive_until("offer")["reservation"]
            agent.send({"op": "accept", "id": "a", "session": session, "reservation": reservation})
            agent.receive_until("event")
            supervisor.receive_until("followed")
            supervisor.send({"op": "follow", "what": "board"})
            supervisor.receive_until("board")
            customer.send({"op": "typing", "on": True, "preview": "My acc"})
            agent.receive_until("typing")
            customer.send({"op": "send", "id": "m", "text": "My account is DE89 3704 0044 0532 0130 00"})
            customer.receive_until("ack")
            agent.receive_until("original")
            customer.send({"op": "send", "id": "n", "text": ""})
            customer.receive_until("refused")
            customer.send({"op": "ping"})
            customer.receive_until("pong")
        until("the end of monitoring", lambda: '"sue"' not in json.dumps(self.status()["parties"]))
        staff.request(f"POST {path}/typing", self.agent, 204, json={})
        staff.request(f"POST {path}/notices", self.agent, json={"kind": "url", "url": "https://example.com/"})
        staff.request(f"POST {path}/messages", self.agent, json={"text": "For you only", "to": 1})
        staff.request("POST /v1/agents/me/token", self.agent)

    def files(self):
        for listener, token in ((self.public, self.customer), (self.staff, self.agent)):
            files = f"{self.path}/files"
            listener.request(f"GET {files}", token)
            seq = listener.request(f"POST {files}?name=a.txt", token, content=b"Some text").json()["seq"]
            link = listener.request(f"GET {files}/{seq}", token).json()["url"]
            listener.request(f"GET {link}")
            listener.request(f"GET {link}", status=206, headers={"Range": "bytes=0-3"})
            listener.request(f"GET {link}", status=416, headers={"Range": "bytes=99-"})
            listener.request(f"DELETE {files}/{seq}", token, 204)
            listener.request(f"GET {link}", status=410)

    def administration(self):
        staff, ops = self.staff, self.ops

        def base(listener, path):
            return {"If-Match": listener.request(f"GET {path}", KEY).headers["etag"]}

        center = ops.request("GET /v1/config/1", KEY).text + "\n[queue.other]\nunit = 'demo'\n"
        ops.request("PUT /v1/config", KEY, 412, {"If-Match": "0"}, content=center)
        ops.request("PUT /v1/config", KEY, 422, base(ops, "/v1/config"), content="[unknown]")
        ops.request("PUT /v1/config", KEY, 200, base(ops, "/v1/config"), content=center)
        responses = RESPONSES.format(file=ops.request("POST /v1/response-files", KEY, content=b"Terms").text)
        for listener in (ops, staff):
            listener.request(
                "PUT /v1/responses", KEY, 200, base(listener, "/v1/responses"), content=responses
            )
        ops.request("GET /v1/responses/1", KEY)
        entry, wording = "/v1/responses/entries?name=thanks", {"text": {"": "Thank you"}}
        staff.request(f"PUT {entry}", KEY, 200, base(staff, "/v1/responses"), json=wording)
        staff.request("GET /v1/responses/entries", KEY)
        staff.request("POST /v1/tags", KEY, json={"title": "Outage"})
        staff.request(f"GET /v1/responses?session={self.session}", self.agent)
        staff.request(f"DELETE {entry}", KEY, 200, base(staff, "/v1/responses"))
        staff.request(f"POST {self.path}/response-files?response=terms", self.agent)
        staff.request("GET /v1/sign-in")
        staff.request("GET /v1/identities/kim", KEY)
        staff.request("PUT /v1/identities/kim", KEY, 204, json={"subject": "1"})
        staff.request("GET /v1/identities/kim", KEY)
        staff.request("DELETE /v1/identities/kim", KEY, 204)

    def ending(self):
        staff, path = self.staff, self.path
        party = staff.request(f"POST {path}/join", self.supervisor, json={"as": "agent"}).json()["party"]
        staff.request(f"POST {path}/parties/{party}/remove", KEY, json={})
        staff.request(f"POST /v1/turns/{self.session}.9.1", KEY, json={})
        staff.request(f"POST {path}/transfer", self.agent, json={"queue": "other"})
        staff.request(f"POST {path}/close", KEY, json={})
        for listener, token in ((self.public, self.customer), (staff, KEY)):
            listener.request(f"GET {path}/transcript", token)
        other = self.public.request("POST /v1/sessions", status=201, json={"service": "form"}).json()
        path, token = f"/v1/sessions/{other['session']}", other["token"]
        self.public.request(f"POST {path}/close", token, json={})
        stream = self.public.request(f"GET {path}/events", token, headers={"Accept": "text/event-stream"})
        payloads = re.findall(r"^data: (.*)", stream.text, re.MULTILINE)
        assert payloads, stream.text
        for payload in payloads:
            self.public.document.validate("StreamPayload", json.loads(payload))


class Documents(unittest.TestCase):
    def test_documents_are_valid_except_for_the_released_duplicate_operation_ids(self):
        # tests/tidy/documents/openapi_rules.rs checks that there are no other duplicates.
        for document in documents().values():
            errors = OpenAPIV31SpecValidator(document.json).iter_errors()
            others = [error.message for error in errors if not isinstance(error, DuplicateOperationIDError)]
            self.assertEqual(others, [], document.path)

    def test_every_operation_responds_as_documented(self):
        all_documents = documents()
        with node(all_documents) as listeners:
            replay(listeners)
        capacity(all_documents)
        delivery.tour(all_documents)
        # A port that refuses connections stands for an identity provider that is unavailable.
        provider = self.enterContext(socket.socket())
        provider.bind(("127.0.0.1", 0))
        with node(all_documents, CONFIGURATION.replace("PORT", str(provider.getsockname()[1]))) as listeners:
            tour = Tour(listeners)
            tour.conversation()
            tour.files()
            tour.administration()
            tour.ending()
        routing(all_documents)
        knowledge.articles_and_assist(all_documents)
        tags_and_deadlines(all_documents)
        blocking_and_retraction(all_documents)
        sending.channel_status(all_documents)
        with node(all_documents, collaboration.CONFIGURATION) as listeners:
            collaboration.tour(listeners)
        with node(all_documents, contacts.CONFIGURATION) as listeners:
            contacts.tour(listeners)
        asynchronous.tour(all_documents)
        notifications.tour(all_documents)
        sending.tour(all_documents)
        actions.tour(all_documents)
        received.tour(all_documents)
        reports.tour(all_documents)
        admin.tour(all_documents)
        for name, document in all_documents.items():
            untested = document.operations.keys() - document.succeeded
            self.assertEqual(untested, set(), f"add these {name} routes to the tour")

    def test_the_validator_rejects_what_is_not_documented(self):
        document = Document("public")
        written = {"id": "m", "seq": 1, "at": "2026-01-01T00:00:00.000Z", "repeated": False}
        document.validate("Written", written)
        for change in ({"extra": 1}, {"seq": "1"}, {"party": None}, {"at": "today"}):
            with self.subTest(change), self.assertRaises(AssertionError):
                document.validate("Written", written | change)
