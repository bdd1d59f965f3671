"""The routes and events of actions, checked against the documents."""

import http.server
import json
import threading

from harness import KEY, node

CONFIGURATION = """
[webhook.shop]
url = "http://127.0.0.1:PORT"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[bot.shop]
url = "http://127.0.0.1:PORT"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
actions = ["refund"]
[action.refund]
webhook = "shop"
units = ["demo"]
description = "Refunds an order."
parameters = '{"type": "object"}'
approve_if = "true"
[service.shop]
unit = "demo"
queue = "support"
flow = "shop"
[[flow.shop]]
step = "agent"
queue = "support"
bot = "shop"
"""


class Shop(http.server.BaseHTTPRequestHandler):
    """A bot that always proposes a refund, and a receiver that always fails."""

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["content-length"])))
        self.send_response(500 if request["type"] == "action.call" else 200)
        self.end_headers()
        self.wfile.write(b'{"acts": [{"action": "refund", "arguments": {}}]}')

    def log_message(self, *_):
        pass


def wait_for(staff, path, step):
    seq = 0
    for _ in range(30):
        page = staff.request(f"GET {path}/events?from={seq}&wait=1", KEY).json()
        seq = page["next"]
        for event in page["events"]:
            if event["type"] == "action" and event["step"] == step:
                return event["proposal"]
    raise AssertionError(f"no action reached the step {step}")


def tour(documents):
    shop = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Shop)
    threading.Thread(target=shop.serve_forever, daemon=True).start()
    with shop, node(documents, CONFIGURATION.replace("PORT", str(shop.server_address[1]))) as listeners:
        staff = listeners["staff"]
        sign_in = {"agent": "sue", "password": "holdfast-demo", "device": "test"}
        sue = staff.request("POST /v1/sign-in", None, json=sign_in).json()["token"]
        assert not staff.request("POST /v1/admin/actions/refund/test", sue, json={}).json()["sent"]
        for decision in ("decline", "approve"):
            chat = {"service": "shop", "nick": "Kim", "text": "Refund, please"}
            created = listeners["public"].request("POST /v1/sessions", None, 201, json=chat).json()
            path = f"/v1/sessions/{created['session']}"
            proposal = wait_for(staff, path, "proposed")
            staff.request(f"POST {path}/actions/{proposal}/{decision}", sue, json={})
            staff.request(f"POST {path}/actions/{proposal}/{decision}", sue, 409, json={})
            wait_for(staff, path, "ended")
        assert staff.request(f"GET {path}/actions", sue).json()["actions"][0]["name"] == "refund"
        staff.request(f"POST {path}/actions", sue, 409, json={"action": "refund"})
        staff.request(f"POST {path}/actions/{proposal}/outcome", sue, json={"happened": False})
        staff.request(f"POST {path}/actions", sue, json={"action": "refund"})
        wait_for(staff, path, "resolved")
        shop.shutdown()
