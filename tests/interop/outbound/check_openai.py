"""A bot's requests to both OpenAI APIs must fit the types of the official SDK, and have no field beyond them. The
responses are built with the SDK's models. This checks the formats; it contacts no server of OpenAI."""

import json

from harness import Customer, node, serve, until
from openai.types.chat import ChatCompletion, completion_create_params
from openai.types.responses import Response, response_create_params
from pydantic import TypeAdapter

TABLES = """
[webhook.shop]
url = "{url}/shop"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[action.order]
webhook = "shop"
units = ["shop"]
description = "Reads an order."
parameters = '{{"type": "object", "additionalProperties": false}}'
effect = "read"
[bot.model]
kind = "llm"
url = "{url}{path}"
model = "gpt"
prompt = "You answer for a shop."
actions = ["order"]
search_articles = true
request = {{ reasoning_effort = "low", max_completion_tokens = 2000, verbosity = "low" }}
"""
CALL = {"name": "order", "arguments": "{}"}


def plain(value):
    """Pydantic validates an `Iterable` only while it is read."""
    if isinstance(value, dict):
        return {name: plain(item) for name, item in value.items()}
    return value if isinstance(value, str) or not hasattr(value, "__iter__") else [plain(it) for it in value]


def chat_completion(has_result):
    calls = None if has_result else [{"id": "call_1", "type": "function", "function": CALL}]
    message = {
        "role": "assistant",
        "content": "Packed." if has_result else "One moment.",
        "tool_calls": calls,
    }
    choices = [{"index": 0, "finish_reason": "stop" if has_result else "tool_calls", "message": message}]
    return ChatCompletion(id="c", created=1, model="gpt", object="chat.completion", choices=choices)


def response(has_result):
    text = {"type": "output_text", "text": "Packed." if has_result else "One moment.", "annotations": []}
    output = [
        {"type": "reasoning", "id": "rs_1", "summary": [], "encrypted_content": "gAAAA"},
        {"type": "message", "id": "msg_1", "role": "assistant", "status": "completed", "content": [text]},
        {"type": "function_call", "id": "fc_1", "call_id": "call_1", "status": "completed", **CALL},
    ]
    common = {"id": "r", "created_at": 1, "model": "gpt", "object": "response", "status": "completed"}
    tools = {"parallel_tool_calls": True, "tool_choice": "auto", "tools": []}
    return Response(output=output[: 2 if has_result else 3], **common, **tools)


def check(path, parameters, build):
    requests = []

    def respond(called, body):
        if called == "/shop":
            return 200, "packed"
        requests.append(body)
        has_result = "packed" in json.dumps(body.get("input", body.get("messages"))[-1])
        return 200, build(has_result).model_dump(mode="json", by_alias=True, exclude_unset=True)

    with serve(respond) as url, node(TABLES.format(url=url, path=path), ['bot = "model"']) as public:
        customer = Customer(public, text="Where is my order?")
        until("the answer", lambda: customer.texts().count("Packed.") == 1, 30)
        customer.say("And now?")
        until("the second answer", lambda: customer.texts().count("Packed.") == 2, 30)
    assert len(requests) == 4, requests
    adapter = TypeAdapter(parameters)
    for body in requests:
        # Validation drops unknown fields, so they would make a difference.
        assert plain(adapter.validate_python(body)) == body, body
    print(f"openai: {len(requests)} requests to {path} fit {parameters.__name__}")


check("/v1/chat/completions", completion_create_params.CompletionCreateParamsNonStreaming, chat_completion)
check("/v1/responses", response_create_params.ResponseCreateParamsNonStreaming, response)
