"""The status of messaging channels, checked against the documents."""

from harness import KEY, node

# Nothing is sent, so the URLs are never requested.
CONFIGURATION = """
[messaging]
public_url = "http://127.0.0.1:1"
[channel.bot]
kind = "telegram"
service = "support"
token = "1:key"
api_url = "http://127.0.0.1:1"
"""


def channel_status(documents):
    with node(documents, CONFIGURATION) as listeners:
        (channel,) = listeners["staff"].request("GET /v1/channels", KEY).json()["channels"]
        assert (channel["name"], channel["status"]) == ("bot", "ok"), channel
