"""Blocking and retraction, checked against the documents."""

from harness import node

CONFIGURATION = """
[service.careful]
unit = "demo"
queue = "support"
retract_within = "15m"
"""


def blocking_and_retraction(documents):
    with node(documents, CONFIGURATION) as listeners:
        public, staff = listeners["public"], listeners["staff"]
        sue = staff.sign_in("sue")
        body = {"service": "careful", "contact": {"email": "kim@example.com"}}
        path = "/v1/sessions/" + public.request("POST /v1/sessions", status=201, json=body).json()["session"]
        staff.request(f"POST {path}/pull", sue, json={})
        seq = staff.request(f"POST {path}/messages", sue, json={"text": "Wrong chat"}).json()["seq"]
        staff.request(f"POST {path}/messages/{seq}/retract", sue, json={})
        assert staff.request(f"PUT {path}/block", sue, json={"for": "1h"}).json()["blocked"]
        assert staff.request(f"GET {path}/block", sue).json()["by"] == "agent:sue"
        assert not staff.request(f"DELETE {path}/block", sue).json()["blocked"]
