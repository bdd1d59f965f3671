"""Runs the mail servers for a browser test or the soak test, until standard input closes.

It prints a channel's table and the servers' directory, and delivers each line of input, a JSON string, as an email.
"""

import json
import sys

from harness import channel
from servers import MailServers

with MailServers(["help"]) as servers:
    table = channel(servers, "help", title="Email", send_delay="1m")
    print(json.dumps({"table": table, "root": str(servers.root)}), flush=True)
    for line in sys.stdin:
        servers.place("help", json.loads(line).encode())
