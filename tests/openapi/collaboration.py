"""Pulls a conversation, consults a colleague and ends the consult."""

CONFIGURATION = """
[queue.pool]
unit = "demo"
pull = true
"""


def tour(listeners):
    public, staff = listeners["public"], listeners["staff"]
    sue, _ = (staff.sign_in(agent) for agent in ("sue", "ben"))
    session = public.request("POST /v1/sessions", status=201, json={"service": "support"}).json()["session"]
    path = f"/v1/sessions/{session}"
    staff.request(f"POST {path}/pull", sue, json={})
    consult = staff.request(f"POST {path}/consults", sue, json={"agent": "ben"}).json()["seq"]
    assert staff.request(f"GET {path}", sue).json()["consults"]
    staff.request(f"DELETE {path}/consults/{consult}", sue)
