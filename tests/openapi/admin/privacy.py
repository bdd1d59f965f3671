"""Legal holds, erasure requests and retention."""

from harness import KEY, node, until


def tour(documents):
    with node(documents, "[privacy]") as listeners:
        public, staff, ops = listeners["public"], listeners["staff"], listeners["ops"]
        session = public.request("POST /v1/sessions", status=201, json={"service": "support"}).json()[
            "session"
        ]
        body = {"session": session, "reference": "CASE-1"}
        hold = staff.request("POST /v1/admin/holds", KEY, 201, json=body).json()["hold"]
        assert staff.request("GET /v1/admin/holds", KEY).json()["holds"] == [hold]
        request = erasure(staff, body)
        for record in ops.request("GET /v1/admin/erasure-export", KEY).json()["records"]:
            assert ops.request("POST /v1/admin/erasure-replay", KEY, json=record).json()["outcome"] != "added"
        assert not ops.request("GET /v1/admin/store", KEY).json()["held"]
        for action in ["release", "key-rotations", "verifications"]:
            ops.request(f"POST /v1/admin/store/{action}", KEY, json={})
        ops.request("POST /v1/admin/store/backup-pause", KEY, json={"expires": "0s"})
        ops.request("POST /v1/admin/store/maintenance", KEY, json={"task": "backup"})
        ops.request("POST /v1/drill/verdicts", KEY, 204, json={"scenario": "noop", "result": "passed"})
        staff.request(f"DELETE /v1/admin/holds/{hold['id']}", KEY, 204)
        until("the erasure", lambda: staff.request(f"GET {request}", KEY).json()["status"] == "complete")
        assert staff.request(f"GET {request}/certificate", KEY).json()["earlier"]
        retention(staff)


def erasure(staff, body):
    """Requests the erasure of a held conversation, and returns the request's path."""
    [candidate] = staff.request("POST /v1/admin/erasures?dry_run=true", KEY, json=body).json()[
        "conversations"
    ]
    assert candidate["held"], candidate
    staff.request("POST /v1/admin/erasures", KEY, 409, json=body | {"confirmed_count": 2})
    staff.request("POST /v1/admin/erasures", KEY, 202, json=body | {"confirmed_count": 1})
    [accepted] = staff.request("GET /v1/admin/erasures", KEY).json()["erasures"]
    request = f"/v1/admin/erasures/{accepted['id']}"
    until("a certificate", lambda: staff.request(f"GET {request}", KEY).json()["status"] == "partial")
    assert staff.request("GET /v1/admin/erasure-key", KEY).json()["crv"] == "Ed25519"
    return request


def retention(staff):
    today = staff.request("POST /v1/admin/retention/passes", KEY, 202).json()["now"][:10]
    assert not staff.request("POST /v1/admin/retention/confirm-date", KEY, json={"date": today}).json()[
        "paused"
    ]
    until("the pass", lambda: not staff.request("GET /v1/admin/retention", KEY).json()["pass_requested"])
