"""The routes and events of actions, checked against the documents."""

import json

from harness import KEY, launcher, node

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


def respond(request):
    """A bot that always proposes a refund, and a receiver that always fails."""
    status = 500 if json.loads(request.body)["type"] == "action.call" else 200
    return status, {"acts": [{"action": "refund", "arguments": {}}]}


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
    shop = launcher.MockServer(respond)
    with shop, node(documents, CONFIGURATION.replace("PORT", str(shop.server_port))) as listeners:
        staff = listeners["staff"]
        sue = staff.sign_in("sue", device="test")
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
