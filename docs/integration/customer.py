"""A customer chat for the terminal, which follows the rules in client-drill.md. Needs Python 3.15."""

import argparse
import json
import os
import random
import secrets
import sys
import threading
import time
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

POLL_SECONDS = 5


class Chat:
    def __init__(self, url, service, file):
        self.url, self.file, self.position = url.rstrip("/"), file, 0
        self.changed = threading.Condition()
        self.state = {"key": secrets.token_hex(16), "outbox": []}
        if file.exists():
            self.state = json.loads(file.read_text())
        if "session" not in self.state:  # Rule 1
            self.save()
            self.state |= self.request("/v1/sessions", {"service": service})
            self.save()
        self.path = f"/v1/sessions/{self.state['session']}"

    def save(self):
        """Rule 6. The file is replaced atomically, and is private because it holds the token."""
        temporary = f"{self.file}.new"
        with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
            json.dump(self.state, file)
            file.flush()
            os.fsync(file)
        os.replace(temporary, self.file)

    def request(self, path, body=None, wait=0):
        """Rules 3 and 5. urllib has no connection pool to discard."""
        headers = {"Content-Type": "application/json"}
        if "token" in self.state:
            headers["Authorization"] = f"Bearer {self.state['token']}"
        else:
            headers["Idempotency-Key"] = self.state["key"]
        data = json.dumps(body).encode() if body else None
        backoff = 0.1
        while True:
            try:
                with urlopen(Request(self.url + path, data, headers), timeout=wait + 3) as response:
                    return json.load(response)
            except HTTPError as error:
                if error.code < 500 and error.code not in (408, 429):
                    raise
                retry_after = error.headers.get("Retry-After", "")
            except (OSError, HTTPException, json.JSONDecodeError):
                retry_after = ""
            time.sleep(int(retry_after) if retry_after.isdigit() else random.uniform(backoff / 2, backoff))
            backoff = min(backoff * 2, 4)

    def send(self, text):
        with self.changed:
            self.state["outbox"].append({"id": secrets.token_hex(16), "text": text, "after": self.position})
            self.save()
            self.changed.notify()

    def deliver(self):
        """Rule 2."""
        while True:
            with self.changed:
                message = self.changed.wait_for(lambda: self.state["outbox"])[0]
            try:
                self.request(f"{self.path}/messages", message)
            except HTTPError as error:
                print(f"Not sent ({error}): {message['text']}", file=sys.stderr)
            with self.changed:
                self.state["outbox"].pop(0)
                self.save()

    def messages(self):
        """Rule 4. Each run reads the chat from its beginning."""
        while True:
            query = f"from={self.position}&wait={POLL_SECONDS}"
            page = self.request(f"{self.path}/events?{query}", wait=POLL_SECONDS)
            self.position = page["next"]
            for event in page["events"]:
                if event["type"] == "closed":
                    return
                if event["type"] == "message":
                    yield event.get("by") == self.state["party"], event["text"]


def read_keyboard(chat):
    with open(0, closefd=False) as keyboard:
        for line in keyboard:
            if line.strip():
                chat.send(line.strip())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url", help="the public listener")
    parser.add_argument("service")
    parser.add_argument("file", type=Path, help="stores the chat; delete it to start a new one")
    parser.add_argument("--echo", action="store_true", help="send back each agent message, for the drill")
    options = parser.parse_args()
    chat = Chat(options.url, options.service, options.file)
    threading.Thread(target=chat.deliver, daemon=True).start()
    if not options.echo:
        threading.Thread(target=read_keyboard, args=[chat], daemon=True).start()
    for own, text in chat.messages():
        print(f"{'You' if own else 'Agent'}: {text}", flush=True)
        if options.echo and not own:
            chat.send(text)
    print("The chat has ended.")
    for message in list(chat.state["outbox"]):
        print(f"Not confirmed: {message['text']}", file=sys.stderr)


if __name__ == "__main__":
    try:
        main()
    except HTTPError as error:
        sys.exit(f"{error}: {error.read().decode(errors='replace')}")
