//! Durations within opening hours.

use holdfast_statistics::reports::{TimeBasis, Vector};

use super::script::{Chat, assert_measures, center, time};

/// The figures of a customer who starts at `from` and is answered at `to`.
fn wait_figures(hours: &str, from: &str, to: &str) -> Vector {
    let center =
        center(&format!("async = true\nhours = 'own'\n[hours.own]\nzone = 'Europe/Berlin'\n{hours}"));
    let seconds = time(to).since(time(from)) / 1000;
    let script =
        format!("0 customer starts Hi; {seconds} eve answers; {seconds} eve says; {seconds} eve concludes");
    Chat::new(&center, time(from)).run(&script).figures().total()
}

#[test]
fn a_weekend_and_a_holiday_do_not_count() {
    let hours = "open = ['mon-fri 09:00-17:00']\nclosed = ['2026-03-09']";
    let figures = wait_figures(hours, "2026-03-06T16:59:50+01:00", "2026-03-10T09:00:15+01:00");
    assert_measures(
        &figures,
        TimeBasis::Clock,
        "answered_wait=316825 answered_in_time=0 wait_over_600s=1 wait_up_to_30s=0",
    );
    assert_measures(
        &figures,
        TimeBasis::Business,
        "answered_wait=25 answered_in_time=1 wait_over_600s=0 wait_up_to_30s=1",
    );
    assert_measures(
        &figures,
        TimeBasis::Business,
        "answered=1 longest_wait=25 first_response=25 resolution=25",
    );
}

#[test]
fn opening_hours_follow_the_offset_of_each_date() {
    let hours = "open = ['daily 09:00-17:00']";
    // The office closes at 16:00 UTC on Saturday, and opens at 07:00 UTC on Sunday.
    let spring = wait_figures(hours, "2026-03-28T15:00:00Z", "2026-03-29T07:30:00Z");
    assert_measures(&spring, TimeBasis::Business, "answered_wait=5400");
    // It closes at 15:00 UTC, and opens at 08:00 UTC.
    let autumn = wait_figures(hours, "2026-10-24T14:00:00Z", "2026-10-25T08:30:00Z");
    assert_measures(&autumn, TimeBasis::Business, "answered_wait=5400");
}

#[test]
fn a_range_across_the_change_is_an_hour_shorter_or_longer() {
    for (hours, in_spring, in_autumn) in [
        ("open = ['sun 01:00-04:00']", 2, 4),
        ("open = ['sun 00:00-24:00']", 23, 25),
        ("open = ['sat 22:00-06:00', 'sun 05:00-07:00']", 8, 10),
    ] {
        let spring = wait_figures(hours, "2026-03-28T12:00:00Z", "2026-03-30T12:00:00Z");
        assert_measures(&spring, TimeBasis::Business, &format!("answered_wait={}", in_spring * 3600));
        let autumn = wait_figures(hours, "2026-10-24T12:00:00Z", "2026-10-26T12:00:00Z");
        assert_measures(&autumn, TimeBasis::Business, &format!("answered_wait={}", in_autumn * 3600));
    }
}

#[test]
fn an_email_that_moves_to_a_team_on_holiday_is_due_after_it() {
    let tables = "async = true\ninbox = true\nhours = 'office'\nreply_target = '1h'\n\
        [queue.france]\nunit = 'main'\nhours = 'paris'\nreply_target = '2h'\n\
        [hours.paris]\nzone = 'Europe/Paris'\nopen = ['mon-fri 09:00-17:00']\nclosed = ['2026-07-14']";
    let mut center = center(tables);
    center.level = 7;
    center.agents.retain(|_, agent| !agent.is_bot);
    center.agents.values_mut().for_each(|agent| agent.queues.push("france".into()));
    let from = time("2026-07-14T10:00:00+02:00");
    // The deadline is at 11:00 on the next day.
    for (seconds, expected) in [
        (90_000 - 60, "inbox_in_time=1 inbox_late=0 inbox_reply=7140"),
        (90_000 + 60, "inbox_in_time=0 inbox_late=1 inbox_reply=7260"),
    ] {
        let script = format!("0 phone texts Where?; 60 sam transfers france; {seconds} eve says");
        assert_measures(
            &Chat::new(&center, from).run(&script).figures().total(),
            TimeBasis::Business,
            expected,
        );
    }
}
