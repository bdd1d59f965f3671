"""Verifies event webhooks and their replay with the Standard Webhooks library, during a rotation of secrets."""
# pip: standardwebhooks

import base64
import hashlib
import http.server
import json
import os
import queue
import sys
import tempfile
import threading
import urllib.request
from pathlib import Path

from standardwebhooks.webhooks import Webhook, WebhookVerificationError

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import launcher

KEY = "hk_" + os.urandom(32).hex()
SECRETS = ["whsec_" + base64.b64encode(os.urandom(24)).decode() for _ in range(3)]
TEXT = 'Grüße, 世界 \U0001f44b "quoted"\nsecond line'
requests = queue.Queue()


class Consumer(http.server.BaseHTTPRequestHandler):
    """Rejects its first request, so that a retry is verified too."""

    status = 503

    def do_POST(self):
        requests.put((self.rfile.read(int(self.headers["Content-Length"])), dict(self.headers)))
        self.send_response(Consumer.status)
        Consumer.status = 204
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def configuration(port):
    return f"""
        [unit.shop]
        title = "Shop"
        [queue.shop]
        unit = "shop"
        [service.shop]
        unit = "shop"
        queue = "shop"
        flow = "quiet"
        [[flow.quiet]]
        step = "hold"
        wait = "1h"
        [[flow.quiet]]
        step = "agent"
        queue = "shop"
        [key.admin]
        key_sha256 = "{hashlib.sha256(KEY.encode()).hexdigest()}"
        roles = ["admin"]
        units = ["shop"]
        [webhook.crm]
        url = "http://127.0.0.1:{port}/crm"
        secret = "{SECRETS[0]}"
        previous_secret = "{SECRETS[1]}"
        events = ["created", "message", "closed", "stopped"]
        audience = "staff"
    """


def post(url, body, token=None):
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(urllib.request.Request(url, json.dumps(body).encode(), headers), timeout=30) as response:
        return json.load(response)


def is_rejected(secret, body, headers):
    try:
        Webhook(secret).verify(body, headers)
    except WebhookVerificationError:
        return True
    return False


def verified(count):
    """The id and payload of the next requests, each of which both secrets and no other must verify."""
    payloads = []
    for _ in range(count):
        body, headers = requests.get(timeout=30)
        payload = Webhook(SECRETS[0]).verify(body, headers)
        assert Webhook(SECRETS[1]).verify(body, headers) == payload
        assert is_rejected(SECRETS[2], body, headers) and is_rejected(SECRETS[0], body + b" ", headers)
        payloads.append((headers["webhook-id"], payload))
    return payloads


def check(urls):
    created = post(f"{urls['public']}/v1/sessions", {"service": "shop", "nick": "Cleo", "text": TEXT})
    post(f"{urls['public']}/v1/sessions/{created['session']}/close", {}, created["token"])
    rejected, *accepted = verified(5)
    assert rejected == accepted[0]
    types = [payload["type"] for _, payload in accepted]
    assert types == ["session.created", "session.message", "session.closed", "session.stopped"], types
    assert accepted[1][1]["data"]["event"]["text"] == TEXT
    replayed = post(f"{urls['staff']}/v1/webhooks/crm/replay", {"session": created["session"]}, KEY)
    assert replayed == {"sent": 4, "next": None} and verified(4) == accepted, replayed
    print("9 requests verified")


def main():
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Consumer)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "center.toml").write_text(configuration(server.server_port))
        with launcher.Node([os.environ["HOLDFAST_BIN"]], directory) as node:
            check(node.addresses)


main()
