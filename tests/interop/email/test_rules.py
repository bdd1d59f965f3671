"""Inbox rules on email that has passed through real mail servers."""

import re
import unittest

from harness import Customers, Node, channel, compose, having, text_of
from servers import MailServers

TABLES = """
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[tag.money]
[tag.partner]
[rule.refunds]
when = "message"
services = ["team"]
words = ["refund"]
add_tags = ["money"]
assign = ["ann"]
[rule.partners]
when = "entered"
from = ["partner.test"]
verified = true
add_tags = ["partner"]
[rule.newsletters]
when = "entered"
sender = "machine"
dismiss = true
[rule.labels]
when = "message"
words = ["label"]
say = "Print it at shop.test/returns."
"""
ECHO = """
[rule.echo]
when = "entered"
say = "Hello {{ nick }}, about {{ customer.subject }}: see [our help](https://shop.test/help)."
"""
SIGNED = "Where is my parcel?\n\n-- \nSid Lee\nRefund department\n+49 30 123456"
QUOTED = (
    "Where is my parcel?\n\nOn Monday, 1 March 2027, Shop <help@shop.test> wrote:\n> Ask us for a refund."
)


class Rules(unittest.TestCase):
    def test_a_customer_cannot_put_a_labeled_link_into_a_reply(self):
        with MailServers(["help"]) as servers:
            servers.enter_context(Node(servers, TABLES + ECHO + channel(servers, "help", service="team")))
            subject = (
                "[Your bank](https://evil.test) Re:[Sign in](https://evil.test) x:[Pay](https://evil.test)"
            )
            message = compose("victim", "Hello", subject)
            message.replace_header("From", '"[Bank](https://evil.test)" <victim@customer.test>')
            servers.send("help", message)
            reply = Customers(servers).wait("victim")
            labels = re.findall(r"<a [^>]*>([^<]*)", reply.get_body(("html",)).get_content())
            self.assertEqual([it for it in labels if not it.startswith("https://")], ["our help"])
            self.assertIn("about [Your bank](https://evil.test)", text_of(reply))

    def test_rules_read_only_what_a_real_sender_wrote(self):
        away = {"Auto_Submitted": "auto-replied"}
        newsletter = {"List_Unsubscribe": "<https://news.test/stop>", "Precedence": "bulk"}
        emails = {
            "plain@customer.test": (compose("plain", "I want a refund."), ["refunds"]),
            "quote@customer.test": (compose("quote", QUOTED), []),
            "signature@customer.test": (compose("signature", SIGNED), []),
            "news@news.test": (compose("news@news.test", "Ten offers", **newsletter), ["newsletters"]),
            "pat@partner.test": (compose("pat@partner.test", "The price list, please"), ["partners"]),
            "unverified:eve@partner.test": (
                compose("eve@partner.test", "The price list, please", dmarc="fail"),
                [],
            ),
            "away@customer.test": (compose("away", "No label can reach me.", "Out of office", **away), []),
            "cora@customer.test": (compose("cora", "Where is the label?"), ["labels"]),
        }
        with MailServers(["help"]) as servers:
            node = servers.enter_context(Node(servers, TABLES + channel(servers, "help", service="team")))
            servers.send("help", *(message for message, _ in emails.values()))
            events = {}
            for sender, (_, rules) in emails.items():
                node.wait(node.session(sender), type="inbox_changed")
                events[sender] = node.events(node.session(sender))
                applied = [it["rule"] for it in having(events[sender], type="rule_applied")]
                self.assertEqual(applied, rules, events[sender])

            self.assertEqual(
                having(events["plain@customer.test"], type="inbox_changed")[-1]["assignee"], "ann"
            )
            for kind in ("closed", "follow_up_resolved"):
                self.assertTrue(having(events["news@news.test"], type=kind), events["news@news.test"])
            filed = node.call("/v1/records?disposition=rule")["records"]
            self.assertEqual([it["session"] for it in filed], [node.session("news@news.test")])
            customers = Customers(servers)
            self.assertIn("Print it at", text_of(customers.wait("cora")))
            self.assertEqual(len(having(events["away@customer.test"], type="message")), 1)
            self.assertEqual(customers.emails("away"), [])
