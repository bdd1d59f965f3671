"""The audit log, password changes, sign-outs and integrations."""

import socket

from harness import KEY, PASSWORD, node

CONFIGURATION = """
[privacy]

[webhook.crm]
url = "http://127.0.0.1:PORT/events"
secret = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="
"""


def tour(documents):
    # A port that refuses connections stands for a webhook that is unavailable.
    with socket.socket() as webhook:
        webhook.bind(("127.0.0.1", 0))
        with node(documents, CONFIGURATION.replace("PORT", str(webhook.getsockname()[1]))) as listeners:
            passwords(listeners["staff"])
            integrations(listeners["staff"])
            audit_log(listeners["staff"])


def passwords(staff):
    token = staff.sign_in("ann")
    change = {"current": PASSWORD, "new": "a new password"}
    staff.request("POST /v1/agents/me/password", token, 403, json=change | {"current": "wrong"})
    staff.request("POST /v1/agents/me/password", token, json=change)
    staff.request("POST /v1/admin/agents/ann/sign-out", KEY, 204)


def integrations(staff):
    assert not staff.request("POST /v1/admin/integrations/webhook/crm/test", KEY).json()["ok"]
    [crm] = staff.request("GET /v1/admin/integrations", KEY).json()["integrations"]
    assert crm["status"] == "failing", crm


def audit_log(staff):
    assert staff.request("GET /v1/admin/audit?limit=1", KEY).json()["cursor"]
    assert "password_change" in staff.request("GET /v1/admin/audit?format=csv", KEY).text
