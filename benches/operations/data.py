"""Generates the files for the imports, and what the sample history lacks: open conversations and libraries."""

import json
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from commands import Command, remote
from deployment import Deployment
from scene import Scene

FIRST_NAMES = ["Ida", "Sean", "Mei", "Omar", "Priya", "Tom", "Yuki"]
LAST_NAMES = ["Murphy", "Weber", "Chen", "Haddad", "Nair", "Becker", "Sato", "Okafor", "Fischer", "Miller"]
WORDS = ["return", "order", "parcel", "invoice", "lid", "pan", "warranty", "address", "voucher", "payment"]
HISTORY_START_S, YEAR_S = 1_672_531_200, 365 * 86_400
CLIENTS = 8


def write_inputs(node: Deployment) -> None:
    size, random = node.size, node.random

    def text(words: int) -> str:
        return " ".join(random.choices(WORDS, k=words))

    def name(number: int) -> str:
        return f"{FIRST_NAMES[number % len(FIRST_NAMES)]} {LAST_NAMES[number % len(LAST_NAMES)]}"

    def chat(number: int) -> str:
        at, agent = HISTORY_START_S + number * YEAR_S // size.conversations, {"from": "agent"}
        messages = [
            {"at": at, "from": "customer", "html": f"<p>{text(12)}</p>"},
            {"at": at + 60, **agent, "internal": True, "text": text(6)},
            {"at": at + 90, **agent, "internal": False, "text": text(12)},
        ]
        customer = {"email": f"c{random.randrange(size.conversations // 3)}@example.com"}
        return json.dumps({"id": number, "customer": customer, "messages": messages})

    files = {
        "contacts.csv": ["email,name", *(f"p{n}@example.com,{name(n)}" for n in range(size.contacts))],
        "agents.csv": ["name,nick,capacity", *(f"new{n},{name(n)},2" for n in range(size.entries))],
        "responses.csv": ["name,text", *(f"r{n},{text(30)}" for n in range(size.entries))],
        "chats.jsonl": map(chat, range(size.conversations)),
    } | {f"articles/a{n}.md": [f"# {text(4)}", text(300)] for n in range(size.entries)}
    (node.inputs / "articles").mkdir(parents=True)
    for path, lines in files.items():
        (node.inputs / path).write_text("\n".join(lines) + "\n")


def add_open_conversation(node: Deployment, number: int) -> None:
    """Of 20 conversations, one needs a follow-up, six are parked, six are in the team inbox, and seven wait."""
    scene, share = Scene(node), number % 20
    scene.open("chat" if share == 0 or share > 12 else "messages" if share <= 6 else "team")
    if share == 0:
        scene.call("POST /v1/sessions/{session}/close", None, "customer", "public")
    elif share <= 6:
        due = datetime.now(UTC) + timedelta(hours=24 + number % 600)
        scene.call("POST /v1/sessions/{session}/park", {"workbin": "returns", "due": due.isoformat()})


def populate(node: Deployment) -> None:
    node.configure()
    write_inputs(node)
    scene = Scene(node)
    file = scene.call("POST /v1/response-files", "{text}", listener="ops")
    scene.library = (
        f'files = {{ "terms.txt" = "{file}" }}\n[response.terms]\ntext = "Terms"\nfile = "terms.txt"\n'
    )
    scene.call("PUT /v1/responses", "{library}", listener="ops", match="responses_version")
    for line in (
        "import contacts contacts.csv",
        "import responses responses.csv",
        "knowledge import articles",
    ):
        Command(line).run(node, node.inputs, (remote(node), None))
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(lambda number: add_open_conversation(node, number), range(node.size.open)))
    node.wait_until_indexed()
    for day in range((node.end - node.begin).days):
        date = node.begin + timedelta(days=day)
        records = node.call(f"/v1/records?from={date:%F}&to={date + timedelta(days=1):%F}&limit=50")[
            "records"
        ]
        node.records += [record for record in records if record.get("contact_id")]
