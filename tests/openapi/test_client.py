"""Clients that openapi-python-client generates from the documents hold a whole chat, with typed events."""

import contextlib
import importlib
import io
import json
import secrets
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path

import asynchronous
import collaboration
import contacts
from harness import KEY, OPENAPI, PASSWORD, ROOT, TIMEOUT, documents, node, until
from openapi_python_client.strings import PythonIdentifier

DOCUMENTS = documents()
PACKAGES = {"public": "holdfast_public", "staff": "holdfast_staff", "ops": "holdfast_admin"}


def setUpModule():
    """Generates the clients as docs/integration/api.md describes. Any warning is a failure."""
    directory = unittest.enterModuleContext(tempfile.TemporaryDirectory())

    def generate(listener):
        command = [sys.executable, "-m", "openapi_python_client", "generate", "--fail-on-warning"]
        command += ["--path", DOCUMENTS[listener].path, "--config", OPENAPI / "python-client.yaml"]
        command += ["--meta", "none", "--output-path", Path(directory, PACKAGES[listener])]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    with ThreadPoolExecutor() as pool:
        for result in pool.map(generate, PACKAGES):
            assert result.returncode == 0 and not result.stderr, result.stdout + result.stderr
    sys.path.insert(0, directory)


class Api:
    """A generated client. `api("writing.send", ...)` calls an operation and returns its parsed response."""

    def __init__(self, listeners, name, token=None):
        self.listener, self.package = listeners[name], PACKAGES[name]
        self.models = importlib.import_module(f"{self.package}.models")
        self.token = token

    def __call__(self, operation, *path, **arguments):
        generated = importlib.import_module(self.package)
        options = {"base_url": self.listener.url, "timeout": TIMEOUT, "httpx_args": self.listener.httpx_args}
        client = (
            generated.AuthenticatedClient(token=self.token, **options)
            if self.token
            else generated.Client(**options)
        )
        with client:
            function = importlib.import_module(f"{self.package}.api.{operation}").sync
            return function(*path, client=client, **arguments)

    def parse_frame(self, socket):
        """The next frame, as the one generated class that accepts it."""
        frame, parsed = socket.receive(), []
        for member in self.listener.document.json["components"]["schemas"][f"{socket.peer}ServerFrame"][
            "oneOf"
        ]:
            with contextlib.suppress(KeyError):
                parsed.append(getattr(self.models, member["$ref"].split("/")[-1]).from_dict(frame))
        assert len(parsed) == 1, f"{json.dumps(frame)} was parsed as {parsed}"
        return parsed[0]

    def frame(self, socket, kind, condition=lambda _: True):
        """Skips frames until one has this class and meets the condition."""
        while not (isinstance(frame := self.parse_frame(socket), kind) and condition(frame)):
            pass
        return frame

    def event(self, socket, kind, seq=None):
        def is_expected(frame):
            return isinstance(frame.event, kind) and seq in (None, frame.event.seq)

        return self.frame(socket, self.models.EventFrame, is_expected).event


class GeneratedClient(unittest.TestCase):
    def test_every_operation_and_object_schema_is_generated(self):
        for listener, package in PACKAGES.items():
            document, models = DOCUMENTS[listener], importlib.import_module(f"{package}.models")
            for (method, path), operation in document.operations.items():
                name = PythonIdentifier(operation["operationId"], prefix="")
                module = importlib.import_module(
                    f"{package}.api.{operation['tags'][0].replace('-', '_')}.{name}"
                )
                # The generator silently overwrites an operation that has the same tag and id as another.
                source = Path(module.__file__).read_text()
                self.assertIn(f'"method": "{method.lower()}"', source)
                self.assertIn(f'"url": "{path}"', source)
            for name, schema in document.json["components"]["schemas"].items():
                if schema.keys() & {"properties", "allOf", "enum"}:
                    self.assertIn(name, dir(models))

    def test_every_kind_of_event_is_valid_and_survives_the_generated_models(self):
        kinds = set()
        for line in (ROOT / "tests/it/api/snapshots/events.txt").read_text().splitlines():
            name, text = line.split(" ", 1)
            listener, event = "staff" if name.startswith("staff/") else "public", json.loads(text)
            DOCUMENTS[listener].validate("Event", event)
            page = importlib.import_module(f"{PACKAGES[listener]}.models").EventPage
            [parsed] = page.from_dict({"events": [event], "next": 1, "more": False, "state": "online"}).events
            self.assertEqual(parsed.to_dict().keys(), event.keys(), name)
            self.assertEqual(parsed.additional_properties, {}, name)
            kinds.add(f"#/components/schemas/{type(parsed).__name__}")
        documented = DOCUMENTS["staff"].json["components"]["schemas"]["Event"]["oneOf"]
        self.assertEqual(kinds, {member["$ref"] for member in documented})

    def test_a_conversation_is_parked_listed_and_reopened(self):
        listeners = self.enterContext(node(DOCUMENTS, asynchronous.CONFIGURATION))
        customer, program = Api(listeners, "public"), Api(listeners, "staff", asynchronous.KEY)
        entered = customer("sessions.create", body=customer.models.Create(service="messages"))
        session, customer.token = entered.session, entered.token
        program("work.park", session, body=program.models.Park(workbin="returns"))
        self.assertEqual(program("workbins.list_workbins").workbins[0].workbin, "returns")
        [entry] = until("the entry", lambda: program("workbins.show_workbin", "returns").entries)
        self.assertEqual((entry.session, entry.head.parked.workbin), (session, "returns"))
        customer.listener.request(f"POST /v1/sessions/{session}/close", customer.token, json={})
        reopened = customer("sessions.reopen", session)
        self.assertEqual(program("records.show_thread", reopened.session).thread, session)

    def test_a_customer_and_an_agent_hold_a_whole_chat(self):
        listeners = self.enterContext(node(DOCUMENTS))
        customer, agent = Api(listeners, "public"), Api(listeners, "staff")
        public, staff = customer.models, agent.models

        create = public.Create(service="support", nick="Cora", text="Hello?")
        entered = customer("sessions.create", body=create, idempotency_key=secrets.token_hex(16))
        self.assertIsInstance(entered, public.Entered)
        session, customer.token = entered.session, entered.token
        signed_in = agent("agents.sign_in", body=staff.SignIn(agent="ann", password=PASSWORD))
        self.assertEqual(signed_in.roles, [staff.StaffRole.AGENT])
        agent.token = signed_in.token
        widget = self.enterContext(
            customer.listener.socket(f"/v1/sessions/{session}/ws", customer.token, "Customer")
        )
        desk = self.enterContext(agent.listener.socket("/v1/agents/me/ws", agent.token, "Staff"))

        # The offer.
        agent("agents.state", body=staff.State(state="ready"))
        offer = agent.frame(desk, staff.OfferFrame).offer
        self.assertEqual((offer.session, offer.nick, offer.first), (session, "Cora", "Hello?"))
        self.assertEqual(agent("agents.show").offers[0].reservation, offer.reservation)
        accepted = agent("offers.accept", offer.reservation, body=staff.Offer(session=session))
        while (party := customer.event(widget, public.JoinedEvent).party).party != accepted.party:
            pass
        self.assertEqual((party.nick, party.role.value), ("Ann", "agent"))
        self.assertIs(customer("sessions.show", session).queue.state, public.QueueState.SERVED)

        # Messages by HTTP and by WebSocket, a retry, and an error.
        reply = staff.Send(id="a1", text="How can I help?")
        written = agent("writing.send", session, body=reply)
        message = customer.event(widget, public.MessageEvent, written.seq)
        self.assertEqual((message.text, message.by, message.at), (reply.text, accepted.party, written.at))
        self.assertIsInstance(message.at, datetime)
        self.assertTrue(agent("writing.send", session, body=reply).repeated)
        problem = agent("writing.send", session, body=staff.Send(id="a1", text="Something else"))
        self.assertIsInstance(problem, staff.Problem)
        self.assertEqual((problem.status, problem.code), (409, "message_id_reused"))
        widget.send(public.SendOp(op=public.SendOpOp.SEND, id="c1", text="My order is late").to_dict())
        ack = customer.frame(widget, public.AckFrame).ack
        self.assertEqual(agent.event(desk, staff.MessageEvent, ack.seq).text, "My order is late")

        # A notice and a file.
        agent("writing.notice", session, body=staff.Notice(kind="url", url="https://example.com/track"))
        self.assertEqual(customer.event(widget, public.UrlNoticeEvent).url, "https://example.com/track")
        file = importlib.import_module("holdfast_public.types").File(io.BytesIO(b"Order 4711"))
        customer("files.upload", session, body=file, name="order.txt")
        link = agent("files.link", session, agent.event(desk, staff.FileNoticeEvent).seq)
        self.assertEqual(agent("files.download", link.url.split("/")[-1]).payload.read(), b"Order 4711")

        # A structured message and its answer.
        items = [
            staff.ContentItem(id="refund", title="Refund"),
            staff.ContentItem(id="resend", title="Resend"),
        ]
        content = staff.Content(type_=staff.ContentType.QUICK_REPLIES, items=items)
        asked = agent("writing.send", session, body=staff.Send(text="Refund or resend?", content=content))
        question = customer.event(widget, public.MessageEvent, asked.seq)
        self.assertIsInstance(question.content, public.Content)
        answer = public.Answer(to=question.seq, picked=[question.content.items[1].id])
        answered = customer("writing.send", session, body=public.Send(text="Resend", answer=answer))
        self.assertEqual(agent.event(desk, staff.MessageEvent, answered.seq).answer.picked, ["resend"])

        # The conclusion and the record.
        agent("work.conclude", session, body=staff.Conclude(disposition="solved", note="Sent again."))
        customer.event(widget, public.ClosedEvent)
        until("the record", lambda: agent("records.list_", state="closed").records)
        record = agent("records.show", session)
        self.assertIs(record.state, staff.RecordState.CLOSED)
        self.assertEqual((record.disposition, record.agents), ("solved", ["ann"]))
        self.assertLessEqual(record.started, record.ended)
        events = agent("records.transcript", session).events
        kinds = {type(event) for event in events}
        self.assertLessEqual(
            {staff.CreatedEvent, staff.AssignedEvent, staff.NoteEvent, staff.ConcludedEvent}, kinds
        )
        page = customer("reading.events", session, from_=ack.seq - 1)
        texts = [event.text for event in page.events if isinstance(event, public.MessageEvent)]
        self.assertEqual(texts, ["My order is late", "Refund or resend?", "Resend"])

    def test_a_consult(self):
        listeners = self.enterContext(node(DOCUMENTS, collaboration.CONFIGURATION))
        customer, sue = Api(listeners, "public"), Api(listeners, "staff")
        staff = sue.models
        session = customer("sessions.create", body=customer.models.Create(service="support")).session
        sue("agents.sign_in", body=staff.SignIn(agent="ben", password=PASSWORD))
        sue.token = sue("agents.sign_in", body=staff.SignIn(agent="sue", password=PASSWORD)).token
        sue("work.pull", session, body=staff.Pull())
        invitation = staff.Consult(agent="ben", mode=staff.ConsultMode.CONFERENCE)
        consult = sue("work.consult", session, body=invitation).seq
        status = sue("sessions.show", session)
        self.assertEqual((status.assigned, status.consults[0].consult), ("sue", consult))
        sue("work.end_consult", session, consult)
        self.assertEqual(sue("sessions.show", session).consults, [])


class Contacts(unittest.TestCase):
    def test_a_generated_client_edits_a_contact(self):
        with node(DOCUMENTS, contacts.CONFIGURATION) as listeners:
            contacts.use_generated_client(Api(listeners, "staff", KEY))
