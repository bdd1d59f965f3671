"""Recomputes reports with DuckDB from the Parquet export, and compares them with the API's JSON and CSV.

The files are exported in UTC for a longer period, so DuckDB finds the local days and hours by itself. The
formulas below follow docs/reference/report-metrics.md and share nothing with the server.
Values must be equal exactly.
"""

import csv
import datetime
import io
import json
import sys
import tempfile
import urllib.parse
from pathlib import Path

import duckdb

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import launcher

COUNTS = [
    "started",
    "reopened",
    "closed",
    "turned_away",
    "offered",
    "requeued_after_transfer",
    "answered",
    "abandoned",
    "timed_out",
    "flow_out",
    "no_response",
    "responses",
    "handled",
    "transfers",
    "transfers_received",
    "consults",
    "offers_accepted",
    "offers_declined",
    "offers_missed",
    "bot_conversations",
    "bot_contained",
    "bot_handovers",
    "survey_answers",
    "survey_satisfied",
    "customer_messages",
    "agent_messages",
    "bot_messages",
    "system_messages",
    "missed_first_reply",
    "missed_next_reply",
    "missed_idle",
    "follow_ups",
    "inbox_replies",
    "inbox_late",
    "received",
    "resolved",
]

# `{b}` becomes `business_` in business time.
BASE = "answered + abandoned + timed_out - {b}short_abandoned"
QUOTIENTS = {
    "service_level": ("{b}answered_in_time", BASE),
    "abandon_rate": ("abandoned - {b}short_abandoned", BASE),
    "answer_rate": ("answered", "answered + abandoned + timed_out + flow_out"),
    "asa": ("{b}answered_wait_ms", "answered"),
    "time_to_abandon": ("{b}abandoned_wait_ms", "abandoned"),
    "first_response_time": ("{b}first_response_ms", "first_responses"),
    "response_time": ("{b}response_ms", "responses"),
    "resolution_time": ("{b}resolution_ms", "closed"),
    "aht": ("chat_ms + wrap_up_ms", "handled"),
    "wrap_up_time": ("wrap_up_ms", "handled"),
    "transfer_rate": ("transfers", "handled"),
    "acceptance_rate": ("offers_accepted", "offers_accepted + offers_declined + offers_missed"),
    "bot_containment": ("bot_contained", "bot_conversations"),
    "replies_in_time": ("inbox_in_time", "inbox_in_time + inbox_late"),
    "inbox_reply_time": ("{b}inbox_reply_ms", "inbox_replies"),
    "first_reply_time": ("{b}first_reply_ms", "first_replies"),
    "csat": ("survey_satisfied", "survey_answers"),
    "mean_score": ("survey_points", "survey_answers"),
}


def quotient(numerator, denominator):
    return f"sum({numerator})::DOUBLE / nullif(sum({denominator}), 0)::DOUBLE"


CONVERSATION_METRICS = (
    {name: f"sum({name})" for name in COUNTS}
    | {name: quotient(*parts) for name, parts in QUOTIENTS.items()}
    | {"answered_in_time": "sum({b}answered_in_time)", "longest_wait": "max({b}longest_wait_ms)"}
)
METRICS = CONVERSATION_METRICS | {
    "signed_in_time": "sum(busy_ms + available_ms + not_ready_ms)",
    "occupancy": quotient("busy_ms", "busy_ms + available_ms"),
    "concurrency": quotient("engagement_ms", "busy_ms"),
}

# The start of the local interval that contains `at`, in seconds since 1970.
STARTS = {
    "day": 'epoch("at"::DATE::TIMESTAMPTZ)::BIGINT',
    "hour": 'epoch_ms("at") // 1000 - minute("at") * 60 - second("at")',
}
LISTS = {"tag": "tags", "missed_deadline": "missed_deadlines"}


class Api:
    def __init__(self, url, key):
        self.url, self.key = url.rstrip("/"), key

    def get(self, path, query):
        query = urllib.parse.urlencode({name: value for name, value in query.items() if value})
        return launcher.call(f"{self.url}{path}?{query}", None, self.key, 300, raw=True)

    def save(self, path, query):
        Path(path).write_bytes(self.get("/v1/statistics/export", query))
        return path


def connect(zone):
    database = duckdb.connect(config={"autoinstall_known_extensions": False})
    database.execute("SET TimeZone = ?", [zone])
    return database


def seconds(text):
    return int(datetime.datetime.fromisoformat(text).timestamp())


def expected_rows(database, query, metrics):
    """DuckDB's figures by dimension value and start of the interval."""
    of, prefix = query["of"], "business_" if query["time"] == "business" else ""
    if of in LISTS:
        source = f'SELECT *, closed_at AS "at", unnest({LISTS[of]}) AS id FROM conversations'
    else:
        source = f'SELECT *, start AS "at", {of or repr("")} AS id FROM intervals'
    columns = ", ".join(formula.format(b=prefix) for formula in metrics.values())
    rows = database.execute(
        f"SELECT id, {STARTS[query['step']]}, {columns} FROM ({source}) "
        'WHERE id IS NOT NULL AND "at"::DATE BETWEEN ?::DATE AND ?::DATE GROUP BY ALL',
        [query["from"], query["to"]],
    )
    return {(row[0], row[1]): row[2:] for row in rows.fetchall()}


def compare_report(api, database, query):
    """Returns the number of rows with figures."""
    metrics = CONVERSATION_METRICS if query["of"] in LISTS else METRICS
    query = query | {"metrics": ",".join(metrics)}
    from_json = {
        (row.get("id", ""), seconds(row["start"])): tuple(row["metrics"][name] for name in metrics)
        for row in json.loads(api.get("/v1/statistics", query))["rows"]
    }
    from_csv = {
        (row.get(query["of"], ""), seconds(row["start"])): tuple(
            json.loads(row[name] or "null") for name in metrics
        )
        for row in csv.DictReader(io.StringIO(api.get("/v1/statistics", query | {"format": "csv"}).decode()))
    }
    what = {name: value for name, value in query.items() if name != "metrics"}
    assert from_json == from_csv, f"JSON and CSV differ for {what}"
    expected = {key: row for key, row in expected_rows(database, query, metrics).items() if any(row)}
    found = {key: row for key, row in from_json.items() if any(row)}
    assert found.keys() == expected.keys(), (
        f"{what}: only one side has the rows {found.keys() ^ expected.keys()}"
    )
    for key, row in found.items():
        wrong = {
            name: pair for name, *pair in zip(metrics, row, expected[key], strict=True) if pair[0] != pair[1]
        }
        assert not wrong, f"{what}, row {key}: the API and DuckDB have {wrong}"
    return len(found)


def compare_labels(api, database, period):
    report = json.loads(api.get("/v1/statistics", period | {"metrics": "dispositions"}))
    expected = database.execute(
        "SELECT entry.key, sum(entry.value) "
        "FROM (SELECT unnest(map_entries(dispositions::JSON::MAP(VARCHAR, BIGINT))) "
        "AS entry FROM intervals WHERE start::DATE BETWEEN ?::DATE AND ?::DATE) GROUP BY ALL",
        [period["from"], period["to"]],
    )
    assert report["total"]["breakdowns"]["dispositions"] == dict(expected.fetchall()), (
        "the dispositions differ"
    )


def compare_files(api, database, period, folder):
    """Each dataset has the same rows as CSV and as Parquet, and its local dates are DuckDB's."""
    instants = {
        "intervals": "start",
        "conversations": "closed_at",
        "chat_session_fact": "to_timestamp(END_TS)",
    }
    for dataset in (*instants, "participants"):
        for extension in ("parquet", "csv"):
            api.save(f"{folder}/local.{extension}", period | {"dataset": dataset, "format": extension})
        database.execute(f"CREATE OR REPLACE TABLE local AS FROM '{folder}/local.parquet'")
        types = {name: kind for name, kind, *_ in database.execute("DESCRIBE local").fetchall()}
        lists = [name for name, kind in types.items() if kind.endswith("[]")]
        joined = (
            f"nullif(array_to_string({name}, ' '), '')" if name in lists else f'"{name}"' for name in types
        )
        typed = f"SELECT {', '.join(joined)} FROM local"
        csv_types = types | dict.fromkeys(lists, "VARCHAR")
        text = f"FROM read_csv('{folder}/local.csv', header = true, columns = {csv_types})"
        for one, other in ((typed, text), (text, typed)):
            assert not database.execute(f"({one}) EXCEPT ALL ({other})").fetchone(), (
                f"{dataset}: CSV and Parquet differ"
            )
        if dataset in instants:
            wrong = database.execute(
                f"SELECT count(*) FROM local WHERE local_date <> ({instants[dataset]})::DATE"
            )
            assert wrong.fetchone() == (0,), f"{dataset} has wrong local dates"


def compare(api, first, last, zone):
    period, margin = ({"from": first, "to": last, "zone": zone}, datetime.timedelta(days=2))
    wider = {
        "from": datetime.date.fromisoformat(first) - margin,
        "to": datetime.date.fromisoformat(last) + margin,
    }
    database, rows = connect(zone), 0
    with tempfile.TemporaryDirectory() as folder:
        for dataset in ("intervals", "conversations"):
            path = api.save(
                f"{folder}/utc.parquet", wider | {"dataset": dataset, "zone": "UTC", "format": "parquet"}
            )
            database.execute(f"CREATE TABLE {dataset} AS FROM '{path}'")
        compare_files(api, database, period, folder)
    for of in (None, "unit", "service", "channel", "queue", "agent", "bot", *LISTS):
        for step, time in (("day", "clock"), ("day", "business"), ("hour", "clock")):
            rows += compare_report(api, database, period | {"of": of, "step": step, "time": time})
    compare_labels(api, database, period)
    assert rows > 0, "the period has no figures"
    print(f"{first} to {last} in {zone}: DuckDB, JSON and CSV agree on {rows} rows")


if __name__ == "__main__":
    compare(Api(*sys.argv[1:3]), *sys.argv[3:])
