"""Compares Holdfast's WhatsApp requests with those of pywa, and has pywa verify a forwarded webhook.

If WHATSAPP_EXAMPLES names a JSON object of Meta's example requests, our fields must occur in them too.
"""
# pip: pywa

import json
import os

import httpx
import pywa
from _adapters import printed
from pywa import types, utils
from pywa.types import callback, templates

ours = {line["name"]: line for line in printed("meta::")}
captured = []


def capture(request):
    captured.append(json.loads(request.read()))
    contact = {"input": "15550100", "wa_id": "15550100", "user_id": "US.13491"}
    return httpx.Response(200, json={"success": True, "contacts": [contact], "messages": [{"id": "wamid.9"}]})


client = pywa.WhatsApp(
    phone_id="104", token="token", session=httpx.Client(transport=httpx.MockTransport(capture))
)
to = {"to": "15550100", "tracker": "S.7.0"}


def carousel(buttons):
    cards = [
        callback.ImageCarouselCard(
            image=f"https://example.com/{name}.png", body=f"{name}\nMonthly", buttons=buttons(name)
        )
        for name in ("Basic", "Pro")
    ]
    client.send_carousel(body="Plans", cards=cards, **to)


row = types.SectionRow(title="Billing", callback_data="hf:7:billing", description="Invoices")
calls = {
    "text": lambda: client.send_message(text="Hello", reply_to_message_id="wamid.1", **to),
    "to_user_id": lambda: client.send_message(to="US.13491", text="Hello", tracker="S.7.0"),
    "buttons": lambda: client.send_message(
        text="Solved?", buttons=[types.Button("Yes", "hf:7:yes"), types.Button("No", "hf:7:no")], **to
    ),
    "list": lambda: client.send_message(
        text="Pick", buttons=types.SectionList("Choose", [types.Section("Money", [row])]), **to
    ),
    "link": lambda: client.send_message(
        text="See", buttons=types.URLButton("View", "https://example.com/o"), **to
    ),
    "link_cards": lambda: carousel(lambda name: types.URLButton("Select", f"https://example.com/{name}")),
    "answer_cards": lambda: carousel(lambda name: [types.Button("Select", f"hf:7:{name.lower()}")]),
    "document": lambda: client.send_document(document="55", filename='a".pdf', caption="Invoice", **to),
    "template": lambda: client.send_template(
        name="follow_up",
        language=templates.TemplateLanguage.ENGLISH,
        params=[templates.BodyText.params("a b")],
        **to,
    ),
    "typing": lambda: client.indicate_typing("wamid.1"),
}
for name, call in calls.items():
    call()
    theirs = captured.pop()
    # pywa writes component types in upper case, and Meta's examples in lower case.
    for component in theirs.get("template", {}).get("components", []):
        component["type"] = component["type"].lower()
    assert ours[name]["body"] == theirs, f"{name}:\nours   {ours[name]['body']}\ntheirs {theirs}"
print(f"{len(calls)} requests equal pywa's")

forwarded = ours["forwarded"]
for body, is_valid in ((forwarded["body"], True), (forwarded["body"] + " ", False)):
    assert utils.webhook_updates_validator("app-secret", body.encode(), forwarded["signature"]) == is_valid
print("pywa accepts the signature of a split batch")


def paths(value, prefix=""):
    if isinstance(value, list):
        return {path for item in value for path in paths(item, prefix)}
    if isinstance(value, dict):
        return {path for key, item in value.items() for path in paths(item, f"{prefix}/{key}")}
    return {prefix}


if examples := os.environ.get("WHATSAPP_EXAMPLES"):
    with open(examples, encoding="utf-8") as file:
        known = paths(list(json.load(file).values())) | {"/biz_opaque_callback_data"}
    # The examples have no link button, carousel or business-scoped id.
    for name in ("text", "buttons", "list", "document", "template", "typing"):
        assert not (unknown := paths(ours[name]["body"]) - known), f"{name}: {unknown}"
    print("the fields occur in Meta's examples")
else:
    print("SKIPPED: Meta's examples, because WHATSAPP_EXAMPLES is not set")
