"""The explanation of routing, checked against the documents."""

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
