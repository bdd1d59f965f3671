"""Verifies a turn with the Standard Webhooks library under both secrets. The bot takes 35 seconds to respond,
and must be asked only once."""

import base64
import json
import secrets
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness import Customer, node
from standardwebhooks import Webhook

CURRENT, PREVIOUS = ("whsec_" + base64.b64encode(secrets.token_bytes(32)).decode() for _ in range(2))
verified = []


class SlowBot(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        verified.append([Webhook(secret).verify(body, dict(self.headers)) for secret in (CURRENT, PREVIOUS)])
        time.sleep(35)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"done": "solved"}).encode())


server = ThreadingHTTPServer(("127.0.0.1", 0), SlowBot)
threading.Thread(target=server.serve_forever, daemon=True).start()
tables = f"""
[bot.slow]
url = "http://127.0.0.1:{server.server_port}"
secret = "{CURRENT}"
previous_secret = "{PREVIOUS}"
answer_within = "70s"
"""
with node(tables, ['bot = "slow"']) as public:
    result = Customer(public).result()
assert (result, len(verified)) == ("solved", 1), (result, len(verified))
print("webhook: both signatures verified; a 35-second response was awaited")
