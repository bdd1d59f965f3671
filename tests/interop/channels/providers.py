"""Checks the open, Twilio, Apple, WeChat and X adapters against other people's SDKs, in both directions.

The keys are those of crates/channel-adapters/tests/adapters/providers. No request is sent.
"""
# pip: twilio wechatpy cryptography oauthlib pyjwt standardwebhooks
# npm: sms-segments-calculator

import base64
import json
import os
import random
import subprocess
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from unittest import mock
from urllib.parse import parse_qsl, urlencode, urlsplit

import jwt
from oauthlib import oauth1
from standardwebhooks import Webhook
from twilio.request_validator import RequestValidator
from twilio.rest import Client as Twilio
from wechatpy import WeChatClient, parse_message
from wechatpy.crypto import WeChatCrypto

NOW = 1_700_000_000
WEBHOOK = "https://chat.example.com/channels/main"
KEY = bytes(range(32))
STANDARD = Webhook("whsec_" + base64.b64encode(b"a" * 24).decode())
VALIDATOR = RequestValidator("12345")
TEXTS = ["Hello", "1+1 = 2 & 50%", "Grüße 👍🏽\n你好", "שלום <b>"]


def webhooks():
    """Yields the adapter, query, headers, body and expected text of each webhook."""
    for text in TEXTS:
        body = json.dumps({"text": text, "channel": {"messageId": "m1", "from": {"id": "v1"}}})
        signature = STANDARD.sign("w1", datetime.fromtimestamp(NOW, UTC), body)
        headers = {"webhook-id": "w1", "webhook-timestamp": str(NOW), "webhook-signature": signature}
        yield "open", "", headers, body, text

        fields = {"MessageSid": "SM1", "From": "+15550100199", "Body": f" {text} ", "ToCity": "", "a": "1"}
        for url in [WEBHOOK, WEBHOOK.replace(".com", ".com:443")]:
            signature = VALIDATOR.compute_signature(f"{url}?x=%2F", fields)
            yield "twilio", "x=%2F", {"x-twilio-signature": signature}, urlencode(fields), fields["Body"]

    body = json.dumps({"id": "m1", "type": "text", "sourceId": "urn:mbid:1", "body": "Hi"})
    for claims, key, algorithm, expected in [
        ({"aud": "msp-id-1", "iat": NOW}, KEY, "HS256", "Hi"),
        ({"aud": ["msp-id-1"], "iat": NOW - 0.5, "exp": NOW + 60}, KEY, "HS256", "Hi"),
        ({"aud": "msp-id-1"}, KEY, "HS256", None),
        ({"aud": "msp-id-1", "iat": NOW}, None, "none", None),
    ]:
        yield "apple", "", {"authorization": f"Bearer {jwt.encode(claims, key, algorithm)}"}, body, expected

    crypto = WeChatCrypto("wx-token", base64.b64encode(KEY).decode()[:43], "wxabcdef0123456789")
    # The last texts cover every length of padding.
    for text in TEXTS + ["a" * length for length in range(1, 33)]:
        document = (
            "<xml><ToUserName>gh_1</ToUserName><FromUserName>o1</FromUserName><MsgType>text</MsgType>"
            f"<Content><![CDATA[{text}]]></Content><MsgId>1</MsgId></xml>"
        )
        body = crypto.encrypt_message(document, "n1", str(NOW))
        signature = body.split("<MsgSignature><![CDATA[")[1].split("]")[0]
        query = urlencode({"timestamp": NOW, "nonce": "n1", "msg_signature": signature})
        yield "wechat", query, {}, body, parse_message(document).content


class FixedClock(datetime):
    @classmethod
    def now(cls, tz=None):
        return datetime.fromtimestamp(NOW, tz)


def check_open(request):
    with mock.patch("standardwebhooks.webhooks.datetime", FixedClock):
        assert STANDARD.verify(request["body"], request["headers"])["text"] == "Grüße 🙂"


def check_twilio(requests):
    forward = requests["twilio forward"]
    fields = dict(parse_qsl(forward["body"]))
    assert VALIDATOR.validate(forward["url"], fields, forward["headers"]["x-twilio-signature"])

    # The SDK is generated from Twilio's OpenAPI description, so its requests have the official field names.
    http = mock.Mock(is_async=False)
    text = json.dumps({"incoming_phone_numbers": [], "next_page_uri": None})
    http.request.return_value = mock.Mock(status_code=200, text=text, headers={})
    client = Twilio("AC1", "12345", http_client=http)
    client.messages.create(
        to="+15550100199",
        from_="+15550100123",
        messaging_service_sid="MG1",
        body="Grüße",
        media_url=["https://chat.example.com/files/f1"],
        status_callback=f"{WEBHOOK}?c=s1.12.0#rc=5&rp=all",
    )
    client.incoming_phone_numbers.list(phone_number="+15550100123")
    for call, name in zip(http.request.call_args_list, ["twilio send", "twilio check"], strict=True):
        ours = requests[name]
        url = urlsplit(ours["url"])
        assert (call.args[0], urlsplit(call.args[1]).path) == (ours["method"], url.path)
        theirs = urlencode(call.kwargs["data"] or call.kwargs["params"], doseq=True)
        assert sorted(parse_qsl(theirs)) == sorted(parse_qsl(ours["body"] or url.query)), theirs


def check_apple(request):
    token = request["headers"]["authorization"].removeprefix("Bearer ")
    assert jwt.decode(token, KEY, ["HS256"], issuer="msp-id-1")["iat"] == NOW


def check_wechat(requests):
    client = WeChatClient("app", "secret", access_token="ACCESS")
    menu = {
        "head_content": "Solved?",
        "list": [{"id": "hf:12:yes", "content": "Yes"}, {"id": "hf:12:no", "content": "No"}],
        "tail_content": "",
    }
    with mock.patch.object(client, "post") as post:
        client.message.send_text("o1", "你好")
        client.message.send_msg_menu("o1", menu)
    for call, name in zip(post.call_args_list, ["wechat send", "wechat menu"], strict=True):
        ours = requests[name]
        assert urlsplit(ours["url"]).path == f"/cgi-bin/{call.args[0]}"
        assert json.loads(ours["body"]) == call.kwargs["data"]


def check_x(request):
    header = request["headers"]["authorization"]
    nonce = header.split('"')[1]
    client = oauth1.Client("key", "consumer-secret", "100-token", "a b&c", nonce=nonce, timestamp=str(NOW))
    assert client.sign(request["url"], request["method"])[1]["Authorization"] == header


def segment_cases():
    """One JSON line for each of 500 seeded texts, with the results of Twilio's calculator."""
    generator = random.Random(1)
    alphabets = [list("abc é@\n"), list("abc€[]^"), ["a", "я", "€", "🙂", "👍🏽", "e\u0301"]]
    lengths = [generator.randint(1, 330) for _ in range(500)]
    texts = ["".join(generator.choices(generator.choice(alphabets), k=length)) for length in lengths]
    script = """
        const { SegmentedMessage } = require("sms-segments-calculator");
        for (const text of JSON.parse(require("fs").readFileSync(0, "utf8"))) {
          const { encodingName: encoding, segmentsCount: segments } = new SegmentedMessage(text);
          console.log(JSON.stringify({ text, encoding, segments }));
        }"""
    return subprocess.check_output(["node", "-e", script], input=json.dumps(texts).encode())


def main():
    cases = list(webhooks())
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        rows = [{"adapter": a, "query": q, "headers": list(h.items()), "body": b} for a, q, h, b, _ in cases]
        (folder / "webhooks.json").write_text(json.dumps(rows))
        (folder / "segments.jsonl").write_bytes(segment_cases())
        paths = {"HOLDFAST_ORACLE_DIR": name, "HOLDFAST_SMS_SEGMENTS": str(folder / "segments.jsonl")}
        tests = [os.environ["HOLDFAST_ADAPTER_TESTS"], "-q", "providers::oracles", "providers::sms"]
        subprocess.run(tests, env=os.environ | paths, check=True)
        results = json.loads((folder / "results.json").read_bytes())

    for case, events in zip(cases, results["events"], strict=True):
        assert (events and events[0]["kind"]["message"]["text"]) == case[-1], (case, events)
    requests = {name: ours | {"headers": dict(ours["headers"])} for name, ours in results["requests"].items()}
    check_open(requests["open send"])
    check_twilio(requests)
    check_apple(requests["apple send"])
    check_wechat(requests)
    for name in ["x send", "x upload", "x download"]:
        check_x(requests[name])
    print(f"{len(cases)} webhooks and {len(requests)} requests agree with the SDKs")


main()
