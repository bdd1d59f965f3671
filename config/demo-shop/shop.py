"""The mock shop of `cargo xtask demo`: a bot without a model, and the receiver of its actions.

Usage: shop.py PORT. It prints the tables for center.toml, and then serves on loopback until its parent ends.
With 0, it chooses a free port. It checks no signatures; docs/integration/actions.md has a receiver that does.
"""

import json
import os
import re
import sys
import threading
import time
from collections import Counter
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

# The bot offers these to every visitor.
OFFERED = {
    "1001": {"item": "Tea towels", "status": "on its way", "paid": 19},
    "1002": {"item": "Cast iron pan", "status": "delivered", "paid": 89},
    "1003": {"item": "Pepper mill", "status": "delivered", "paid": 35},
}
# The customers of the sample inbox and the mailbox, with their orders.
CUSTOMERS = {
    "marie.dubois@example.org": {"48150": {"item": "Kettle", "status": "being returned", "paid": 59}},
    "priya.nair@example.net": {"48177": {"item": "Knife set", "status": "delivered", "paid": 258}},
    "greta.lindqvist@example.org": {"48190": {"item": "24 espresso cups", "status": "delivered", "paid": 216}},
    "jonas.keller@example.net": {"48021": {"item": "Enamel casserole", "status": "delivered", "paid": 119}},
    "oliver.grant@example.com": {"47466": {"item": "B200 blender", "status": "delivered", "paid": 149}},
    "hannah.weber@example.com": {"48213": {"item": "Cast iron pan, 28 cm", "status": "delivered", "paid": 89}},
    "lucy.chen@example.org": {"48302": {"item": "Steel wok, 30 cm", "status": "being packed", "paid": 45}},
    "elena@example.com": {
        "48311": {"item": "Woks, pans and boards", "status": "being packed", "paid": 1482},
        "47902": {"item": "60 dinner plates", "status": "delivered", "paid": 540},
    },
}
ORDERS = OFFERED | {number: order for orders in CUSTOMERS.values() for number, order in orders.items()}
# The generated history draws its order numbers at random.
PAST_NUMBER = r"HF-\d{7}"
PAST_ORDER = {"item": "Kitchenware", "status": "delivered", "paid": 240}
# Its refund succeeds, but the response is an error, so the outcome is unknown.
UNRELIABLE = "1003"
# By conversation and order, so that every visitor starts with paid orders.
refunded = Counter()


def run_action(call):
    if call["type"] != "action.call":
        return 200, {}
    if call["action"] == "orders":
        orders = CUSTOMERS.get(call["arguments"]["email"], {})
        return 200, {"orders": [{"order": number, **order} for number, order in orders.items()]}
    number = call["arguments"]["order"].strip(" #").upper()
    order = PAST_ORDER if re.fullmatch(PAST_NUMBER, number) else ORDERS.get(number)
    key = call["session"], number
    if not order:
        return 404, {"error": "There is no such order."}
    if call["action"] == "order_state":
        return 200, {"order": number, **order, "refunded": refunded[key]}
    amount = call["arguments"]["amount"]
    if refunded[key] + amount > order["paid"]:
        return 409, {"error": "That is more than is left to refund."}
    refunded[key] += amount
    return (502, {}) if number == UNRELIABLE else (200, {"order": number, "refunded": amount})


def offer(text, *first):
    titles = [*first, *(f"Order {number}" for number in OFFERED), "Talk to a person"]
    items = [{"id": str(index), "title": title} for index, title in enumerate(titles)]
    return {"acts": [{"say": text, "content": {"type": "quick_replies", "items": items}}]}


def report(action):
    if action["outcome"] != "ok":
        return offer("I found no such order." if action["name"] == "order_state" else "Nothing was refunded.")
    if action["name"] == "refund":
        return offer("Your refund is on its way. Anything else?")
    order = json.loads(action["result"])
    return offer(f"Order {order['order']} is {order['status']}. You paid €{order['paid']}.", "Refund this order")


def take_turn(turn):
    event, transcript = turn["event"], turn["transcript"]
    if "action" in event and "text" not in event:
        return report(event["action"])
    # At the invitation, the customer's opening question is in the transcript.
    said = [entry["text"] for entry in transcript if entry["role"] == "customer"]
    text = event.get("text", said[-1] if said else "").lower()
    actions = [entry["action"] for entry in transcript if "action" in entry]
    found = [action["result"] for action in actions if (action["name"], action["outcome"]) == ("order_state", "ok")]
    if "person" in text:
        return {"done": "agent"}
    if number := re.search(rf"{PAST_NUMBER}|\d{{4,}}", text, re.IGNORECASE):
        return {"acts": [{"action": "order_state", "arguments": {"order": number[0]}}]}
    if "refund" in text and found:
        order = json.loads(found[-1])
        return {"acts": [{"action": "refund", "arguments": {"order": order["order"], "amount": order["paid"]}}]}
    return offer("Which order is it about?")


class Shop(BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["content-length"])))
        status, response = (200, take_turn(request)) if request["type"].startswith("bot.") else run_action(request)
        body = json.dumps(response).encode()
        self.send_response(status)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def main():
    parent = os.getppid()
    server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Shop)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    tables = Path(__file__).with_name("tables.toml").read_bytes()
    os.write(1, tables.replace(b"SHOP_PORT", b"%d" % server.server_port))
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
    try:
        while os.getppid() == parent:
            time.sleep(0.1)
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
