"""The explanation of routing and agents' capacity, checked against the documents."""

from harness import KEY, node, until

CONFIGURATION = """
[skill.law]
[queue.legal]
unit = "demo"
skills = { law = 3 }
relax_every = "1h"
[service.legal]
unit = "demo"
queue = "legal"
"""


def routing(documents):
    with node(documents, CONFIGURATION) as listeners:
        public, staff = listeners["public"], listeners["staff"]
        created = public.request("POST /v1/sessions", status=201, json={"service": "legal"}).json()

        def waiting():
            return staff.request(f"GET /v1/sessions/{created['session']}/routing", KEY).json()["waiting"]

        until("the routing request", waiting)
        assert waiting()["next_tier"]["tier"]["skills"] == {"law": 2}


def capacity(documents):
    """Uses the routes that change another agent's day."""
    with node(documents, "[skill.contracts]\n") as listeners:
        staff = listeners["staff"]
        token = staff.sign_in("ben")
        staff.request("PUT /v1/agents/ben/busy/call-1", KEY, json={"weight": 1, "ttl_s": 60})
        assert staff.request("GET /v1/agents/me", token).json()["work"][0]["work"] == "call-1"
        staff.request("DELETE /v1/agents/ben/busy/call-1", KEY, 204)
        staff.request("POST /v1/agents/ben/state", KEY, json={"state": "not_ready", "reason": "meeting"})
