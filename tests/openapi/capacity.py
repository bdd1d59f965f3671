"""Uses the routes that change another agent's day."""

from harness import KEY, PASSWORD, node


def tour(documents):
    with node(documents, "[skill.contracts]\n") as listeners:
        staff = listeners["staff"]
        body = {"agent": "ben", "password": PASSWORD}
        token = staff.request("POST /v1/sign-in", json=body).json()["token"]
        staff.request("PUT /v1/agents/ben/busy/call-1", KEY, json={"weight": 1, "ttl_s": 60})
        assert staff.request("GET /v1/agents/me", token).json()["work"][0]["work"] == "call-1"
        staff.request("DELETE /v1/agents/ben/busy/call-1", KEY, 204)
        staff.request("POST /v1/agents/ben/state", KEY, json={"state": "not_ready", "reason": "meeting"})
