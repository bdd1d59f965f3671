"""An `llm` bot on llama-server answers two quick messages after a greeting. The chat template rejects roles that
do not alternate, as those of Gemma and Mistral do. Checks the protocol, not the quality of the answers."""

import subprocess
import sys
import urllib.error

from harness import Customer, free_port, node, process, request, until

TEMPLATE = """
{%- set ns = namespace(expected='user') -%}
{%- for message in messages -%}
{%- if message.role != 'system' -%}
{%- if message.role != ns.expected -%}{{ raise_exception('roles must alternate') }}{%- endif -%}
{%- set ns.expected = 'assistant' if message.role == 'user' else 'user' -%}
{%- endif -%}
{{ '<|im_start|>' + message.role + '\n' + message.content + '<|im_end|>\n' }}
{%- endfor -%}
{%- if add_generation_prompt -%}{{ '<|im_start|>assistant\n' }}{%- endif -%}
"""
KEY = "sk-" + "k" * 161
port = free_port()
url = f"http://127.0.0.1:{port}"
command = ["llama-server", "--model", sys.argv[1], "--host", "127.0.0.1", "--port", str(port), "--jinja"]
command += ["--chat-template", TEMPLATE, "--api-key", KEY, "--ctx-size", "1024", "--parallel", "1"]
command += ["--threads", "1", "--temp", "0", "--repeat-penalty", "1.1"]
tables = f"""
[bot.model]
kind = "llm"
url = "{url}/v1"
model = "smollm2"
key = "{KEY}"
prompt = "You answer for a shop, in one short sentence. The shop is open from 8 to 20."
answer_within = "5m"
"""

with process(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
    until("llama-server", lambda: request(f"{url}/health"))
    unmerged = [{"role": role, "content": "Hi"} for role in ("assistant", "user", "user")]
    try:
        request(f"{url}/v1/chat/completions", {"messages": unmerged, "max_tokens": 1}, KEY)
    except urllib.error.HTTPError as error:
        assert b"roles must alternate" in error.read()
    else:
        sys.exit("the server accepts roles in any order, so this check proves nothing")

    with node(tables, ['say = "Welcome to the shop!"', 'bot = "model"']) as public:
        customer = Customer(public)
        customer.say("Hello")
        customer.say("When are you open?")
        until("two answers", lambda: len(texts := customer.texts()) >= 5 or "result: failed" in texts, 600)
        texts = customer.texts()
        print("\n".join(f"  > {text}" for text in texts))
        assert "result: failed" not in texts and len(texts) >= 5

        overlong = Customer(public, text="parcel 4711 " * 1_000)
        assert overlong.result() == "failed"
print("llm: both messages were answered; a message beyond the model's context was handed over")
