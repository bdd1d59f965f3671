"""Packed content, email that gets no automatic reply, and providers' quirks, which a proxy adds to the servers."""

import io
import re
import struct
import subprocess
import time
import unittest
import zipfile

from harness import BINARY, Customers, Node, answer_of, attach, channel, compose, having, text_of, until
from servers import PASSWORD, MailServers, Proxy, read_listed

TABLES = """
[service.ask]
unit = "demo"
queue = "support"
async = true
flow = "ask"
[[flow.ask]]
step = "ask"
ask = "Which order?"
save = "customer.order"
[[flow.ask]]
step = "wait"
queue = "support"
"""


def setUpModule():
    global servers, node, customers, imap, smtp
    servers = unittest.enterModuleContext(MailServers(["help", "ask", "quirk", "rotating"]))
    imap, smtp = Proxy(servers.ports["imap"]), Proxy(servers.ports["smtp"])
    imap.answer = smtp.answer = lambda _: None
    relay = {"smtp": f"smtp://127.0.0.1:{smtp.port}?tls=none", "password": None, "imap_password": PASSWORD}
    oauth = {"oauth_token_url": servers.oauth.url, "oauth_client_id": "rotating", "oauth_client_secret": "s"}
    tables = [
        TABLES,
        channel(servers, "help"),
        channel(servers, "ask", service="ask"),
        channel(servers, "quirk", imap=f"imap://127.0.0.1:{imap.port}?tls=none", **relay),
        channel(servers, "rotating", oauth_refresh_token="first", **relay, **oauth),
    ]
    node, customers = unittest.enterModuleContext(Node(servers, "".join(tables))), Customers(servers)


def status(expected):
    return until(
        expected, lambda: having(node.call("/v1/channels")["channels"], name="quirk", status=expected)
    )[0]


def files_with(word):
    return [it for it in node.directory.rglob("*") if it.is_file() and word in read_listed(it)]


def openssl(options, content):
    command = f"openssl cms -binary -stream -outform DER {options}".split()
    return subprocess.run(command, input=content, cwd=servers.root, capture_output=True, check=True).stdout


def attach_winmail(message, files):
    content = b"\x78\x9f\x3e\x22\0\0"
    for name, data in files.items():
        for key, value in {0x69002: b"", 0x18010: name.encode() + b"\0", 0x6800F: data}.items():
            content += struct.pack("<BII", 2, key, len(value)) + value + b"\0\0"
    message.add_attachment(content, "application", "ms-tnef", filename="winmail.dat")
    return message


def erase(session):
    contact = node.wait(session, type="identified")[0]["contact_id"]
    erasure = node.call(
        "/v1/admin/erasures", {"contact_id": contact, "reference": "test", "confirmed_count": 1}
    )
    until("the erasure", lambda: node.call(f"/v1/admin/erasures/{erasure['id']}")["status"] != "running")


class Content(unittest.TestCase):
    def test_unpacked_files_are_stored_exported_and_erased(self):
        inner = attach(compose("carrier", "<html>canary attached</html>"), b"canary inner", "inner.txt")
        content = compose("packer", "canary signed")
        attach_winmail(content, {"packed.txt": b"canary packed"})
        content.add_attachment(inner)
        message = compose("packer", "")
        for options in ("-sign -nodetach -signer server.pem -inkey server.key", "-encrypt server.pem"):
            message.add_attachment(openssl(options, bytes(content)), "application", "pkcs7-mime")
        servers.send("help", message)
        session = node.session("packer")
        until("the downloads", lambda: servers.count("help") == 0)
        names = [it["name"] for it in node.wait(session, 2, kind="file")]
        self.assertLessEqual({"packed.txt", "inner.txt"}, set(names))
        self.assertRegex(node.texts(session)[0], "(?s)^canary signed.*From: carrier@.*canary attached")
        subject = {"contact_id": node.wait(session, type="identified")[0]["contact_id"]}
        with zipfile.ZipFile(io.BytesIO(node.call("/v1/admin/access-exports", subject))) as export:
            self.assertLessEqual(
                {b"canary packed", b"canary inner"}, set(map(export.read, export.namelist()))
            )
        self.assertTrue(files_with(b"canary packed"))
        erase(session)
        node.stop()
        self.addCleanup(node.start)
        command = [BINARY, "store", "compact", "--data", "data"]
        subprocess.run(command, cwd=node.directory, env=node.env, check=True, stdout=subprocess.DEVNULL)
        self.assertEqual(files_with(b"canary"), [])

    def test_old_email_and_robots_reach_an_agent_without_an_automatic_reply(self):
        abuse = attach(compose("abuse", "A user complained."), b"Feedback-Type: abuse")
        abuse.set_type("multipart/report")
        abuse.set_param("report-type", "feedback-report")
        away = compose("away", "Please call me.", Auto_Submitted="auto-replied")
        report = compose("mx", "Hi", "Undeliverable: Order", dmarc="none")
        servers.send("ask", abuse, away, compose("no-reply", "Hi"), report)
        servers.place("ask", compose("old", "Question"), time.time() - 3 * 86400)
        for name in ("abuse", "away", "no-reply", "mx", "old"):
            (session,) = until(
                name,
                lambda key=f"{name}@": [it for it, to in node.addresses_by_session().items() if key in to],
            )
            node.wait(session, type="queued")
            self.assertEqual((node.events(session, outcome="sent"), customers.emails(name)), ([], []))

    def test_wording_does_not_make_an_authenticated_person_a_robot(self):
        emails = {
            "parcel": compose("parcel", "Where is it?", "Delivery failure: order 7"),
            "chairs": compose("chairs", "Will you get more?", "Out of office chairs"),
            "pasted": compose("pasted", "The shop says 550 5.1.1 unknown user"),
        }
        servers.send(
            "ask", *emails.values(), compose("it@shop.test", "Help", "Returned mail: why", dmarc="none")
        )
        for name in emails:
            self.assertIn("Which order?", text_of(customers.wait(name)))
        node.wait(node.session("unverified:it@shop.test"), outcome="sent")

    def test_a_responder_without_headers_is_not_greeted(self):
        subjects = {
            "gone": "Automatic reply: Order",
            "beach": "Out of Office",
            "trip": "Out of office until May",
        }
        servers.send("ask", *(compose(name, "I am away", subject) for name, subject in subjects.items()))
        for name in subjects:
            session = node.session(f"{name}@customer.test")
            node.wait(session, type="queued")
            self.assertEqual((node.events(session, outcome="sent"), customers.emails(name)), ([], []))

    def test_a_container_with_a_rejected_file_is_not_stored(self):
        message = compose("smuggler", "See the emails")
        message.add_attachment(
            attach(compose("a", "Run it"), b"MZ\x90\0" + bytes(99), "a.exe"), filename="bad.eml"
        )
        message.add_attachment(attach(compose("b", "Read it"), b"Notes"), filename="good.eml")
        servers.send("help", message)
        session = node.session("smuggler")
        until("the downloads", lambda: servers.count("help") == 0)
        self.assertCountEqual(
            [it["name"] for it in node.events(session, kind="file")], ["good.eml", "notes.txt"]
        )

    def test_a_saved_email_is_read_in_any_encoding(self):
        for encoding, line_end in (("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("ascii", "\r")):
            inner = attach(compose("carrier", "It is lost"), b"Receipt")
            del inner["Authentication-Results"]
            saved = bytes(inner).decode().replace("\r\n", line_end).encode(encoding)
            message = compose(encoding, "See the email")
            message.add_attachment(saved, "application", "octet-stream", filename="saved.eml")
            servers.send("help", message)
            session = node.session(encoding)
            self.assertRegex(node.texts(session)[0], "(?s)From: carrier@.*It is lost")
            self.assertEqual(
                node.download(session, node.wait(session, name="notes.txt", kind="file")[0]), b"Receipt"
            )

    def test_the_review_list_hides_what_was_redacted_or_erased(self):
        def listed():
            return {(it["from"], it["subject"]) for it in node.call("/v1/channels/ask/review")["emails"]}

        for name in ("open", "closed", "erased"):
            head = bytes(compose(name, "", f"PIN {name}")).partition(b"Content-Type")[0]
            servers.place("ask", head + b"Content-Type: multipart/mixed\r\n\r\nText")
        servers.place("ask", compose("ask@shop.test", "Done", "Re: PIN erased"))
        until("the moves", lambda: servers.count("ask", "Review") == 4)
        self.assertIn(("erased@customer.test", "PIN erased"), listed())
        node.act(node.session("closed"), "close")
        node.wait(node.session("closed"), type="stopped")
        for session in map(node.session, ("open", "closed")):
            (seq,) = [
                it["seq"] for it in node.events(session, type="data") if "customer.subject" in it["set"]
            ]
            body = {"field": "data.customer.subject", "ranges": [{"start": 0, "end": 3}]}
            node.call(f"/v1/sessions/{session}/messages/{seq}/redact", body)
        erase(node.session("erased"))
        redacted = {(f"{name}@customer.test", f"*** {name}") for name in ("open", "closed")}
        self.assertEqual(listed(), redacted | {("ask@shop.test", None)})

    def test_a_flow_reads_an_answer_without_its_signature(self):
        servers.send("ask", compose("cora", "Question"))
        text = "4711\n\nCora Miller\nFirm Ltd\n\nThis email is confidential."
        servers.send("ask", compose("cora", text, parent=customers.wait("cora")))
        session = node.session("cora")
        node.wait(session, type="queued")
        self.assertIn("4711", [value for it in node.events(session) for value in it.get("set", {}).values()])
        self.assertEqual(node.texts(session)[1], text)

    def test_the_review_folder_is_listed_with_reasons_and_masked_subjects(self):
        servers.place("help", b"Subject: Card 4111 1111 1111 1111\n\nHello")
        until("the move", lambda: servers.count("help", "Review"))
        servers.send("help", *(compose("mailer-daemon", "Failed: 5.1.1") for _ in range(20)))
        until("the moves", lambda: servers.count("help", "Review") == 21)
        page = node.call("/v1/channels/help/review")
        self.assertEqual([it["reason"] for it in page["emails"]], ["unknown_bounce"] * 20)
        path = f"/v1/channels/help/review?cursor={page['cursor']}"
        (last,) = node.call(path)["emails"]
        self.assertEqual((last["reason"], last["subject"]), ("no_sender", "Card **** **** **** 1111"))
        agent = node.sign_in("ann")
        self.assertEqual(node.call(path, token=agent)["emails"], [last | {"subject": None}])


class Providers(unittest.TestCase):
    def respond(self, proxy, responses):
        """The proxy answers the commands that match. `TAG` stands for a command's first word."""

        def answer(data):
            found = next((text for pattern, text in responses.items() if re.search(pattern, data)), None)
            return found and found.replace(b"TAG", data.partition(b" ")[0]) + b"\r\n"

        proxy.answer = answer
        self.addCleanup(responses.clear)
        return responses

    def test_an_email_that_the_server_cannot_read_blocks_no_other(self):
        until("an empty inbox", lambda: servers.count("quirk") == 0)
        self.respond(imap, {b"SEARCH": b"TAG OK none"})
        servers.send("quirk", *(compose("damaged", f"Email {number}") for number in range(4)))
        until("the emails", lambda: servers.count("quirk") == 4)
        servers.renumber("quirk")
        responses = self.respond(
            imap, {rb"FETCH 1000\b|1002 \(BODY": b"TAG NO damaged", b"FETCH 1001 ": b"TAG OK omitted"}
        )
        session = node.session("damaged")
        until("the error", lambda: "does not return" in status("failing")["last_error"]["detail"])
        listed = node.call("/v1/channels/quirk/review")["emails"]
        self.assertEqual([it["reason"] for it in listed], ["unavailable"] * 3)
        self.assertRegex(
            node.call("/metrics", listener="ops"), rb'oldest_timestamp_seconds\{channel="quirk"\} 1'
        )
        responses.clear()
        node.wait(session, 4, email=True)

    def test_a_container_is_fetched_once_for_all_its_files(self):
        commands, files = [], {f"{number}.txt": f"File {number}".encode() for number in range(30)}
        imap.answer = commands.append
        servers.send("quirk", attach_winmail(compose("many", "Thirty files"), files))
        session = node.session("many")
        stored = {it["name"]: node.download(session, it) for it in node.wait(session, 30, kind="file")}
        self.assertEqual(stored, files)
        self.assertEqual(len(re.findall(rb"BODY\.PEEK\[]<[1-9]", b"".join(commands))), 1)

    def test_missing_access_after_the_login_is_a_rejected_login(self):
        self.respond(imap, {b"SELECT|STATUS": b"TAG BAD User is authenticated but not connected."})
        self.assertIn("rejected the login", status("credentials_rejected")["last_error"]["detail"])

    def test_the_connection_test_passes_with_required_id_nested_folders_and_a_broken_move(self):
        self.respond(
            imap, {b"UID MOVE": b"[COPYUID 1 1 1]\r\nTAG OK done", b'"Review"': b"TAG NO invalid name"}
        )
        commands, answer = [], imap.answer
        imap.answer = lambda data: commands.append(data) or answer(data)
        report = node.call("/v1/admin/channels/quirk/check", {})
        self.assertIn("A test email was moved", str(report))
        self.assertIn(b'ID ("name"', b"".join(commands))

    def test_a_sending_quota_alerts_and_is_retried(self):
        servers.send("quirk", compose("quota", "Question"))
        session = node.session("quota")
        self.respond(smtp, {b"^RCPT": b"552 5.2.2 The recipient's mailbox is over quota"})
        node.act(session, "messages", text="Lost")
        node.wait(session, outcome="failed")
        # Microsoft 365 appends diagnostics, far beyond the standard's 512 bytes for a line.
        long_reply = b"554 5.2.2 Mailbox full; " + b"0.35250:0A000000, " * 100
        for number, reply in enumerate(
            [b"550 5.4.5 Limit exceeded", b"554 5.2.2 Mailbox full", long_reply], 1
        ):
            responses = self.respond(smtp, {b"^DATA": reply})
            node.act(session, "messages", text="Answer")
            until("the error", lambda: "sending quota" in status("credentials_rejected")["last_error"]["fix"])
            until(
                "the alert",
                lambda: re.search(
                    rb'delivery_failing\{.*"quirk".*rejected.*\} 1', node.call("/metrics", listener="ops")
                ),
            )
            responses.clear()
            self.assertEqual(answer_of(customers.wait("quota", number)), "Answer")
            status("ok")

    def test_a_long_reply_line_is_read(self):
        servers.send("quirk", compose("verbose", "Question"))
        session = node.session("verbose")
        self.respond(smtp, {b"^RCPT": b"550-5.1.1 " + b"a" * 2000 + b"\r\n550 5.1.1 " + b"b" * 2000})
        node.act(session, "messages", text="Lost")
        node.wait(session, outcome="failed", reason="unreachable")

    def test_a_challenged_token_is_renewed_with_the_latest_refresh_token(self):
        offer = {b"^EHLO": b"250-mx\r\n250 AUTH XOAUTH2"}
        self.respond(smtp, offer | {b"^AUTH": b"334 e30=", rb"\A\r\n\Z": b"535 5.7.8 Not accepted"})
        servers.send("rotating", compose("token", "Question"))
        node.act(node.session("token"), "messages", text="Answer")
        node.wait(node.session("token"), outcome="retrying")
        self.respond(smtp, offer | {b"^AUTH": b"235 Accepted"})
        self.assertEqual(answer_of(customers.wait("token")), "Answer")
        second = f"after-{next(iter(servers.oauth.tokens))}"
        self.assertEqual([it["refresh_token"] for it in servers.oauth.requests[:2]], ["first", second])
        self.assertEqual(files_with(second.encode()), [])
