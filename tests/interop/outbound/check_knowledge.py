"""The answer bot, agent assist and the evaluation on two llama-servers: one embeds, and one chats. The chat model
is too small to follow instructions, so a grammar makes it cite. This checks the path, not the quality of its text."""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import urllib.error
from pathlib import Path

from harness import KEY, Customer, free_port, launcher, process, request, until

BINARY = os.environ["HOLDFAST_BIN"]
ARTICLES = Path(__file__).resolve().parents[3] / "config/demo-articles.jsonl"
# Its words are in no article.
QUESTION = "Postage fees?"
CENTER = """
unit.shop.title = "Shop"
queue.desk.unit = "shop"
service_defaults = {{ announce_bots = false, leave_message = false, ask_rating = false }}
key.test = {{ key_sha256 = "{digest}", roles = ["admin", "supervisor"], units = ["shop"] }}
model.search = {{ url = "{search}", model = "all-MiniLM-L6-v2" }}
model.chat = {{ url = "{chat}", model = "smollm2", answer_within = "5m" }}
knowledge = {{ embeddings = "search", hybrid_threshold = 30 }}
bot.knowledge = {{ kind = "knowledge", answer_model = "chat", answer_within = "5m" }}
service.help = {{ unit = "shop", queue = "desk", answer_bot = true, assist = true, assist_model = "chat" }}
"""


@contextlib.contextmanager
def server(model, *options):
    port = free_port()
    command = ["llama-server", "--model", model, "--host", "127.0.0.1", "--port", str(port), "--threads", "1"]
    with process([*command, *options], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        until("llama-server", lambda: request(f"http://127.0.0.1:{port}/health"))
        yield f"http://127.0.0.1:{port}/v1"


def converse(addresses):
    staff = addresses["staff"]
    until("the vectors", lambda: request(f"{staff}/v1/knowledge/articles", token=KEY)["search"] == "hybrid")
    customer = Customer(addresses["public"], text=QUESTION)
    print("bot:", until("the reply", lambda: customer.texts()[1:], 300))
    session = customer.url.replace(addresses["public"], staff)
    events = request(f"{session}/events", token=KEY)["events"]
    (lookup,) = (event["set"]["system.knowledge"] for event in events if event["type"] == "data")
    outcome, _, _, best, *_ = lookup.split(";")
    assert outcome == "answered" and best.startswith("shipping="), lookup
    translation = {"text": "Good morning", "language": "de"}
    for feature, body in [("draft", {}), ("summary", {}), ("translation", translation)]:
        try:
            print(f"{feature}:", request(f"{session}/assist/{feature}", body, KEY, 300)["text"])
        except urllib.error.HTTPError as error:
            detail = json.load(error)["detail"]
            assert "discarded" in detail or "token limit" in detail, detail
            print(f"{feature}:", detail)


CHAT_OPTIONS = ["--chat-template", "chatml", "--ctx-size", "2048", "--parallel", "1", "--temp", "0"]
CHAT_OPTIONS += ["--grammar", 'root ::= [A-Za-z ,]{20,120} " [1]."']
with (
    server(sys.argv[1], *CHAT_OPTIONS, "--repeat-penalty", "1.1", "--predict", "200") as chat,
    server(sys.argv[2], "--embeddings") as search,
    tempfile.TemporaryDirectory() as folder,
):
    Path(folder, "center.toml").write_text(
        CENTER.format(digest=launcher.KEY_SHA256, search=search, chat=chat)
    )
    Path(folder, "questions.csv").write_text(f"question,articles\n{QUESTION},shipping\n")
    # Each character is a token, so this passage is too long for the model.
    Path(folder, "overlong.md").write_text("?!" * 400)
    with launcher.Node([BINARY], folder) as node:
        environment = launcher.environment({"HOLDFAST_KEY": KEY, "HOLDFAST_OPS_URL": node.addresses["ops"]})
        options = {"cwd": folder, "env": environment, "stdout": subprocess.DEVNULL}
        subprocess.run([BINARY, "knowledge", "import", ARTICLES, "overlong.md"], check=True, **options)
        converse(node.addresses)
        listed = request(f"{node.addresses['staff']}/v1/knowledge/articles", token=KEY)["articles"]
        assert [article["id"] for article in listed if article["embedding_failed"]] == ["overlong"]
    evaluate = [BINARY, "knowledge", "eval", "questions.csv", "--articles", ARTICLES, "--min-top3", "100"]
    subprocess.run(
        [*evaluate, "--threshold", "30", "--embeddings-url", search, "--chat-url", chat],
        check=True,
        **options,
    )
print("knowledge: found an article by meaning, reported an overlong one, and used the chat model")
