"""Reading and changing the configuration."""

from harness import KEY, node

FLOW = '[[flow.night]]\nstep = "bye"\ntitle = "Night"\nif = "nick"\nclose = "Closed"\n'


def tour(documents):
    with node(documents, "[privacy]") as listeners:
        staff, ops = listeners["staff"], listeners["ops"]
        original = ops.request("GET /v1/config", KEY).text

        def post(path, base, **body):
            return staff.request(
                f"POST /v1/admin/config/{path}", KEY, headers={"If-Match": str(base)}, json=body
            ).json()

        key = staff.request("POST /v1/admin/keys/generate", KEY).json()
        edits = [
            {
                "section": "key",
                "name": "new",
                "create": True,
                "set": {"key_sha256": key["key_sha256"], "roles": ["admin"]},
            },
            {"section": "flow", "name": "night", "create": True, "toml": FLOW},
            {"section": "service", "name": "support", "set": {"keep": "30d"}},
        ]
        assert post("changes?dry_run=true", 1, edits=[{"section": "none"}])["errors"]
        assert staff.request("POST /v1/admin/flows/night/convert", KEY, json={"toml": FLOW}).json()["steps"]
        assert staff.request("POST /v1/admin/flows/night/trial", KEY, json={"edits": edits}).json()["entries"]
        period = {"from": "2020-01-01", "to": "2999-01-01"}
        rule = {"section": "rule", "name": "all", "create": True, "set": {"when": "message", "note": "Hello"}}
        assert staff.request("POST /v1/admin/rules/backtest", KEY, json={"edits": [rule], **period}).json()[
            "rules"
        ]
        assert post("changes", 1, edits=edits, note="Nights")["retention"]
        assert staff.request("GET /v1/admin/config/flow/night", key["key"]).json()["graph"]
        ops.request("PUT /v1/config", KEY, 409, {"If-Match": "2"}, content=original)
        ops.request("PUT /v1/config?force=changes", KEY, headers={"If-Match": "2"}, content=original)
        ops.request("POST /v1/admin/config/retention-estimate", KEY, content=original)
        assert staff.request("GET /v1/admin/config/versions/3", KEY).json()["overwritten"]
        assert post("reapply", 3, version=3)["warnings"]
        assert post("password-resets", 4, agents=["ann"])["passwords"]
        assert post("undo", 5, version=4)["applied"]
        post("rollback", 6, version=1)
        for path in ["", "/schema", "/versions?limit=1", "/agent?q=a&limit=1"]:
            staff.request(f"GET /v1/admin/config{path}", KEY)
