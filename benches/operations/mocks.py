"""The external systems in `center.toml`. They listen on loopback, and respond at once."""

import contextlib
import email
import email.policy
import itertools
import socketserver
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler

import launcher

EMAIL = (
    b"From: kim@example.org\r\nMessage-ID: <1@example.org>\r\nContent-Type: text/html\r\n\r\n<b>Broken</b>"
)
FETCHED = (
    b'* 1 FETCH (UID 1 INTERNALDATE "01-Jan-2026 00:00:00 +0000" RFC822.SIZE %d BODY[]<0> {%d}\r\n%s)\r\n'
)
IMAP_DATA = {
    b"LIST": b'* LIST (\\Junk) "." "Junk"\r\n',
    b"SEARCH": b"* SEARCH 1\r\n",
    b"FETCH": FETCHED % (len(EMAIL), len(EMAIL), EMAIL),
}
SMTP_REPLIES = {b"EHLO": b"250-mock\r\n250 AUTH PLAIN\r\n", b"AUTH": b"235 ok\r\n"}
texts_by_recipient: dict[str, str] = {}
pending_turns: list[str] = []


def respond(request: BaseHTTPRequestHandler) -> tuple[int, object]:
    """The partner rejects every message, and the shop fails every action."""
    match request.path.split("/")[1]:
        case "model":
            return 200, {"choices": [{"message": {"content": "It is free [1]."}}]}
        case "later":
            pending_turns.append(request.headers["webhook-id"])
            return 202, ""
        case "bot":
            return 200, {"acts": [{"action": "refund", "arguments": {}}]}
        case "partner":
            return 400, ""
        case "shop":
            return 500, ""
    return 200, ""


class Imap(socketserver.StreamRequestHandler):
    """Each folder always has the same email."""

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.wfile.write(b"* OK ready\r\n")
            for tag, *words in filter(None, map(bytes.split, self.rfile)):
                self.wfile.write(b"".join(IMAP_DATA.get(word, b"") for word in words) + tag + b" OK done\r\n")


class Smtp(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.wfile.write(b"220 ready\r\n")
            for line in self.rfile:
                if line.strip() == b"DATA":
                    self.wfile.write(b"354 go ahead\r\n")
                    content = b"".join(itertools.takewhile(lambda line: line != b".\r\n", self.rfile))
                    message = email.message_from_bytes(content, policy=email.policy.default)
                    recipient = message["To"].addresses[0].addr_spec
                    texts_by_recipient[recipient] = message.get_body(["plain"]).get_content()
                self.wfile.write(SMTP_REPLIES.get(line[:4], b"250 ok\r\n"))


@contextlib.contextmanager
def listening(handler: type[socketserver.BaseRequestHandler]) -> Iterator[socketserver.TCPServer]:
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


def start(stack: contextlib.ExitStack) -> dict[str, str]:
    """Returns the addresses by their names in `center.toml`."""
    ports = {
        name: stack.enter_context(listening(handler)).server_address[1]
        for name, handler in (("imap", Imap), ("smtp", Smtp))
    }
    http = stack.enter_context(launcher.MockServer(respond))
    return {"http": http.url} | {name: f"127.0.0.1:{port}" for name, port in ports.items()}
