"""The fixtures of the cases: each prepares a state through the API, and is not timed.

A scene serves one request, and has at most one conversation with a customer. A `with` block cleans up.
"""

import base64
import contextlib
import functools
import hmac
import itertools
import json
import re
import string
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import cached_property as fixture
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import launcher
import mocks
from deployment import SECRET, TIMEOUT_S, Deployment, Failure, Response

WORDS = ["refund", "order", "delivery", "thank"]
MERGED_CONTACTS = 17


def shared(make: Callable[[Scene], Any]) -> property:
    """A fixture that each deployment prepares only once."""

    def get(scene: Scene) -> Any:
        if make not in scene.node.shared:
            scene.node.shared[make] = make(scene)
        return scene.node.shared[make]

    return property(get)


def token_of(name: str) -> property:
    def get(scene: Scene) -> str:
        if name not in scene.node.tokens:
            scene.node.tokens[name] = scene.node.sign_in(name)
        return scene.node.tokens[name]

    return property(get)


def result_of(line: str, body: Any = None, field: str = "", by: str = "key", listener: str = "staff") -> Any:
    """A fixture that is the response to one request, or a field of it."""

    def get(scene: Scene) -> Any:
        response = scene.call(line, body, by, listener)
        return response[field] if field else response

    return fixture(get)


def session_after(line: str, body: Any = None, by: str = "key") -> Any:
    """A fixture that is the scene's conversation after one more request."""

    def get(scene: Scene) -> str:
        scene.call(line, body, by, "public" if by == "customer" else "staff")
        return scene.session

    return fixture(get)


def version_of(path: str, listener: str = "ops") -> property:
    return property(lambda scene: scene.send(listener, f"GET {path}", None, "key").etag.strip('"'))


class Scene(contextlib.ExitStack):
    key, any_version, customer = launcher.KEY, "*", None
    agent, lead, receiver = token_of("agent"), token_of("lead"), token_of("receiver")

    def __init__(self, node: Deployment) -> None:
        super().__init__()
        self.node, self.unique = node, node.random.randbytes(8).hex()
        self.address, self.word = f"{self.unique}@example.com", node.random.choice(WORDS)
        self.text = f"My order {self.unique} has not arrived yet, although the carrier says it was delivered."
        self.encoded_text, self.file_content = base64.b64encode(self.text.encode()).decode(), self.text * 1000
        self.start, self.end = f"{node.begin:%F}", f"{datetime.now(UTC) + timedelta(days=1):%F}"
        self.period, self.today = f"from={self.start}&to={self.end}", f"{datetime.now(UTC):%F}"

    def __getitem__(self, name: str) -> Any:
        return getattr(self, name)

    def fill(self, template: Any) -> Any:
        """A string that is only one `{name}` becomes the fixture's value, whatever its type."""
        match template:
            case dict():
                return {name: self.fill(value) for name, value in template.items()}
            case list():
                return [self.fill(value) for value in template]
            case str() if re.fullmatch(r"\{[^{}]+\}", template):
                return string.Formatter().get_field(template[1:-1], (), self)[0]
            case str():
                return template.format_map(self)
        return template

    def prepare(
        self, listener: str, line: str, body: Any, by: str | None, match: str | None = None
    ) -> Callable:
        line, body = self.fill(line), self.fill(body)
        headers = {"If-Match": self[match]} if match else {}
        return functools.partial(self.node.send, listener, line, body, by and self[by], headers)

    def send(self, *request: Any) -> Response:
        return self.prepare(*request)()

    def call(
        self,
        line: str,
        body: Any = None,
        by: str | None = "key",
        listener: str = "staff",
        match: str | None = None,
    ) -> Any:
        response = self.send(listener, line, body, by, match)
        if response.status >= 300:
            raise Failure(f"preparing {line}: {response.status} {response.content[:400]}")
        return json.loads(response.content) if response.content[:1] == b"{" else response.content.decode()

    def poll(self, line: str, pattern: str, listener: str = "staff", seconds: int = 30) -> Any:
        """Returns the first response that contains the pattern."""

        def attempt() -> Any:
            response = self.send(listener, line, None, "key")
            is_met = response.status == 200 and re.search(self.fill(pattern), response.content.decode())
            return is_met and json.loads(response.content)

        return launcher.until(f"{pattern} in {line}", attempt, seconds, 0.01)

    def event(self, **fields: str) -> dict:
        def find() -> dict | None:
            events = self.call("GET /v1/sessions/{session}/events?from=0")["events"]
            return next((event for event in events if fields.items() <= event.items()), None)

        return launcher.until(f"an event with {fields}", find, interval=0.005)

    def open(self, service: str, **more: str) -> str:
        body = {"service": service, "nick": "Kim", "text": "{text}", "contact": {"email": "{address}"}}
        created = self.call("POST /v1/sessions", body | more, None, "public")
        self.customer = created["token"]
        return self.adopt(created["session"])

    def adopt(self, session: str) -> str:
        self.session = session
        self.callback(self.finish, session)
        return session

    def finish(self, session: str) -> None:
        """Keeps the numbers of open conversations and follow-ups, and the agents' loads, as they were."""
        for agent in {"agent", "lead", "receiver"} & self.node.tokens.keys():
            self.send("staff", f"POST /v1/sessions/{session}/conclude", {"disposition": "solved"}, agent)
        self.send("staff", f"POST /v1/sessions/{session}/close", None, "key")
        self.send("staff", f"POST /v1/follow-ups/{session}/dismiss", None, "key")

    # History

    record = fixture(lambda self: self.node.random.choice(self.node.records)["session"])
    old_contact = fixture(lambda self: self.node.random.choice(self.node.records)["contact_id"])
    imported_address = fixture(
        lambda self: f"p{self.node.random.randrange(self.node.size.contacts)}@example.com"
    )

    # Conversations

    waiting = fixture(lambda self: self.open("chat"))
    asynchronous = fixture(lambda self: self.open("messages"))
    in_inbox = fixture(lambda self: self.open("team"))
    with_bot = fixture(lambda self: self.open("shop"))
    assigned = session_after("POST /v1/sessions/{waiting}/pull", by="agent")
    blocked = session_after("PUT /v1/sessions/{assigned}/block", {"for": "1h"}, "agent")
    with_device = session_after(
        "PUT /v1/sessions/{asynchronous}/push/phone", {"kind": "custom", "token": "t"}, "customer"
    )
    closed = session_after("POST /v1/sessions/{asynchronous}/close", by="customer")
    taken = session_after("POST /v1/sessions/{in_inbox}/pull", by="agent")
    unread = session_after("POST /v1/sessions/{taken}/messages", {"text": "{text}"}, "customer")
    completed = session_after("POST /v1/sessions/{taken}/conclude", {"dismiss": True}, "agent")
    reply = result_of("POST /v1/sessions/{assigned}/messages", {"text": "{text}"}, "seq", "agent")
    joined_party = result_of("POST /v1/sessions/{assigned}/join", {"as": "agent"}, "party", "lead")
    invited = result_of("POST /v1/sessions", {"service": "chat", "invite": True})
    agent_file = result_of("POST /v1/sessions/{assigned}/files?name=a.txt", "{file_content}", "seq", "agent")
    customer_file = result_of(
        "POST /v1/sessions/{assigned}/files?name=a.txt", "{file_content}", "seq", "customer", "public"
    )
    public_link = fixture(lambda self: self.file_link("customer", "public"))
    staff_link = fixture(lambda self: self.file_link("agent", "staff"))

    def file_link(self, by: str, listener: str) -> str:
        link = self.call("GET /v1/sessions/{assigned}/files/{customer_file}", None, by, listener)
        return link["url"].rpartition("/")[2]

    @fixture
    def answered(self) -> str:
        for by, listener in 4 * [("agent", "staff"), ("customer", "public")] + [("agent", "staff")]:
            self.call("POST /v1/sessions/{assigned}/messages", {"text": "{text}"}, by, listener)
        return self.session

    @fixture
    def listed(self) -> str:
        self.poll("GET /v1/inbox?view=mine&agent=agent", self.taken)
        return self.session

    @fixture
    def consult(self) -> int:
        self.call("GET /v1/agents/me", by="lead")
        return self.call("POST /v1/sessions/{assigned}/consults", {"agent": "lead"}, "agent")["seq"]

    @fixture
    def offer(self) -> str:
        self.call("POST /v1/agents/me/state", {"state": "ready"}, "receiver")
        self.offered = self.open("offers")

        def find() -> list[str]:
            offers = self.call("GET /v1/agents/me", by="receiver")["offers"]
            return [offer["reservation"] for offer in offers if offer["session"] == self.offered]

        return launcher.until("the offer", find, interval=0.005)[0]

    @fixture
    def abandoned(self) -> str:
        self.call("POST /v1/sessions/{waiting}/close", None, "customer", "public")
        self.poll("GET /v1/follow-ups/{session}", "{session}")
        return self.session

    @fixture
    def followed_up(self) -> str:
        reply = self.call("POST /v1/follow-ups/{abandoned}/reply", {"text": "{text}"}, "agent")
        self.callback(self.finish, reply["session"])
        return self.session

    @fixture
    def identity(self) -> str:
        def encode(data: bytes) -> bytes:
            return base64.urlsafe_b64encode(data).rstrip(b"=")

        signed = (
            encode(b'{"alg":"HS256"}')
            + b"."
            + encode(b'{"sub":"%s","exp":9999999999}' % self.unique.encode())
        )
        return (signed + b"." + encode(hmac.digest(SECRET.encode(), signed, "sha256"))).decode()

    @fixture
    def identified(self) -> None:
        self.open("messages", identity="{identity}")
        self.poll(f"GET /v1/records?contact_id={self.event(type='identified')['contact_id']}", "{session}")

    @fixture
    def turn(self) -> str:
        session = self.open("later")
        return launcher.until("the turn", lambda: [it for it in mocks.pending_turns if session in it])[-1]

    @fixture
    def proposal(self) -> int:
        return self.with_bot and self.event(type="action", step="proposed")["proposal"]

    @fixture
    def unknown_outcome(self) -> int:
        self.call("POST /v1/sessions/{with_bot}/actions/{proposal}/approve", by="lead")
        return self.event(type="action", step="ended")["proposal"]

    # Email and channels

    def links_in_email(self) -> dict[str, str]:
        text = launcher.until("the email", lambda: mocks.texts_by_recipient.pop(self.address, None))
        return dict(re.findall(r"&(resume|unsubscribe|rate)=([^&\s]+)", text), session=self.session)

    @fixture
    def emailed(self) -> dict[str, str]:
        self.call(f"POST /v1/sessions/{self.open('emailed')}/pull", by="agent")
        self.call("POST /v1/sessions/{session}/messages", {"text": "{text}"}, "agent")
        return self.links_in_email()

    @fixture
    def rated(self) -> dict[str, str]:
        self.call("POST /v1/sessions/{emailed[session]}/messages", {"text": "{text}"}, "agent")
        self.call("POST /v1/sessions/{session}/conclude", by="agent")
        return self.links_in_email()

    def write(self, channel: str, **more: str) -> str:
        body = {"channel": channel, "to": "{address}", "text": "{text}"} | more
        return self.adopt(self.call("POST /v1/sessions", body)["session"])

    sent_email = fixture(lambda self: self.write("mail", subject="Lid"))
    second_email = fixture(lambda self: self.write("mail", subject="Pot"))
    on_channel = fixture(lambda self: self.write("partner"))
    undelivered = fixture(lambda self: self.event(outcome="failed")["of"])
    junk = fixture(lambda self: self.call("GET /v1/channels/mail/review")["emails"][-1]["id"])

    @shared
    def received_email(self) -> tuple[str, int]:
        self.session = self.poll("GET /v1/records?contact.email=kim@example.org", "session")["records"][0][
            "session"
        ]
        return self.session, self.event(type="message")["seq"]

    # Contacts

    def new_contact(self, address: str) -> str:
        return self.call("POST /v1/contacts", {"identifiers": [{"kind": "email", "value": address}]})[
            "contact_id"
        ]

    contact = fixture(lambda self: self.new_contact("{address}"))
    other_contact = fixture(lambda self: self.new_contact("other.{address}"))
    contact_version = version_of("/v1/contacts/{contact}", "staff")
    note = result_of("POST /v1/contacts/{contact}/notes", {"text": "{text}"}, "note_id")
    merged = result_of("POST /v1/contacts/{contact}/merge", {"from": "{other_contact}"}, "contact_id")

    @shared
    def much_merged(self) -> str:
        contacts = [self.new_contact(f"{number}.{self.address}") for number in range(MERGED_CONTACTS)]
        for source, survivor in itertools.pairwise(contacts):
            self.call(f"POST /v1/contacts/{survivor}/merge", {"from": source})
        return contacts[0]

    @shared
    def indexed_item(self) -> None:
        item = {"identifiers": [{"kind": "email", "value": "{address}"}], "kind": "call", "title": "Billing"}
        self.call("POST /v1/contacts/items", self.contact and item)
        self.poll("GET /v1/contacts/items?q=billing", "Billing")

    @fixture
    def spreadsheet(self) -> str:
        return "email,name\n" + "".join(f"{number}.{self.address},Zoe Lind\n" for number in range(100))

    previewed_rows = result_of("POST /v1/admin/import/contacts/preview", "{spreadsheet}", "rows")

    # Accounts

    spare = fixture(lambda self: next(self.node.spares))
    password = fixture(lambda self: self.node.passwords.get(self.spare, launcher.PASSWORD))
    credentials = fixture(lambda self: {"agent": self.spare, "password": self.password, "device": "desk"})
    password_change = fixture(
        lambda self: self.signed_in and {"current": self.password, "new": self.new_password}
    )
    recovery = result_of("POST /v1/sign-in/second-factor/enable", "{authenticator}", by=None)
    view = result_of(
        "POST /v1/agents/me/views", {"name": "Refunds", "filters": {"tag": "refund"}}, by="agent"
    )
    subscription = result_of("PUT /v1/agents/me/push", "{device}", by="signed_in")
    busy = fixture(
        lambda self: self.signed_in and self.call("PUT /v1/agents/{spare}/busy/call", {"ttl_s": 60})
    )

    @fixture
    def signed_in(self) -> str:
        token = self.call("POST /v1/sign-in", "{credentials}", None)["token"]
        self.callback(self.node.send, "staff", "POST /v1/sign-out", None, token, {})
        return token

    @fixture
    def new_password(self) -> str:
        self.node.passwords[self.spare] = self.text
        return self.text

    @fixture
    def link(self) -> dict:
        created = self.call("POST /v1/admin/agents/{spare}/link", {"staff_url": "https://example.com"})
        link = dict(parse_qsl(urlsplit(created["url"]).fragment))
        return link | {"expires": int(link["expires"])}

    @fixture
    def authenticator(self) -> dict:
        self.callback(self.call, "DELETE /v1/admin/agents/{spare}/second-factor")
        secret = self.call("POST /v1/sign-in/second-factor/secret", "{credentials}", None)["secret"]
        tag = hmac.digest(base64.b32decode(secret), (int(time.time()) // 30).to_bytes(8), "sha1")
        code = int.from_bytes(tag[tag[-1] % 16 :][:4]) % 2**31 % 10**6
        return self.credentials | {"secret": secret, "code": f"{code:06}"}

    @fixture
    def verified(self) -> str:
        body = self.credentials | {"code": self.recovery["recovery_codes"][1]}
        return self.call("POST /v1/sign-in/second-factor", body, None)["token"]

    @fixture
    def device(self) -> dict:
        """Nothing is assigned to a spare agent, so nothing is sent."""
        key = self.call("GET /v1/agents/me/notifications", by="signed_in")["push_key"]
        return {"endpoint": f"https://127.0.0.1/{self.unique}", "p256dh": key, "auth": "A" * 22}

    @fixture
    def bound(self) -> str:
        self.call("PUT /v1/identities/{unique}", {"subject": "{unique}"})
        return self.unique

    # Libraries and the configuration

    version, responses_version = version_of("/v1/config"), version_of("/v1/responses")
    changed_center = fixture(lambda self: self.call("GET /v1/config", listener="ops") + f"# {self.unique}\n")
    changed_responses = fixture(
        lambda self: self.call("GET /v1/responses", listener="ops") + f"# {self.unique}\n"
    )
    edit = fixture(lambda self: {"edits": [{"section": "tag", "name": "vip", "set": {"title": self.unique}}]})
    before_edit = fixture(lambda self: self.edited - 1)

    @fixture
    def response(self) -> str:
        self.call("PUT /v1/responses/entries?name=r{unique}", {"text": {"": "Hi"}}, match="responses_version")
        return f"r{self.unique}"

    @fixture
    def article(self) -> str:
        self.call("PUT /v1/knowledge/articles/new", {"title": "New", "text": "{text}"}, match="any_version")
        return "new"

    @fixture
    def earlier_articles(self) -> int:
        return self.article and self.call("GET /v1/knowledge/articles")["version"] - 1

    @fixture
    def edited(self) -> int:
        self.call("POST /v1/admin/config/changes", "{edit}", match="version")
        return int(self.version)

    @fixture
    def overwriting(self) -> int:
        if self.changed_center and self.edited:
            self.call("PUT /v1/config?force=changes", "{changed_center}", listener="ops", match="version")
        return int(self.version)

    # Records and privacy

    export_run = result_of("POST /v1/admin/records/runs", {"action": "export"}, "run", listener="ops")
    import_run = result_of("POST /v1/admin/records/runs", {"action": "import"}, "run", listener="ops")
    erasure_request = fixture(
        lambda self: {"session": self.abandoned, "reference": "1", "confirmed_count": 1}
    )

    @fixture
    def exported_entries(self) -> list:
        page = self.call("GET /v1/admin/records/sections/conversations?run={export_run}", listener="ops")
        return [exported["entry"] for exported in page["entries"]]

    @fixture
    def archived_file(self) -> str:
        file = self.event(seq=self.customer_file)["file"]
        self.finish(self.session)
        self.poll("GET /v1/records/{session}", '"state":"closed"')
        return file

    @fixture
    def hold(self) -> str:
        return self.call("POST /v1/admin/holds", {"session": "{waiting}", "reference": "1"})["hold"]["id"]

    @shared
    def erasure(self) -> str:
        self.call("POST /v1/admin/erasures", "{erasure_request}")
        erasure = self.call("GET /v1/admin/erasures")["erasures"][0]["id"]
        self.poll(f"GET /v1/admin/erasures/{erasure}", '"status":"complete"', seconds=TIMEOUT_S)
        return erasure

    @fixture
    def erasure_record(self) -> dict:
        return self.erasure and self.call("GET /v1/admin/erasure-export", listener="ops")["records"][0]
