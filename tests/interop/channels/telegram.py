"""Validates Holdfast's Telegram requests with aiogram's types, which are generated from the Bot API."""
# pip: aiogram

import email
import email.policy

import aiogram.methods
import pydantic
from _adapters import printed
from aiogram.types import BufferedInputFile, Update


def form_fields(line):
    text = f"Content-Type: {line['type']}\r\n\r\n{line['multipart']}"
    fields = {}
    for part in email.message_from_string(text, policy=email.policy.HTTP).iter_parts():
        content, file_name = part.get_payload(decode=True), part.get_filename()
        name = part.get_param("name", header="content-disposition")
        fields[name] = BufferedInputFile(content, file_name) if file_name else content.decode()
    return fields


def assert_no_unknown_fields(value):
    """aiogram keeps unknown fields instead of rejecting them."""
    if isinstance(value, list):
        for item in value:
            assert_no_unknown_fields(item)
    elif isinstance(value, pydantic.BaseModel):
        assert not value.model_extra, f"{type(value).__name__} has no field {list(value.model_extra)}"
        for name in value.model_fields_set:
            assert_no_unknown_fields(getattr(value, name))


methods = set()
for line in printed("telegram::"):
    name = line["method"]
    fields = form_fields(line) if "multipart" in line else line["body"]
    assert fields.pop("method", name) == name
    assert_no_unknown_fields(getattr(aiogram.methods, name[0].upper() + name[1:]).model_validate(fields))
    assert set(fields.get("allowed_updates", [])) <= set(Update.model_fields)
    methods.add(name)
print("aiogram accepts", ", ".join(sorted(methods)))
