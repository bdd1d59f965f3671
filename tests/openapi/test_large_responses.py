"""Sends 40 concurrent requests to every route that exports, reports or previews, under a 1 GiB memory limit.

With FULL_SIZE=1 the data is near the documented limits, and each route's results are printed.
"""

import base64
import collections
import contextlib
import datetime
import http.client
import io
import json
import os
import re
import sys
import time
import unittest
import zipfile
from concurrent.futures import ThreadPoolExecutor

from harness import KEY, RELEASE, documents, launcher, until

IS_FULL = bool(os.environ.get("FULL_SIZE"))
CLIENTS = 40
ARTICLES, ROWS, DAYS, MESSAGES, COMMENTS = (5000, 50_000, 365, 150, 3500) if IS_FULL else (3, 5, 1, 1, 0)
CONFIGURATION = """
[privacy]
[knowledge]
[service.bulk]
unit = "demo"
queue = "support"
limits = { events_per_second = 0, burst = 0 }
files = { with_agent = false }
[[flow.night]]
step = "bye"
close = "Closed"
"""
WORDS = re.compile("export|report|preview|statistic|estimate|trial|convert|unanswered")
PREVIEW = "staff POST /v1/admin/import/contacts/preview"


def is_large(path, operation):
    """Whether the OpenAPI document describes an export, a report, a preview or a download."""
    parameters = {parameter["name"] for parameter in operation.get("parameters", [])}
    kinds = set(operation["responses"].get("200", {}).get("content", {}))
    return (
        WORDS.search(f"{path} {operation['operationId']}")
        or operation["summary"].startswith(("Export", "Preview"))
        or parameters & {"dry_run", "format"}
        or kinds - {"application/json", "text/event-stream", "text/plain"}
    )


def period(days):
    today = datetime.datetime.now(datetime.UTC).date()
    return f"from={today - datetime.timedelta(days - 1)}&to={today}"


def articles(count, word):
    # Masks skip internal articles, which saves minutes.
    article = {"text": f"{word * 9} " * 52, "internal": True}
    lines = "\n".join(json.dumps(article | {"id": f"a-{n}", "title": f"Topic {n}"}) for n in range(count))
    return {"files": [{"name": "all.jsonl", "content": base64.b64encode(lines.encode()).decode()}]}


def sheet(rows):
    header = "customer" + "".join(f",attribute.{'long_name_' * 6}{n}" for n in range(18))
    return "\n".join([header, *(f"c{n}" + ",abcdefgh" * 18 for n in range(rows))]).encode()


@unittest.skipUnless(sys.platform == "linux", "needs prlimit")
class LargeResponses(unittest.TestCase):
    def setUp(self):
        self.center = (RELEASE / "center.toml").read_text() + CONFIGURATION + f"#{'x' * 999}\n" * COMMENTS
        program = ["prlimit", f"--data={1 << 30}", os.environ["HOLDFAST_BIN"]]
        self.node, self.token = self.enterContext(launcher.Node(program, center=self.center)), None

    def open(self, line, body=None, base="*"):
        """Sends `LISTENER METHOD PATH`, and returns the response with its body unread."""
        listener, method, path = line.split()
        token = self.token if listener == "public" else KEY
        headers = {"If-Match": base, "Connection": "close"}
        headers |= {"Authorization": f"Bearer {token}"} if token else {}
        address = self.node.addresses[listener].removeprefix("http://")
        connection = http.client.HTTPConnection(address, timeout=900 if IS_FULL else 60)
        # The node discards a rejected body for only 5 seconds. Its error must still be readable.
        with contextlib.suppress(BrokenPipeError, ConnectionResetError):
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)
        return connection.getresponse()

    def call(self, *request):
        with self.open(*request) as response:
            body = response.read()
        self.assertLess(response.status, 300, f"{request[0]}: {body[:300]}")
        return json.loads(body or "null")

    def outcome(self, response):
        """The size of a whole response, or `busy`. Reading a truncated body raises an error."""
        with response:
            body, kind = response.read(), response.headers["Content-Type"]
        if response.status == 503 and IS_FULL:
            self.assertIn(json.loads(body)["code"], ("busy", "unknown"))
            self.assertIn("Retry-After", response.headers)
            return "busy"
        self.assertEqual(response.status, 200, body[:300])
        if kind == "application/json":
            json.loads(body, object_pairs_hook=len)
        elif kind == "application/zip":
            self.assertIsNone(zipfile.ZipFile(io.BytesIO(body)).testzip())
        elif "parquet" in kind:
            self.assertEqual(body[:4] + body[-4:], b"PAR1PAR1")
        return f"{len(body) / 1e6:.1f} MB"

    def conversation(self, messages):
        created = self.call("public POST /v1/sessions", {"service": "bulk"})
        session, self.token = created["session"], created["token"]
        path = f"/v1/sessions/{session}"
        for _ in range(messages):
            self.call(f"public POST {path}/messages", {"text": "€" * 10_000})
        return session, path

    def conversation_requests(self):
        session, path = self.conversation(MESSAGES)
        seq = self.call(f"public POST {path}/files?name=a.txt", b"text " * 5000 * MESSAGES)["seq"]
        file = self.call(f"staff GET {path}/events?from={seq - 1}")["events"][0]["file"]
        for listener in ("public", "staff"):
            yield (f"{listener} GET " + self.call(f"{listener} GET {path}/files/{seq}")["url"],)
            yield (f"{listener} GET {path}/transcript",)
        self.call(f"public POST {path}/close", {})
        start = ("ops POST /v1/admin/records/runs", {"action": "export"})
        run = until("the contact backfill", lambda: json.load(self.open(*start)).get("run"))
        page = f"ops GET /v1/admin/records/sections/conversations?run={run}"

        def archived():
            found = self.call(page)
            return (found["entries"] or "." in (found.get("cursor") or "")) and found

        first = until("the record", archived)
        # A large conversation starts on the next page.
        yield (page if first["entries"] else f"{page}&cursor={first['cursor']}",)
        yield (f"ops GET /v1/admin/records/files/{session}/{file}?run={run}",)
        yield (f"staff GET /v1/records/{session}/transcript?format=xml",)
        yield (f"staff GET /v1/records/{session}/statistics",)
        yield "staff POST /v1/admin/access-exports", {"session": session}
        yield "staff POST /v1/admin/erasures?dry_run=true", {"session": session}
        yield ("ops GET /v1/admin/erasure-export",)

    def report_requests(self):
        step = "15m" if IS_FULL else "day"
        for path in (
            f"statistics?step={step}",
            f"statistics?step={step}&format=csv",
            f"statistics?step={step}&format=parquet",
            "statistics/conversations?metric=closed",
            "statistics/export?dataset=intervals",
            "knowledge/unanswered?unit=demo",
            "records?format=csv",
            "admin/audit?format=csv",
        ):
            yield (f"staff GET /v1/{path}&{period(DAYS)}",)
        yield ("staff GET /v1/statistics/metrics",)
        yield ("staff GET /v1/statistics/backlog",)

    def import_requests(self):
        for word in ("parcel", "refund"):
            files = json.dumps(articles(ARTICLES, word)).encode()
            self.call("staff POST /v1/knowledge/import", files)
        yield ("staff GET /v1/knowledge/export",)
        yield ("ops GET /v1/admin/knowledge/export?version=1",)
        yield "staff POST /v1/knowledge/restore?dry_run=true", {"version": 1}
        yield "staff POST /v1/knowledge/import?dry_run=true", files
        yield "ops POST /v1/admin/knowledge/import?dry_run=true", files
        yield PREVIEW, sheet(ROWS)

    def configuration_requests(self):
        edits = {"edits": [{"section": "agent", "name": "ann", "set": {"nick": "Annie"}}]}
        self.call("staff POST /v1/admin/config/changes", edits, "1")
        self.call("ops PUT /v1/config?force=changes", self.center.encode(), "2")
        self.call("ops PUT /v1/responses", b'[response.hello]\ntext = "Hello"\n', "0")
        for path, body in (
            ("changes", edits),
            ("password-resets", {"agents": ["ann"]}),
            ("reapply", {"version": 3}),
            ("rollback", {"version": 2}),
            ("undo", {"version": 3}),
        ):
            yield f"staff POST /v1/admin/config/{path}?dry_run=true", body, "3"
        yield "staff POST /v1/admin/flows/night/trial", {}
        yield "staff POST /v1/admin/rules/backtest", {"from": "2020-01-01", "to": "2999-01-01"}
        yield "staff POST /v1/admin/flows/night/convert", {"toml": CONFIGURATION[CONFIGURATION.index("[[") :]}
        yield "ops POST /v1/admin/config/retention-estimate", self.center.encode()
        for path in ("config", "config/1", "responses", "responses/1"):
            yield (f"ops GET /v1/{path}",)
        yield ("staff GET /v1/responses",)

    def send_concurrently(self, request):
        began = time.monotonic()
        with ThreadPoolExecutor(CLIENTS) as pool:
            seen = collections.Counter(pool.map(lambda _: self.outcome(self.open(*request)), range(CLIENTS)))
        self.assertLess(seen["busy"], CLIENTS)
        if IS_FULL:
            peak, seconds = int(launcher.memory_mib(self.node.process)), time.monotonic() - began
            print(f"{request[0][:70]}: {dict(seen)}, {seconds:.0f} s, peak {peak} MiB", flush=True)

    def test_each_of_40_concurrent_requests_gets_a_whole_response_or_a_clear_error(self):
        api = documents()
        untested = {
            (listener, route)
            for listener, document in api.items()
            for route, operation in document.operations.items()
            if is_large(route[1], operation)
        }
        groups = (
            self.conversation_requests,
            self.report_requests,
            self.configuration_requests,
            self.import_requests,
        )
        for request in (request for group in groups for request in group()):
            listener, method, path = request[0].split("?")[0].split()
            untested.discard((listener, api[listener].route(method, path)))
            with self.subTest(request[0]):
                self.send_concurrently(request)
        self.assertFalse(untested, "add a request for each of these routes")

    def test_large_responses_are_streamed_and_their_readers_delay_no_small_request(self):
        self.call("staff POST /v1/knowledge/import", articles(400, "parcel"))
        report = f"staff GET /v1/statistics?step=15m&{period(15)}"
        requests = [(report,)] * 4 + [("staff GET /v1/knowledge/export",)] * 2 + [(PREVIEW, sheet(1600))]
        unread = [self.open(*request) for request in requests]
        with ThreadPoolExecutor() as pool:
            waiting = pool.submit(self.call, report)
            self.call(f"staff GET /v1/statistics?step=day&{period(15)}")
            self.call(PREVIEW, sheet(1))
            for request, response in zip(requests, unread, strict=True):
                with self.subTest(request[0]):
                    self.outcome(response)
                    self.assertTrue(response.chunked)
            self.assertEqual(len(waiting.result()["rows"]), 15 * 96)

    def test_concurrent_documents_beyond_the_budget_for_unread_output_arrive_whole(self):
        text = (self.center + f"#{'x' * 999}\n" * (3500 - COMMENTS)).encode()
        self.call("ops PUT /v1/config", text, "1")
        with self.open("ops GET /v1/config") as slow:
            self.send_concurrently(("ops GET /v1/config",))
            self.assertEqual(slow.length, len(text))
            self.assertTrue(slow.read() == text)

    def test_a_transcript_that_has_begun_survives_a_read_timeout(self):
        _, path = self.conversation(110)
        response = self.open(f"public GET {path}/transcript")
        self.call("ops POST /v1/drill", {"drill": "a", "harm": "silent_store", "for_ms": 1000})
        self.assertEqual(self.outcome(response), "3.3 MB")
