"""Measures how long a node takes to drain a backlog, and how much memory that adds.

Every email has its own sender and 4 KB of quoted text. Every second one is HTML, and every tenth has a file.
"""

import sys
import time

import launcher
from harness import Node, attach, channel, compose, until
from launcher import cpu_seconds
from servers import MailServers

ADDED_MB_MAX = 150
# How much more CPU time an email of the last backlog may take than one of the first.
SLOWDOWN_MAX = 1.5


def email(number):
    quote = "> An earlier line of this conversation, which the customer's program has quoted.\n" * 50
    message = compose(f"c{number}", f"Where is order {number}?\n\n{quote}", "Re: Order")
    if number % 2:
        message.set_content(
            f"<p>Where is order {number}?</p><blockquote><pre>{quote}</pre></blockquote>", "html"
        )
    return message if number % 10 else attach(message, b"line\n" * 10_000)


def megabytes(node, field):
    return launcher.memory_mib(node.process, field) * 2**20 / 1e6


def measure(count):
    with MailServers(["help", "backlog"]) as servers, Node(servers, channel(servers, "help")) as node:
        servers.send("backlog", *map(email, range(count)))
        until("the backlog", lambda: servers.count("backlog") == count, 600)
        until("the reader", (servers.root / "mail/help/.Review").exists)
        before, start, used = megabytes(node, "VmRSS"), time.monotonic(), cpu_seconds(node.process)
        (servers.root / "mail/backlog/new").rename(servers.root / "mail/help/new")
        launcher.until(
            "the inbox", lambda: servers.count("help", "Processed") == count, 60 + count, count / 4000
        )
        seconds, added = time.monotonic() - start, megabytes(node, "VmHWM") - before
        cpu = cpu_seconds(node.process) - used
        until("every conversation", lambda: len(list(node.records())) == count)
    print(
        f"{count} emails: {seconds:.1f} s, {cpu / count * 1000:.1f} ms of CPU each, {added:.0f} MB added",
        flush=True,
    )
    return cpu / count, added


if __name__ == "__main__":
    times, memory = zip(*(measure(int(count)) for count in sys.argv[1:] or [500, 5000]), strict=True)
    assert max(memory) <= ADDED_MB_MAX, "the node uses too much memory"
    assert times[-1] <= SLOWDOWN_MAX * times[0], "the time is not linear"
