"""Redaction and the subject access export, whose ZIP file Python's reader must accept."""

import io
import json
import zipfile

from harness import KEY, node, until

CONFIGURATION = """
[privacy]

[service.uploads]
unit = "demo"
queue = "support"
files = { with_agent = false }
"""


def tour(documents):
    with node(documents, CONFIGURATION) as listeners:
        public, staff = listeners["public"], listeners["staff"]
        body = {"service": "uploads", "contact": {"email": "kim@example.com"}}
        created = public.request("POST /v1/sessions", status=201, json=body).json()
        path, token = f"/v1/sessions/{created['session']}", created["token"]
        public.request(f"POST {path}/files?name=Grüße.txt", token, None, content="Hallo").raise_for_status()
        # Python also counts Unicode scalar values.
        text = "😀 pin 1234"
        seq = public.request(f"POST {path}/messages", token, json={"id": "m", "text": text}).json()["seq"]
        ranges = [{"start": text.index("1234"), "end": len(text)}]
        staff.request(f"POST {path}/messages/{seq}/redact", KEY, json={"ranges": ranges})
        assert public.request(f"GET {path}/events", token).json()["events"][-1]["ranges"] == ranges
        until(
            "the contact",
            lambda: staff.request("GET /v1/admin/contacts?q=kim@example.com", KEY).json()["contacts"],
        )

        request = {"session": created["session"], "internal": True}
        response = staff.request("POST /v1/admin/access-exports", KEY, json=request)
        with zipfile.ZipFile(io.BytesIO(response.content)) as archive:
            assert archive.testzip() is None
            [conversation] = json.loads(archive.read("manifest.json"))["conversations"]
            transcript = json.loads(archive.read(f"{conversation['folder']}/transcript.json"))
            assert "😀 pin ****" in [event.get("text") for event in transcript["events"]]
            [file] = transcript["files"].values()
            assert file["path"].endswith("Grüße.txt")
            assert archive.read(f"{conversation['folder']}/{file['path']}") == b"Hallo"
