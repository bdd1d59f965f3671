"""A real model on llama-server calls a tool through an `llm` bot, and gets its result, in both APIs.
That checks the protocol, and says nothing about how well a model chooses."""

import subprocess
import sys

from harness import Customer, free_port, node, process, request, serve, until

# The model's own template ignores tools.
TEMPLATE = """
{%- for message in messages -%}
{{ '<|im_start|>' + ('user' if message.role == 'tool' else message.role) + '\n' }}
{%- if message.role == 'tool' -%}{{ '<tool_response>\n' + message.content + '\n</tool_response>' }}
{%- else -%}{{ message.content or '' }}{%- endif -%}
{%- if loop.first and tools -%}
{{ '\n\nYou have access to the following tools:\n<tools>' + tools | tojson + '</tools>\n\n' }}
{{- 'To call one, reply only with:\n<tool_call>{"name": "NAME", "arguments": {"KEY": "VALUE"}}</tool_call>' }}
{%- endif -%}
{%- for call in message.tool_calls or [] -%}
{{ '<tool_call>{"name": "' + call.function.name + '", "arguments": ' + call.function.arguments | tojson + '}</tool_call>' }}
{%- endfor -%}
{{ '<|im_end|>\n' }}
{%- endfor -%}
{%- if add_generation_prompt -%}{{ '<|im_start|>assistant\n' }}{%- endif -%}
"""
port = free_port()
url = f"http://127.0.0.1:{port}"
command = ["llama-server", "--model", sys.argv[1], "--host", "127.0.0.1", "--port", str(port), "--jinja"]
command += [
    "--chat-template",
    TEMPLATE,
    "--ctx-size",
    "2048",
    "--parallel",
    "1",
    "--threads",
    "1",
    "--temp",
    "0",
]
TABLES = """
[webhook.shop]
url = "{shop}"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[action.get_order_status]
webhook = "shop"
units = ["shop"]
description = "Returns the status of an order."
parameters = '{{"type": "object", "properties": {{"order": {{"type": "string", "pattern": "[0-9]+"}}}}, "required": ["order"]}}'
effect = "read"
[bot.model]
kind = "llm"
url = "{url}"
model = "smollm2"
prompt = "You answer for a shop. Use a tool to look up an order."
actions = ["get_order_status"]
answer_within = "15m"
request = {{ max_tokens = 120 }}
"""
calls = []


def shop(_path, body):
    calls.append(body["arguments"])
    return 200, {"status": "shipped", "arrives": "Thursday"}


with process(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL), serve(shop) as shop_url:
    until("llama-server", lambda: request(f"{url}/health"), 600)
    timers = 'absent_after = "1h", leave_after = "2h", idle_alert_after = "1h", idle_close_after = "1h"'
    keys = f"timers = {{ {timers} }}\n"
    for path in ("/v1", "/v1/responses"):
        calls.clear()
        with node(TABLES.format(shop=shop_url, url=url + path), ['bot = "model"'], keys) as public:
            customer = Customer(public, text="What is the status of order 4711?")
            texts = until("the answer", lambda customer=customer: customer.texts()[1:], 1800)
            print(f"  {path}: calls: {calls}\n  > {texts}")
            assert calls == [{"order": "4711"}] and "result: failed" not in texts
print("tools: the model called the action, and the server accepted its result")
