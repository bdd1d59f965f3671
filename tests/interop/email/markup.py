"""Measures the CPU time and memory of reading HTML emails.

Each of SHAPES is read at a usual size and at ten times that size. Each of HOSTILE is read by a node with
1 GiB of memory, and must take less than two CPU seconds.
"""

import sys
from pathlib import Path

from backlog import megabytes
from harness import Node, channel, compose, until
from launcher import cpu_seconds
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
MEMORY_LIMIT, SECONDS_MAX = 1 << 30, 2


def numbered(piece, count):
    return "".join(piece.format(number) for number in range(count))


def unclosed(paragraphs):
    return "<p>" + numbered("<font size={}>", 120) + "<p>a" * paragraphs


# The HTML parts of an email. Those named "nearly" are just within a limit, and are converted.
HOSTILE = {
    "unclosed": lambda: [unclosed(49_000)],
    "copied-attribute": lambda: [f'<p><b title="{"x" * 60_000}">' + "<p>a" * 20_000],
    "copied-attributes": lambda: [f"<p><b {numbered('a{} ', 250)}>" + "<p>a" * 49_000],
    "compared-attributes": lambda: [
        numbered(f"<b id={{}} {numbered('a{} ', 200)}>", 100) + "<b></b>" * 20_000
    ],
    "merged-attributes": lambda: [numbered("<body a{0} b{0} c{0} d{0}>", 45_000)],
    "after-comment": lambda: [f"<!-- --!><p {numbered('a{} ', 200_000)}> -->"],
    "end-tag": lambda: [f"""</p ="{numbered(" a{}", 200_000)}">"""],
    "frameset": lambda: ["<frameset>" + unclosed(49_000)],
    "adoption": lambda: [numbered("<b id={}>", 60) + "<div>" * 60 + "</b><b>a" * 20_000],
    "foster-parent": lambda: ["<table>" + numbered("<i id={}>", 100) + "<tr>a" * 45_000],
    "unmatched-ends": lambda: ["<span>" * 120 + "</x>" * 400_000],
    "references": lambda: ["<b>" + "<span>" * 120 + "&amp;" * 400_000],
    "comments": lambda: ["<!>" * 650_000],
    "many-parts": lambda: [unclosed(100)] * 490,
    "nearly-unclosed": lambda: [unclosed(150)],
    "nearly-attribute": lambda: [f'<p><b style="{"color:red;" * 6_000}">' + "<p>a" * 60],
    "nearly-displayed": lambda: ["<p>a" * 12_000],
    "nearly-paragraphs": lambda: ["<p>a" * 25_000],
}


def capped_node(servers):
    tables = SERVICE + channel(servers, "help", service="team")
    return Node(servers, tables, wrapper=["prlimit", f"--data={MEMORY_LIMIT}"])


def receive_hostile(servers, node, sender, parts):
    """The CPU seconds until this email and the next have arrived."""
    message = compose(sender, "")
    message.clear_content()
    message.make_mixed()
    for html in parts:
        message.add_attachment(html.encode(), "text", "html", disposition="inline")
    used = cpu_seconds(node.process)
    servers.send("help", message, compose(f"after-{sender}", "Hello"))
    for name in (sender, f"after-{sender}"):
        node.session(name)
    until("the mailbox", lambda: servers.count("help") == 0)
    return cpu_seconds(node.process) - used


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
        memory, used = megabytes(node, "VmRSS"), cpu_seconds(node.process)
        receive(messages[1:])
        cost = (cpu_seconds(node.process) - used) / count, megabytes(node, "VmHWM") - memory
        until("the mailbox", lambda: servers.count("help") == 0)
    return cost


def check_growth(servers, shape):
    usual, large = (measure(servers, shape, size, 5) for size in (USUAL_BYTES, 10 * USUAL_BYTES))
    print(
        f"{shape}: {usual[0] * 1000:.0f} and {large[0] * 1000:.0f} ms, {usual[1]:.0f} and {large[1]:.0f} MB",
        flush=True,
    )
    assert large[0] <= GROWTH_MAX * usual[0], "the time is not linear"
    assert large[1] <= GROWTH_MAX * max(usual[1], 1), "the memory is not linear"


def check_hostile(servers, shapes):
    with capped_node(servers) as node:
        receive_hostile(servers, node, "first", ["<p>The first email compiles the patterns."])
        slow = []
        for shape in shapes:
            listed = servers.count("help", "Review")
            seconds = receive_hostile(servers, node, shape, HOSTILE[shape]())
            outcome = "listed" if servers.count("help", "Review") > listed else "read"
            print(f"{shape}: {outcome}, {seconds:.2f} s, peak {megabytes(node, 'VmHWM'):.0f} MB", flush=True)
            slow += [shape] if seconds >= SECONDS_MAX else []
    assert not slow, f"too slow: {slow}"


if __name__ == "__main__":
    chosen = sys.argv[1:] or [*SHAPES, "hostile"]
    with MailServers(["help"]) as servers:
        for shape in chosen:
            if shape in SHAPES:
                check_growth(servers, shape)
            else:
                check_hostile(servers, HOSTILE if shape == "hostile" else [shape])
