"""Web Push from a real node: http_ece decrypts the payload, and py-vapid verifies the token."""
# pip: http-ece py-vapid pyjwt

import base64
import json
import os
import queue
import subprocess
import sys
from pathlib import Path

import http_ece
import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key
from py_vapid import Vapid02

sys.path.insert(0, str(Path(__file__).parents[1] / "outbound"))
from harness import Customer, launcher, node, request

TEXT = "Grüße 👋 from the shop"
received = queue.Queue()


def push_service(request):
    received.put((request.headers, request.body))
    return 201, ""


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def point(key):
    return base64url(key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint))


service = launcher.MockServer(push_service)
host = f"127.0.0.1:{service.server_port}"
# The command of docs/administration/push.md.
pem = subprocess.check_output(
    ["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"]
)
tables = f"""
[service.help.timers]
absent_after = "1s"
[push.web]
key = '''{pem.decode()}'''
subject = "mailto:ops@example.com"
hosts = ["{host}"]
text = true
"""
browser, auth = ec.generate_private_key(ec.SECP256R1()), os.urandom(16)
with node(tables, ['wait = "2s"', f'say = "{TEXT}"', 'wait = "1h"']) as url:
    vapid = load_pem_private_key(pem, None)
    assert request(f"{url}/v1/services/help")["vapid_key"] == point(vapid)
    customer = Customer(url)
    body = {
        "kind": "web",
        "endpoint": f"http://{host}/a",
        "keys": {"p256dh": point(browser), "auth": base64url(auth)},
    }
    request(f"{customer.url}/push/d", body, customer.token, method="PUT")

    headers, encrypted = received.get(timeout=30)
    assert Vapid02.verify(headers["Authorization"])
    token = headers["Authorization"].removeprefix("vapid t=").split(",")[0]
    claims = jwt.decode(token, vapid.public_key(), algorithms=["ES256"], audience=f"http://{host}")
    assert claims["sub"] == "mailto:ops@example.com", claims
    payload = json.loads(
        http_ece.decrypt(encrypted, private_key=browser, auth_secret=auth, version="aes128gcm")
    )
    assert (payload["body"], payload["unread"]) == (TEXT, 1), payload
    resumed = request(f"{customer.url}/resume", {"token": payload["url"].split("&resume=")[1]})
    assert resumed["session"] == payload["session"]
print("push: http_ece decrypted the payload, and py-vapid and PyJWT verified the token")
