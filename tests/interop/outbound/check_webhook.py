"""Verifies a turn with the Standard Webhooks library under both secrets. The bot takes 35 seconds to respond,
and must be asked only once."""

import base64
import secrets
import time

from harness import Customer, launcher, node
from standardwebhooks import Webhook

CURRENT, PREVIOUS = ("whsec_" + base64.b64encode(secrets.token_bytes(32)).decode() for _ in range(2))
verified = []


def slow_bot(request):
    headers = dict(request.headers)
    verified.append([Webhook(secret).verify(request.body, headers) for secret in (CURRENT, PREVIOUS)])
    time.sleep(35)
    return 200, {"done": "solved"}


server = launcher.MockServer(slow_bot)
tables = f"""
[bot.slow]
url = "{server.url}"
secret = "{CURRENT}"
previous_secret = "{PREVIOUS}"
answer_within = "70s"
"""
with node(tables, ['bot = "slow"']) as public:
    result = Customer(public).result()
assert (result, len(verified)) == ("solved", 1), (result, len(verified))
print("webhook: both signatures verified; a 35-second response was awaited")
