"""Uses the operations of push notifications and resume email."""

import email
import email.policy
import re
import socket

from harness import KEY, TIMEOUT, node

CONFIGURATION = """
[service.messages]
unit = "demo"
queue = "support"
async = true
resume_email = true
timers = { absent_after = "1s" }

[service.rated]
unit = "demo"
queue = "support"
async = true
inbox = true
resume_email = true
ask_rating = true
timers = { absent_after = "1s" }

[mail]
smtp = "smtp://127.0.0.1:PORT?tls=none"
from = "chat@example.com"

[messaging]
public_url = "https://chat.example.com"

[push.custom]
url = "http://127.0.0.1:PORT/push"
"""


def receive_email(server):
    """Plays an SMTP server for one message, and returns its text."""
    connection, _ = server.accept()
    with connection, connection.makefile("rb") as lines:
        connection.sendall(b"220 ready\r\n")
        while lines.readline().strip() != b"DATA":
            connection.sendall(b"250 ok\r\n")
        connection.sendall(b"354 go ahead\r\n")
        message = b"".join(iter(lines.readline, b".\r\n"))
        connection.sendall(b"250 queued\r\n")
    return email.message_from_bytes(message, policy=email.policy.default).get_body(["plain"]).get_content()


def tour(documents):
    """Registers and removes a device, and follows the links of resume emails."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(TIMEOUT)
        with node(documents, CONFIGURATION.replace("PORT", str(server.getsockname()[1]))) as listeners:
            public, staff = listeners["public"], listeners["staff"]
            body = {"service": "messages", "contact": {"email": "cleo@example.com"}}
            created = public.request("POST /v1/sessions", status=201, json=body).json()
            path, token = f"/v1/sessions/{created['session']}", created["token"]
            public.request(f"PUT {path}/push/phone", token, 204, json={"kind": "custom", "token": "t"})
            public.request(f"DELETE {path}/push/phone", token, 204)
            staff.request(f"POST {path}/messages", KEY, json={"text": "It has shipped."})
            tokens = dict(re.findall(r"&(resume|unsubscribe)=(\S+)", receive_email(server)))
            public.request(f"POST {path}/resume", status=201, json={"token": tokens["resume"]})
            public.request(f"GET {path}/unsubscribe?token={tokens['unsubscribe']}", status=303)
            public.request(f"POST {path}/unsubscribe?token={tokens['unsubscribe']}", status=204)
            staff.request(f"GET {path}/events?from=0", KEY)

            body |= {"service": "rated", "text": "Where is it?"}
            created = public.request("POST /v1/sessions", status=201, json=body).json()
            path = f"/v1/sessions/{created['session']}"
            sue = staff.sign_in("sue")
            staff.request(f"POST {path}/pull", sue, json={})
            staff.request(f"POST {path}/messages", sue, json={"text": "It has shipped."})
            receive_email(server)
            staff.request(f"POST {path}/messages", sue, json={"text": "It has arrived."})
            staff.request(f"POST {path}/conclude", sue, json={})
            token = re.search(r"&rate=([^&]+)", receive_email(server))[1]
            public.request(f"POST {path}/rating", status=204, json={"token": token, "score": 5})
