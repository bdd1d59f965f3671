//! Invalid queries.

use crate::reports::support::get;
use crate::support::Agent;

const MARCH: &str = "from=2026-03-01&to=2026-03-31";

/// A query, the parameter that its error names, and a part of the explanation. `…` stands for a valid period.
const INVALID_QUERIES: [(&str, &str, &str); 21] = [
    ("…&zone=Mars/Olympus", "zone", "IANA"),
    ("…&zone=+01:00", "zone", "Europe/Berlin"),
    ("…&zone=UTC%2B1", "zone", "IANA"),
    ("to=2026-03-31", "from", "required"),
    ("from=2026-03-01", "to", "required"),
    ("from=2026-02-30&to=2026-03-31", "from", "such as 2026-03-01"),
    ("from=2026-03-01T08:00:00&to=2026-03-31", "from", "with an offset"),
    ("from=2026-03-01T08:05:00Z&to=2026-03-31", "from", "quarter hour"),
    ("from=2026-03-31&to=2026-03-01", "to", "not before `from`"),
    ("from=2020-01-01&to=2026-03-01", "to", "1100 days"),
    ("from=2024-01-01&to=2026-12-31&step=15m", "step", "100000 rows"),
    ("from=2025-01-01&to=2026-12-31&step=15m", "metrics", "fewer `metrics`"),
    ("…&step=year", "step", "weekday_hour"),
    ("…&of=queues", "of", "did you mean `queue`"),
    ("…&id=claims", "of", "requires `of`"),
    ("…&qeue=claims", "qeue", "did you mean `queue`"),
    ("…&metrics=offered,abandonned", "metrics", "did you mean `abandoned`"),
    ("…&service_level=25", "service_level", "20, 30"),
    ("…&missed_deadline=all", "missed_deadline", "first, next"),
    ("…&tag=a,b,c,d,e,f,g,h,i", "tag", "at most 8"),
    ("…&format=xlsx", "format", "parquet"),
];

const INVALID_DRILL_DOWNS: [(&str, &str, &str); 6] = [
    ("…", "metric", "required"),
    ("…&metric=occupancy", "metric", "agent time"),
    ("…&metric=offered&part=x", "part", "breakdown"),
    ("…&metric=wait_histogram&part=7", "part", "5, 10"),
    ("…&metric=offered&cursor=next", "cursor", "previous page"),
    ("…&metric=offered&zone=-05:00", "zone", "IANA"),
];

pub async fn invalid_queries_are_explained(caller: &Agent) {
    for (route, cases) in
        [("/v1/statistics", &INVALID_QUERIES[..]), ("/v1/statistics/conversations", &INVALID_DRILL_DOWNS)]
    {
        for (query, parameter, explanation) in cases {
            let response =
                caller.request("GET", &format!("{route}?{}", query.replace('…', MARCH))).send().await;
            assert_eq!(
                (response.status, response.error_code().as_str()),
                (400, "malformed_query"),
                "{query}"
            );
            let problem = response.json();
            assert_eq!(problem["field"], *parameter, "{query}");
            assert!(problem["detail"].as_str().is_some_and(|text| text.contains(explanation)), "{problem}");
        }
    }
    // A name that resembles no parameter is reported in a header, as on every route.
    let headers =
        caller.request("GET", &format!("/v1/statistics?{MARCH}&colour=red")).response_headers().await;
    assert_eq!(headers["x-ignored-parameters"], "colour");
    assert_eq!(get(caller, &format!("/v1/statistics?{MARCH}&zone=asia/tokyo")).await["zone"], "Asia/Tokyo");
}
