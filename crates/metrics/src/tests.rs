//! Tests that every declared metric is exported, and that its name follows the conventions.

use super::*;
use crate::table::{ALL, CANARY, Kind};

#[test]
fn every_declared_metric_is_scraped() {
    record_request("public", "ok", 0.003);
    count_shed("test");
    add_open_sockets("public", 1);
    record_act("ok", 0.003);
    shard().queue_wait.with_label_values(&["support", "answered"]).observe(25.0);
    listeners().certificate_expiry.with_label_values(&["public"]).set(1);
    for gauges in [&sites().nodes_up, &sites().voters, &sites().shards, &sites().round_trip] {
        gauges.with_label_values(&["east"]).set(1);
    }
    cluster().voters.with_label_values(&["up"]).set(3);
    shard().queue_waiting.with_label_values(&["support"]).set(2);
    shard().queue_messages.with_label_values(&["support"]).set(1);
    drills().set("kill", true, Some(std::time::Duration::ZERO), 1);
    shard().declare_queue("support");
    shard().follow_ups.with_label_values(&["demo"]).set(1);
    shard().external_request_seconds.with_label_values(&["crm", "ok"]).observe(0.2);
    shard().flow_steps.with_label_values(&["support", "hello"]).inc();
    shard().consults_total.with_label_values(&["consult", "accepted"]).inc();
    messaging().inbound_events.with_label_values(&["wa", "stored"]).inc();
    messaging().set_oldest_email("mail", 1);
    messaging().count_email_review("mail", "malformed");
    messaging().webhook_requests.with_label_values(&["wa", "ok"]).inc();
    shard().actions.with_label_values(&["refund", "ok"]).inc();
    messaging().billable_messages.with_label_values(&["wa"]).inc();
    messaging().deliveries.with_label_values(&["channel", "wa", "sent"]).inc();
    drop(messaging().enter_backlog("channel", "wa", 1));
    reports().set_service_level("support", 8, 2, 80);
    messaging().failing_destinations.with_label_values(&["channel", "wa", "circuit_open"]).set(1);
    restore().maintained_at.with_label_values(&["backup"]).set(1);
    listeners().open_connections.with_label_values(&["public"]).set(1);
    listeners().accepted_connections.with_label_values(&["public"]).inc();
    listeners().tls_failures.with_label_values(&["public"]).inc();
    cassandra().set_requests("write", "ok", 3);
    cassandra().in_flight.with_label_values(&["write"]).set(1);
    cassandra().set_preflight_result("ttl", 2);
    cluster().proposals.with_label_values(&["answered"]).set(1);
    cluster().links.with_label_values(&["connected"]).set(2);
    let mut buckets = vec![0; table::LATENCY_BUCKETS_SECS.len() + 1];
    (buckets[0], buckets[3]) = (1, 2);
    buckets[table::LATENCY_BUCKETS_SECS.len()] = 1;
    cassandra().latency_seconds.set_counts("write", buckets, 12.5);
    let text = String::from_utf8(scrape()).expect("text");
    for (end, count) in
        [("bucket{kind=\"write\",le=\"0.002\"}", 1), ("bucket{kind=\"write\",le=\"0.005\"}", 3)]
    {
        let line = format!("holdfast_cassandra_request_seconds_{end} {count}");
        assert!(text.contains(&line), "{line}\n{text}");
    }
    assert!(
        text.contains("holdfast_cassandra_request_seconds_bucket{kind=\"write\",le=\"+Inf\"} 4"),
        "{text}"
    );
    assert!(text.contains("holdfast_cassandra_request_seconds_sum{kind=\"write\"} 12.5"), "{text}");
    for metric in ALL {
        assert!(text.contains(&format!("# HELP {} ", metric.name)), "{} is missing", metric.name);
    }
    assert!(text.contains("holdfast_request_seconds_bucket{surface=\"public\",le=\"0.005\"} 1"), "{text}");
    let waited = "holdfast_queue_wait_seconds_bucket{outcome=\"answered\",queue=\"support\",le=\"30\"} 1";
    assert!(text.contains(waited), "people wait longer than machines: {text}");
    assert!(text.contains("process_resident_memory_bytes"), "{text}");
}

#[test]
fn a_backlog_reports_its_size_and_its_oldest_entry() {
    let scraped = || {
        let text = String::from_utf8(scrape()).expect("text");
        let values = text.lines().filter_map(|line| line.split_once("name=\"backlog\"} "));
        values.map(|(_, value)| value).collect::<Vec<_>>().join(" ")
    };
    let [mut first, second, third] =
        [10, 10, 30].map(|since| messaging().enter_backlog("webhook", "backlog", since));
    assert_eq!(scraped(), "3 10");
    drop(second);
    assert_eq!(scraped(), "2 10");
    first.set_since(40);
    assert_eq!(scraped(), "2 30");
    drop((first, third));
    assert_eq!(scraped(), "0 0");
}

#[test]
fn names_follow_the_conventions() {
    for metric in ALL.iter().chain(CANARY) {
        assert!(metric.name.starts_with("holdfast_"), "{}", metric.name);
        assert_eq!(metric.name.ends_with("_total"), metric.kind == Kind::Counter, "{}", metric.name);
        assert!(metric.help.ends_with('.'), "{}", metric.name);
    }
}

#[test]
fn external_counters_are_copied_before_a_scrape() {
    before_scrape(|| Store::raise_to(&store().commits, 41));
    before_scrape(|| Store::raise_to(&store().commits, 42));
    let text = String::from_utf8(scrape()).expect("text");
    assert!(text.contains("holdfast_store_commits_total 42"), "{text}");
}
