"""What flows.example.toml talks with, for a demo on this machine: a bot, a CRM, and a mail server that prints its letters.

It checks no signature; the bot of docs/integration/bots.md does. It ends with the program that started it.
"""

import email
import email.policy
import json
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socketserver import StreamRequestHandler, ThreadingTCPServer


def bot(turn: dict) -> dict:
    said = turn["event"].get("text", "").lower()
    if "agent" in said:
        summary = {"system.summary": "Knows the opening hours, and wants a person."}
        return {"acts": [{"say": "I will transfer you to an agent."}, {"set": summary}], "done": "agent"}
    if "thank" in said:
        return {"done": "solved"}
    items = [{"id": "thanks", "title": "No, thank you"}, {"id": "agent", "title": "An agent, please"}]
    return {"acts": [{"say": "We are open from 8 to 20. Anything else?", "content": {"type": "quick_replies", "items": items}}]}


def crm(call: dict) -> dict:
    print("the CRM is told:", call["data"], flush=True)
    return {"customer": {"tier": "gold", "manager": "ann"}}


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        asked = json.loads(self.rfile.read(int(self.headers["content-length"])))
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps(crm(asked) if asked["type"] == "flow.call" else bot(asked)).encode())


class Mail(StreamRequestHandler):
    def handle(self) -> None:
        self.wfile.write(b"220 demo\r\n")
        for command in self.rfile:
            if command.upper().startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                lines = iter(lambda: self.rfile.readline() or b".\r\n", b".\r\n")
                letter = email.message_from_bytes(b"".join(lines), policy=email.policy.default)
                print(f"a letter to {letter['to']}: {letter['subject']}\n{letter.get_body(['plain']).get_content()}", flush=True)
            self.wfile.write(b"250 ok\r\n")


def main() -> None:
    ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
    parent = os.getppid()
    for server, port, handler in [(ThreadingHTTPServer, 8000, Webhook), (ThreadingHTTPServer, 8001, Webhook), (ThreadingTCPServer, 8025, Mail)]:
        threading.Thread(target=server(("127.0.0.1", port), handler).serve_forever, daemon=True).start()
    try:
        while os.getppid() == parent:
            time.sleep(0.2)
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
