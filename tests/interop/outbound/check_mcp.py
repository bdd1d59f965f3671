"""Actions on servers from the official MCP SDKs, the conformance suite's client scenarios, and the manual's
recipe. The argument is a directory with the npm packages. With a further `failures`, it checks only those."""

import asyncio
import contextlib
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from harness import CENTER, KEY, Customer, free_port, node, process, request, serve, started_node, until
from mcp import Client, StdioServerParameters

HERE = Path(__file__).resolve().parent
SECRET = "whsec_" + "A" * 32
CODES = (-32700, -32600, -32601, -32602, -32603, -32000, -32020, -32021, -32022, -32042)
WAYS = [
    "error",
    "exception",
    "is_error",
    "malformed",
    "schema",
    "input_required",
    "elicit",
    "hang",
    *map(str, CODES),
]


def list_tools(url):
    """The server's table, and those that `holdfast mcp tools` prints for it."""
    table = f'[mcp.shop]\nurl = "{url}"\n'
    with tempfile.NamedTemporaryFile("w", suffix=".toml") as center:
        print(CENTER.replace('flow = "help"', "") + table, file=center, flush=True)
        command = [os.environ["HOLDFAST_BIN"], "mcp", "tools", "shop", "--center", center.name]
        return table + subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def bot(_path, turn):
    """Proposes what the customer writes, and says how it ended. Like a model, it tries a refused call again."""
    action = turn["event"].get("action")
    if action and action["outcome"] != "refused":
        return 200, {"acts": [{"say": f"{action['outcome']}: {action['result']}"}], "done": "solved"}
    return 200, {"acts": [json.loads(turn["transcript"][0]["text"])]}


def run_actions(url, calls, within="30s"):
    """Returns what the bot says after each call, or else its result."""
    keys = f'effect = "write"\napprove_if = "false"\nwithin = "{within}"'
    tables = list_tools(url).replace('effect = "write"', keys)
    names = json.dumps(sorted({name for name, _ in calls}))
    with serve(bot) as bot_url:
        tables += f'[bot.b]\nurl = "{bot_url}"\nsecret = "{SECRET}"\nactions = {names}\n'
        with node(tables, ['bot = "b"']) as public:
            for name, arguments in calls:
                customer = Customer(public, text=json.dumps({"action": name, "arguments": arguments}))
                result = customer.result()
                yield customer.texts()[1] if result == "solved" else result


@contextlib.contextmanager
def shop(program, mode):
    """Yields a server's URL and its log. Starlette redirects the path with a slash."""
    port = free_port()
    with tempfile.TemporaryDirectory() as directory:
        log = Path(directory, "calls")
        with process([*program, str(port), log, mode], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
            until("the server", lambda: socket.create_connection(("127.0.0.1", port))).close()
            yield f"http://127.0.0.1:{port}/mcp{'' if program[0] == 'node' else '/'}", log


def check_server(program, mode):
    with shop(program, mode) as (url, log):
        if program[0] == "node":
            assert list(run_actions(url, [("orders", {"within": "P7D"})])) == ['ok: Found 1.\n{"ids":[7]}']
        calls = [("order", {"number": "7 ü"}), *(("refund", {"amount": it}) for it in (20, 500, 13))]
        results = list(run_actions(url, calls))
        assert results == ["ok: order 7 ü is paid", "ok: refunded 20", "agent", "agent"], results
        amounts, ids = zip(*map(json.loads, log.read_text().splitlines()), strict=True)
        assert amounts == (20, 500, 13) and len(set(ids)) == 3, (amounts, ids)
        assert not mode.startswith("v1") or len(Path(f"{log}.closed").read_text()) >= 2
    print(f"mcp: {Path(program[-1]).name} {mode}: results, and an error and a crash that were handed over")


def check_failures(program, mode):
    """However a tool fails, it pays at most once, and a person gets the conversation."""
    cases = [{"way": way, "is_after": is_after} for way in WAYS for is_after in (False, True)]
    calls = [("pay_typed" if case["way"] == "schema" else "pay", case) for case in cases]
    with shop(program, mode) as (url, log):
        results = list(run_actions(url, calls, "2s"))
        payments = log.read_text().split()
    assert payments == WAYS, {way: payments.count(way) for way in WAYS}
    assert set(results) == {"agent"}, list(zip(cases, results, strict=True))
    print(f"mcp: {Path(program[-1]).name} {mode}: {len(cases)} failures, and no second payment")


async def check_recipe(started):
    customer = Customer(started.addresses["public"], text="My zebra is late")
    staff, session = started.addresses["staff"], customer.session
    request(f"{customer.url}/close", {}, customer.token)
    until("the index", lambda: session in json.dumps(request(f"{staff}/v1/records?q=zebra", token=KEY)))
    recipe = str(HERE.parents[2] / "docs/recipes/mcp_server.py")
    environment = {"HOLDFAST_STAFF_URL": staff, "HOLDFAST_KEY": KEY}
    async with Client(
        StdioServerParameters(command=sys.executable, args=[recipe], env=environment)
    ) as client:
        calls = [
            ("search_conversations", {"words": "zebra"}, False, session),
            ("read_conversation", {"session": session}, False, "My zebra is late"),
            ("search_contacts", {"words": "Cora"}, False, "contacts"),
            ("report", {"start": "2027-01-01", "end": "2027-01-02"}, False, "{"),
            ("report", {"start": "soon", "end": "later"}, True, "from"),
            ("read_conversation", {"session": "../board"}, True, "UUID"),
        ]
        assert {tool.name for tool in (await client.list_tools()).tools} == {call[0] for call in calls}
        for name, arguments, is_error, expected in calls:
            result = await client.call_tool(name, arguments)
            assert result.is_error == is_error and expected in result.content[0].text, (name, result)
    print("mcp: the recipe serves the official client")


def main(packages, only=None):
    script = shutil.copy(HERE / "mcp_shop.mjs", packages)
    servers = [([sys.executable, HERE / "mcp_shop.py"], "v2")]
    servers += [(["node", script], mode) for mode in ("v2", "v1-json", "v1-sse")]
    for server in servers:
        check_failures(*server)
    if only == "failures":
        return
    for server in servers:
        check_server(*server)
    for scenario in ("initialize", "tools_call"):
        client = f"{sys.executable} {HERE / 'check_mcp.py'} {scenario}"
        command = [f"{packages}/node_modules/.bin/conformance", "client", "--scenario", scenario]
        subprocess.run([*command, "--command", client, "--timeout", "120000"], check=True, cwd=packages)
    with started_node("", []) as started:
        asyncio.run(check_recipe(started))


# The conformance suite runs this file as its client, and appends the URL of its server.
if sys.argv[1] == "initialize":
    list_tools(sys.argv[2])
elif sys.argv[1] == "tools_call":
    assert list(run_actions(sys.argv[2], [("add_numbers", {"a": 2, "b": 3})])) == [
        "ok: The sum of 2 and 3 is 5"
    ]
else:
    main(*sys.argv[1:])
