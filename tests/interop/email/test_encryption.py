"""No part of an email is readable in an encrypted store, not even in the key of a row."""

import base64
import json
import unittest

from harness import Customers, Node, attach, channel, compose, until
from servers import MailServers

SERVICE = '[service.team]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n'
PARTS = "sender text subject copied messageid attached unpacked filename reply recipient"


def readable_parts(servers, mailbox, settings):
    tables = SERVICE + channel(servers, mailbox, service="team")
    with Node(servers, tables, settings | {"HOLDFAST_SEARCH__INDEX": "false"}) as node:
        sender = f"qzsender-{mailbox}"
        email = compose(sender, "qztext", "qzsubject", Cc="qzcopied@customer.test")
        email.replace_header("Message-ID", "<qzmessageid@customer.test>")
        email.add_attachment(attach(compose("carrier", "qzattached"), b"qzunpacked", "qzfilename.txt"))
        servers.place(mailbox, email)
        session = node.session(sender)
        node.wait(session, kind="file", name="qzfilename.txt")
        until("the inbox row", lambda: "qzsubject" in json.dumps(node.call("/v1/inbox?view=all")))
        node.act(session, "messages", text="qzreply", cc=["qzrecipient@customer.test"])
        Customers(servers).wait(sender)
        node.stop()
    stored = b"".join(path.read_bytes() for path in node.directory.glob("data/**/*") if path.is_file())
    return {part for part in PARTS.split() if f"qz{part}".encode() in stored}


class Encryption(unittest.TestCase):
    def test_an_email_is_readable_on_disk_only_without_encryption(self):
        servers = self.enterContext(MailServers(["plain", "help"]))
        key = servers.root / "encryption.key"
        key.write_bytes(base64.b64encode(bytes(range(32))))
        self.assertEqual(readable_parts(servers, "plain", {}), set(PARTS.split()))
        self.assertEqual(readable_parts(servers, "help", {"HOLDFAST_ENCRYPTION__KEY_FILE": str(key)}), set())
