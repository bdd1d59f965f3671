"""Exports a conversation with a file, and imports it into another node."""

from harness import KEY, node, until

CONFIGURATION = """
[privacy]

[service.uploads]
unit = "demo"
queue = "support"
files = { with_agent = false }
"""
RECORDS = "/v1/admin/records"


def start(ops, action):
    def attempt():
        return ops.request(f"POST {RECORDS}/runs", KEY, None, json={"action": action}).json().get("run")

    return until("the run", attempt)


def tour(documents):
    with node(documents, CONFIGURATION) as source, node(documents, CONFIGURATION) as target:
        public, old, new = source["public"], source["ops"], target["ops"]
        created = public.request("POST /v1/sessions", status=201, json={"service": "uploads"}).json()
        path, token = f"/v1/sessions/{created['session']}", created["token"]
        public.request(f"POST {path}/files?name=order.txt", token, None, content="Hello").raise_for_status()
        public.request(f"POST {path}/close", token, json={})

        reading, writing = start(old, "export"), start(new, "import")
        page = f"GET {RECORDS}/sections/conversations?run={reading}"
        [exported] = until("the record", lambda: old.request(page, KEY).json()["entries"])
        batch = {"entries": [exported["entry"]]}
        [result] = new.request(f"POST {RECORDS}/entries?run={writing}", KEY, json=batch).json()["results"]
        [file] = result["missing_files"]

        file = f"{RECORDS}/files/{created['session']}/{file}"
        content = old.request(f"GET {file}?run={reading}", KEY).content
        binary = {"Content-Type": "application/octet-stream"}
        new.request(f"PUT {file}?run={writing}", KEY, 422, headers=binary, content=b"Hallo")
        new.request(f"PUT {file}?run={writing}", KEY, 204, headers=binary, content=content)
        new.request(f"POST {RECORDS}/runs/finish?run={writing}", KEY, 204, json={"entries": 1, "problems": 0})
