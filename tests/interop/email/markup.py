"""Measures the CPU time and memory of reading HTML emails, at a usual size and at ten times that size."""

import sys
from pathlib import Path

from backlog import cpu_seconds, megabytes
from harness import Node, channel, compose, until
from servers import MailServers

SERVICE = '[service.team]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n'
USUAL_BYTES = 20_000
# Ten times the size, and half as much again for noise.
GROWTH_MAX = 15
SHAPES = {
    "table": ("<table>", '<tr style="color:red"><td>Lamp<td><a href="https://shop.test/{}">twelve</a>\n'),
    "nested": ("", "<div><blockquote>Lamp {}\n"),
    "misnested": ("", '<b id="b{}"><p><i>Lamp</b></p>\n'),
    "attributes": ("<p ", 'a{}="lamp"\n'),
    "style": ('<p style="', "color:red;x{}:url(y);\n"),
    "scripts": ("", '<script>go({})</script><img src="x" onerror="go()"><svg><a>Lamp</a></svg>\n'),
}


def measure(servers, shape, size, count):
    """The CPU seconds for one email, and the megabytes that all of them add to the peak."""
    html, piece = SHAPES[shape]
    while len(html) < size:
        html += piece.format(len(html))
    messages = [compose(f"c{number}", "") for number in range(count + 1)]
    for message in messages:
        message.set_content(html + '">Hello', subtype="html")
    messages[0].set_content("<p>The first email compiles the patterns.", subtype="html")

    def receive(batch):
        servers.send("help", *batch)
        senders = {it["From"] for it in batch}
        until("the emails", lambda: senders <= set(node.addresses_by_session().values()), 600)

    with Node(servers, SERVICE + channel(servers, "help", service="team")) as node:
        receive(messages[:1])
        Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")
        memory, used = megabytes(node, "VmRSS"), cpu_seconds(node)
        receive(messages[1:])
        cost = (cpu_seconds(node) - used) / count, megabytes(node, "VmHWM") - memory
        until("the mailbox", lambda: servers.count("help") == 0)
    return cost


with MailServers(["help"]) as servers:
    for shape in sys.argv[1:] or SHAPES:
        usual, large = (measure(servers, shape, size, 5) for size in (USUAL_BYTES, 10 * USUAL_BYTES))
        print(
            f"{shape}: {usual[0] * 1000:.0f} and {large[0] * 1000:.0f} ms, {usual[1]:.0f} and {large[1]:.0f} MB",
            flush=True,
        )
        assert large[0] <= GROWTH_MAX * usual[0], "the time is not linear"
        assert large[1] <= GROWTH_MAX * max(usual[1], 1), "the memory is not linear"
