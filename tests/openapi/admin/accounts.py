"""Links, the second factor and an agent's preferences."""

import base64
import hmac
import time
from urllib.parse import parse_qsl, urlsplit

from harness import KEY, node

ANN = {"agent": "ann", "password": "a new password"}
TABLES = """
[accounts]
staff_push = true
[push.web]
key = "-----BEGIN PRIVATE KEY-----"
subject = "mailto:ops@example.com"
hosts = ["push.invalid"]
"""


def tour(documents):
    with node(documents, TABLES) as listeners:
        link(listeners["staff"])
        second_factor(listeners["staff"])


def link(staff):
    staff.request("POST /v1/sign-in/forgot-password", None, 204, json={"agent": "ann"})
    created = staff.request(
        "POST /v1/admin/agents/ann/link", KEY, json={"staff_url": "https://example.com"}
    ).json()
    assert created["emailed_to"] is None
    key = dict(parse_qsl(urlsplit(created["url"]).fragment))
    key["expires"] = int(key["expires"])
    staff.request("POST /v1/sign-in/link", json=key)
    staff.request("POST /v1/sign-in/link/password", None, 204, json={"link": key, "new": ANN["password"]})


def current_code(secret):
    tag = hmac.digest(base64.b32decode(secret), (int(time.time()) // 30).to_bytes(8), "sha1")
    return f"{int.from_bytes(tag[tag[-1] % 16 :][:4]) % 2**31 % 10**6:06}"


def preferences(staff, token):
    view = {"name": "Refunds", "filters": {"tag": "refund"}}
    staff.request("POST /v1/agents/me/views", token, 204, json=view)
    assert staff.request("GET /v1/agents/me/views", token).json()["views"][0]["name"] == "Refunds"
    staff.request("DELETE /v1/agents/me/views?name=Refunds", token, 204)
    quiet = {"zone": "Europe/Berlin", "from": "18:00", "until": "08:00", "days": [6, 7]}
    staff.request("PUT /v1/agents/me/notifications", token, 204, json={"quiet_hours": quiet})
    key = staff.request("GET /v1/agents/me/notifications", token).json()["push_key"]
    # Nothing is assigned, so nothing is sent to this endpoint.
    device = {"endpoint": "https://push.invalid/a", "p256dh": key, "auth": "A" * 22}
    staff.request("PUT /v1/agents/me/push", token, 204, json=device)
    staff.request("DELETE /v1/agents/me/push", token, 204)


def second_factor(staff):
    secret = staff.request("POST /v1/sign-in/second-factor/secret", json=ANN).json()["secret"]
    app = {"secret": secret, "code": current_code(secret)}
    codes = staff.request("POST /v1/sign-in/second-factor/enable", json=ANN | app).json()["recovery_codes"]
    token = staff.request("POST /v1/sign-in/second-factor", json=ANN | {"code": codes[0]}).json()["token"]
    staff.request("PUT /v1/agents/me/language", token, 204, json={"language": "de"})
    staff.request("PUT /v1/agents/me/signature", token, 204, json={"signature": "**Ann**"})
    staff.request("PUT /v1/agents/me/away", token, 204, json={"until": None})
    preferences(staff, token)
    assert staff.request("GET /v1/agents/me/account", token).json()["recovery_codes"] == 9
    own = "POST /v1/agents/me/second-factor"
    codes = staff.request(f"{own}/recovery-codes", token, json={"code": codes[1]}).json()["recovery_codes"]
    staff.request(f"{own}/remove", token, 204, json={"code": codes[0]})
    assert not staff.request("GET /v1/admin/agents/ann/account", KEY).json()["second_factor"]
    staff.request("DELETE /v1/admin/agents/ann/second-factor", KEY, 204)
