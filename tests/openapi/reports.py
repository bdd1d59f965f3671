"""Reports, drill-down and the board's totals, checked against the documents."""

import datetime

from harness import KEY, node, until


def tour(documents):
    with node(documents, '\n[reports]\nzone = "Europe/Berlin"\n') as listeners:
        public, staff = listeners["public"], listeners["staff"]
        created = public.request("POST /v1/sessions", status=201, json={"service": "support"}).json()
        public.request(
            f"POST /v1/sessions/{created['session']}/leave", created["token"], json={"then": "close"}
        )
        staff.request(f"GET /v1/records/{created['session']}/statistics", KEY)
        today, day = datetime.date.today(), datetime.timedelta(days=2)
        period = f"from={today - day}&to={today + day}"

        def report(query, status=200):
            return staff.request(f"GET /v1/statistics?{period}&{query}", KEY, status)

        until("the closed conversation", lambda: report("of=service").json()["total"]["metrics"]["closed"])
        for query in ("of=queue&step=day", "step=weekday_hour", "format=csv", "format=parquet"):
            report(query)
        report("zone=Nowhere", 400)
        staff.request("GET /v1/statistics/backlog?of=channel", KEY)
        for query, status in (
            ("dataset=intervals", 200),
            ("dataset=conversations&format=parquet", 200),
            ("", 400),
        ):
            staff.request(f"GET /v1/statistics/export?{period}&{query}", KEY, status)
        assert staff.request("GET /v1/statistics/metrics", KEY).json()["zone"] == "Europe/Berlin"
        for metric in ("closed", "resolution_time"):
            path = f"/v1/statistics/conversations?{period}&metric={metric}"
            until(
                "the drill-down", lambda path=path: staff.request(f"GET {path}", KEY).json()["conversations"]
            )
        until("today's totals", lambda: staff.request("GET /v1/board", KEY).json().get("today"))
