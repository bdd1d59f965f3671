"""Verifies event webhooks and their replay with the Standard Webhooks library, during a rotation of secrets."""
# pip: standardwebhooks

import base64
import os
import queue
import sys
from pathlib import Path

from standardwebhooks.webhooks import Webhook, WebhookVerificationError

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import launcher
from launcher import KEY_SHA256

SECRETS = ["whsec_" + base64.b64encode(os.urandom(24)).decode() for _ in range(3)]
TEXT = 'Grüße, 世界 \U0001f44b "quoted"\nsecond line'
requests = queue.Queue()
# The consumer rejects its first request, so that a retry is verified too.
statuses = iter([503])


def consume(request):
    requests.put((request.body, dict(request.headers)))
    return next(statuses, 204), ""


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
        key_sha256 = "{KEY_SHA256}"
        roles = ["admin"]
        units = ["shop"]
        [webhook.crm]
        url = "http://127.0.0.1:{port}/crm"
        secret = "{SECRETS[0]}"
        previous_secret = "{SECRETS[1]}"
        events = ["created", "message", "closed", "stopped"]
        audience = "staff"
    """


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


def check(node):
    created = node.call("/v1/sessions", {"service": "shop", "nick": "Cleo", "text": TEXT}, None, "public")
    node.call(f"/v1/sessions/{created['session']}/close", {}, created["token"], "public")
    rejected, *accepted = verified(5)
    assert rejected == accepted[0]
    types = [payload["type"] for _, payload in accepted]
    assert types == ["session.created", "session.message", "session.closed", "session.stopped"], types
    assert accepted[1][1]["data"]["event"]["text"] == TEXT
    replayed = node.call("/v1/webhooks/crm/replay", {"session": created["session"]})
    assert replayed == {"sent": 4, "next": None} and verified(4) == accepted, replayed
    print("9 requests verified")


with (
    launcher.MockServer(consume) as consumer,
    launcher.Node([os.environ["HOLDFAST_BIN"]], center=configuration(consumer.server_port)) as started,
):
    check(started)
