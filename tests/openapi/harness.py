"""A node for one test, and a validator for everything that the node sends."""

import contextlib
import json
import os
import re
import sys
from pathlib import Path

import httpx
from jsonschema import Draft202012Validator
from jsonschema.exceptions import best_match
from websockets.sync.client import connect

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
import launcher

ROOT = Path(__file__).resolve().parents[2]
OPENAPI = ROOT / "docs/openapi"
RELEASE = ROOT / "tests/released/format-7"
TIMEOUT = 30
KEY, PASSWORD, until = launcher.KEY, launcher.PASSWORD, launcher.until


def closed(schema, schemas):
    """A copy of the schema that also rejects undocumented fields, which the published one has to allow."""
    schema = dict(schema)
    for part in schema.pop("allOf", []):
        part = closed(schemas[part["$ref"].split("/")[-1]] if "$ref" in part else part, schemas)
        schema["type"] = part["type"]
        schema["properties"] = schema.get("properties", {}) | part.get("properties", {})
        schema["required"] = schema.get("required", []) + part.get("required", [])
    if "properties" in schema:
        schema["properties"] = {name: closed(field, schemas) for name, field in schema["properties"].items()}
        schema.setdefault("additionalProperties", False)
    if "items" in schema:
        schema["items"] = closed(schema["items"], schemas)
    if "oneOf" in schema:
        schema["oneOf"] = [closed(member, schemas) for member in schema["oneOf"]]
    return schema


class Document:
    """One OpenAPI document. Remembers the operations for which it has validated a successful response."""

    def __init__(self, name):
        self.path = OPENAPI / f"{name}.json"
        self.json = json.loads(self.path.read_text())
        schemas = self.json["components"]["schemas"]
        self.components = {"schemas": {name: closed(schemas[name], schemas) for name in schemas}}
        self.operations = {
            (method.upper(), path): operation
            for path, item in self.json["paths"].items()
            for method, operation in item.items()
        }
        self.succeeded = set()

    def validate(self, schema, value):
        if isinstance(schema, str):
            schema = {"$ref": f"#/components/schemas/{schema}"}
        root = schema | {"components": self.components}
        validator = Draft202012Validator(root, format_checker=Draft202012Validator.FORMAT_CHECKER)
        error = best_match(validator.iter_errors(value))
        assert error is None, f"{schema}: {error.json_path}: {error.message}\nin {json.dumps(value)}"

    def route(self, method, path):
        for route in self.operations:
            if route[0] == method and re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", route[1]), path):
                return route
        return None

    def validate_response(self, response):
        """Checks the status, the media type and a JSON body. Ignores undocumented paths."""
        route = self.route(response.request.method, response.request.url.path)
        if route is None:
            return
        responses, status = self.operations[route]["responses"], str(response.status_code)
        assert status in responses or response.is_error, f"{route}: undocumented status {status}"
        content = responses.get(status, responses["default"]).get("content", {})
        media_type = response.headers.get("content-type", "").split(";")[0]
        if not content:
            assert not response.read(), f"{route}: undocumented body with status {status}"
        elif "*/*" not in content:
            assert media_type in content, f"{route}: undocumented media type {media_type!r} with {status}"
            if media_type.endswith(("/json", "+json")):
                self.validate(content[media_type]["schema"], json.loads(response.read()))
        if not response.is_error:
            self.succeeded.add(route)


class Listener:
    """A listener of a running node. Every response and frame that passes through it is validated."""

    def __init__(self, url, document):
        self.url, self.document = url, document
        self.httpx_args = {"event_hooks": {"response": [document.validate_response]}, "trust_env": False}
        self.http = httpx.Client(base_url=url, timeout=TIMEOUT, **self.httpx_args)

    def request(self, line, token=None, status=200, headers=None, **arguments):
        """Sends `METHOD PATH`. A `status` of None accepts any."""
        headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
        response = self.http.request(*line.split(" ", 1), headers=headers, **arguments)
        assert status in (None, response.status_code), f"{line}: {response.status_code} {response.text}"
        return response

    def sign_in(self, agent, **fields):
        """Returns the agent's token."""
        body = {"agent": agent, "password": PASSWORD} | fields
        return self.request("POST /v1/sign-in", json=body).json()["token"]

    @contextlib.contextmanager
    def socket(self, path, token, peer):
        """Opens a WebSocket. `peer` is `Customer` or `Staff`, as in the names of the frame schemas."""
        url, headers = self.url.replace("http", "ws", 1) + path, {"Authorization": f"Bearer {token}"}
        with connect(url, additional_headers=headers, proxy=None) as connection:
            self.document.succeeded.add(self.document.route("GET", path))
            yield Socket(connection, self.document, peer)


class Socket:
    def __init__(self, connection, document, peer):
        self.connection, self.document, self.peer = connection, document, peer

    def send(self, frame):
        self.document.validate(f"{self.peer}ClientFrame", frame)
        self.connection.send(json.dumps(frame))

    def receive(self):
        frame = json.loads(self.connection.recv(TIMEOUT))
        self.document.validate(f"{self.peer}ServerFrame", frame)
        return frame

    def receive_until(self, key):
        """Skips frames until one has this key, and returns its value."""
        while key not in (frame := self.receive()):
            pass
        return frame[key]


def documents():
    """The documents by listener."""
    return {"public": Document("public"), "staff": Document("staff"), "ops": Document("admin")}


@contextlib.contextmanager
def node(documents, more_configuration=""):
    """Runs a node with the release's configuration, and yields its listeners by name."""
    center = (RELEASE / "center.toml").read_text() + more_configuration
    with launcher.Node([os.environ["HOLDFAST_BIN"]], center=center) as started:
        listeners = {
            name: Listener(started.addresses[name], document) for name, document in documents.items()
        }
        with listeners["public"].http, listeners["staff"].http, listeners["ops"].http:
            yield listeners
