"""Runs the mail servers for a browser test or the soak test, until standard input closes.

It prints a channel's table and the servers' directory, and delivers each line of input, a JSON string, as an email.
Each argument adds a mailbox and a channel for the service of that name.
"""

import json
import sys

from harness import channel
from servers import MailServers

with MailServers(["help", *sys.argv[1:]]) as servers:
    table = channel(servers, "help", title="Email", send_delay="1m")
    table += "".join(channel(servers, name, service=name, poll_every="1s") for name in sys.argv[1:])
    print(json.dumps({"table": table, "root": str(servers.root)}), flush=True)
    for line in sys.stdin:
        servers.place("help", json.loads(line).encode())
