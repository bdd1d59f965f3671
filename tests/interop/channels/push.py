"""Web Push from a real node: http_ece decrypts the payload, and py-vapid verifies the token."""
# pip: http-ece py-vapid pyjwt

import base64
import http.server
import json
import os
import queue
import subprocess
import sys
import threading
import urllib.request
from pathlib import Path

import http_ece
import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key
from py_vapid import Vapid02

sys.path.insert(0, str(Path(__file__).parents[1] / "outbound"))
from harness import Customer, node, request

TEXT = "Grüße 👋 from the shop"
received = queue.Queue()


class PushService(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        received.put((self.headers, self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(201)
        self.end_headers()

    def log_message(self, *_):
        pass


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def point(key):
    return base64url(key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint))


service = http.server.HTTPServer(("127.0.0.1", 0), PushService)
threading.Thread(target=service.serve_forever, daemon=True).start()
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
    headers = {"Authorization": f"Bearer {customer.token}", "Content-Type": "application/json"}
    urllib.request.urlopen(
        urllib.request.Request(f"{customer.url}/push/d", json.dumps(body).encode(), headers, method="PUT")
    )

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
