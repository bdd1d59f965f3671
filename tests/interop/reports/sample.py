"""Compares reports of sample data around both changes of daylight saving time, and the nightly export."""

import contextlib
import json
import os

from compare import Api, compare, compare_report, connect, launcher

BERLIN = "Europe/Berlin"


def until(what, condition):
    return launcher.until(what, condition, seconds=600, interval=0.2)


@contextlib.contextmanager
def node(*options):
    """Yields the API of a node whose sample data is counted, and the directory of its nightly export."""
    settings = {"HOLDFAST_EXPORT__URL": "export", "HOLDFAST_SEARCH__INDEX": "false"}
    flags = ["--sample-data", *options]
    with launcher.Node([os.environ["HOLDFAST_BIN"]], None, settings, flags, seconds=600) as started:
        api = Api(started.addresses["staff"], started.sign_in("sue", "duckdb"))
        any_day = {"from": "2025-01-01", "to": "2025-01-01"}
        until("the backfill", lambda: not json.loads(api.get("/v1/statistics", any_day))["backfilling"])
        yield api, started.directory / "export"


def check_change_of_time(saturday, sunday, monday, hours):
    with node("--sample-conversations=2500", "--sample-days=2", f"--sample-end={monday}T08:00:00Z") as (
        api,
        _,
    ):
        query = {"from": sunday, "to": sunday, "zone": BERLIN, "step": "hour", "metrics": "started"}
        started = [row["metrics"]["started"] for row in json.loads(api.get("/v1/statistics", query))["rows"]]
        assert len(started) == hours, f"{sunday} has {len(started)} hours"
        assert started[0] and started[-1], "a wrong boundary of the day would go unnoticed"
        compare(api, sunday, sunday, BERLIN)
        for zone in (BERLIN, "Asia/Kathmandu"):
            compare(api, saturday, monday, zone)


def check_nightly_export():
    with node("--sample-conversations=400", "--sample-days=3") as (api, export):
        until("the nightly export", lambda: len(list(export.glob("*/*/_SUCCESS"))) == 4)
        database = connect(BERLIN)
        for dataset in ("intervals", "conversations"):
            files = f"read_parquet('{export}/{dataset}/*/*.parquet', hive_partitioning = true)"
            database.execute(f"CREATE TABLE {dataset} AS FROM {files}")
        [(day, local_day)] = database.execute("SELECT DISTINCT date, start::DATE FROM intervals").fetchall()
        assert day == local_day
        query = {"from": str(day), "to": str(day), "zone": BERLIN, "step": "hour", "time": "clock"}
        rows = sum(compare_report(api, database, query | {"of": of}) for of in ("queue", "agent", "tag"))
        assert rows > 0
        print(f"the nightly export of {day}: DuckDB, JSON and CSV agree on {rows} rows")


check_change_of_time("2025-03-29", "2025-03-30", "2025-03-31", 23)
check_change_of_time("2025-10-25", "2025-10-26", "2025-10-27", 25)
check_nightly_export()
