#!/usr/bin/env python3
"""Replays recorded conversations of a model with tools through an `llm` bot, from a mock model.

    HOLDFAST_BIN=target/debug/holdfast replay_tool_calls.py CONVERSATIONS.jsonl TOOLS.json

Each line has `messages` in the OpenAI format, and TOOLS.json is the request's `tools`. It was written for the
GPT-4o airline conversations of tau-bench. A result that starts with "Error" is replayed as a refusal.
"""

import collections
import itertools
import json
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import Customer, node, serve, until

WRITES = ("book_", "cancel_", "send_", "update_")
QUESTION = "Shall I go ahead?"
END = "End of the recording."


def call_of(message):
    function = message["tool_calls"][0]["function"]
    return function["name"], json.loads(function["arguments"])


def exchanges(messages):
    """Each call with its result."""
    pairs = itertools.pairwise(messages)
    return [(*call_of(call), result["content"]) for call, result in pairs if result["role"] == "tool"]


def as_told(result):
    return f"Not done. The system refused: {result}" if result.startswith("Error") else result or "Done."


class Replay:
    def __init__(self, number, messages):
        self.number, self.messages, self.rest = number, messages, []
        self.expected, self.received, self.responses, self.faults = exchanges(messages), [], 0, []

    def complete(self, sent):
        """The next recorded response. The request must hold each earlier call with its own result."""
        roles = "".join(message["role"][0] for message in sent)
        ids = [message["tool_calls"][0]["id"] for message in sent if message.get("tool_calls")]
        told = [(name, arguments, as_told(result)) for name, arguments, result in self.expected]
        checks = {
            "roles": re.fullmatch("su(at|au)*", roles),
            "ids": ids == [message["tool_call_id"] for message in sent if message["role"] == "tool"],
            "unique ids": len(set(ids)) == len(ids) and all(re.fullmatch("[a-zA-Z0-9]{9}", it) for it in ids),
            "calls": exchanges(sent) == told[: len(self.received)],
            "length": roles.count("a") == self.responses,
        }
        self.faults += [f"{name} in request {self.responses}" for name, holds in checks.items() if not holds]
        recorded = [message for message in self.messages if message["role"] == "assistant"]
        self.responses += 1
        return recorded[self.responses - 1] if self.responses <= len(recorded) else {"content": END}

    def run(self, public):
        customer = Customer(public, data={"customer.replay": str(self.number)})
        sessions[customer.session] = self
        shown, done = 0, []

        def expect(start):
            nonlocal shown
            text = until(f"{start!r} in {self.number}", lambda: customer.texts()[shown:], 60)[0]
            assert text.split()[: len(start.split())] == start.split(), (self.number, start, text)
            shown += 1

        def say(text):
            customer.say(text)
            expect(text)

        for index, message in enumerate(self.messages):
            if message["role"] == "user":
                say(message["content"])
            elif message["role"] == "assistant" and message["content"]:
                expect(message["content"])
            if message.get("tool_calls") and call_of(message)[0].startswith(WRITES):
                expect(QUESTION)
                assert len(self.received) == len(exchanges(self.messages[:index])), "sent before the answer"
                say("yes")
                if call_of(message) in done:
                    # A repeated write waits for an agent. The rest is replayed as a conversation of its own.
                    expect("A member of our team")
                    expect("result: agent")
                    self.rest = [{"role": "user", "content": "Please continue."}, *self.messages[index:]]
                    self.expected = exchanges(self.messages[:index])
                    break
                if not self.messages[index + 1]["content"].startswith("Error"):
                    done.append(call_of(message))
        else:
            expect(END)
        assert not self.faults and self.received == [it[:2] for it in self.expected], (
            self.number,
            self.faults,
        )


def respond(path, body):
    if path == "/shop":
        replay = sessions[body["session"]]
        replay.received.append((body["action"], body["arguments"]))
        result = replay.expected[len(replay.received) - 1][2]
        return 422 if result.startswith("Error") else 200, result
    replay = replays[int(body["messages"][0]["content"].rsplit(" ", 1)[1])]
    assert [tool["function"]["parameters"] for tool in body["tools"]] == [it["parameters"] for it in tools]
    return 200, {"choices": [{"message": replay.complete(body["messages"])}]}


def tables(url):
    text = f"""
[webhook.shop]
url = "{url}/shop"
secret = "whsec_{"A" * 32}"
[bot.model]
kind = "llm"
url = "{url}"
model = "recorded"
prompt = "You are an airline's agent."
actions = {json.dumps([tool["name"] for tool in tools])}
show = ["customer.replay"]
words = ["xyzzy"]
turns = 200
context = 200
context_chars = 1000000
answer_within = "60s"
"""
    for tool in tools:
        kind = f'confirm = "{QUESTION}"' if tool["name"].startswith(WRITES) else 'effect = "read"'
        text += f'[action.{tool["name"]}]\nwebhook = "shop"\nunits = ["shop"]\n{kind}\n'
        text += f"description = {json.dumps(tool['description'])}\n"
        text += f"parameters = {json.dumps(json.dumps(tool['parameters']))}\n"
    return text


if len(sys.argv) != 3:
    sys.exit(__doc__)
recorded = [json.loads(line)["messages"] for line in Path(sys.argv[1]).read_text().splitlines()]
tools = [tool["function"] for tool in json.loads(Path(sys.argv[2]).read_text())]
replays, sessions, pending = [], {}, recorded
with serve(respond) as mock, node(tables(mock), ['bot = "model"'], "bot_masks = []\n") as public:
    while pending:
        batch = [Replay(len(replays) + index, messages) for index, messages in enumerate(pending)]
        replays += batch
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda replay: replay.run(public), batch))
        pending = [replay.rest for replay in batch if replay.rest]
calls = collections.Counter(name.startswith(WRITES) for replay in replays for name, _ in replay.received)
assert calls.total() == sum(len(exchanges(messages)) for messages in recorded)
print(
    f"{len(recorded)} conversations: {calls.total()} calls arrived once each, {calls[True]} of them confirmed "
    f"writes; {len(replays) - len(recorded)} repeated writes were held for approval"
)
