//! Units, skills, tiers, weights, aging, the last-called agent, consults and estimates.

use super::check_script;

#[test]
fn an_agent_needs_the_unit_and_the_levels_and_the_reasons_say_so() {
    check_script(
        "0 set ann skills law=2
         0 set bob skills law=5
         0 set bob unit bank
         0 set cat skills law=5
         0 set dan skills law=3,tax=1
         0 set eve skills law=4
         1 ann has q free 1 idle 1
         2 bob has q free 1 idle 2
         3 cat has q free 0 idle 3 away
         3 s1 seeks q tier 0:q:tax=5
         3 s2 seeks q tier 0:q:law=3
         3 match => nothing
         3 why s2 => 1 OtherUnit, 1 LacksSkills, 1 NotReady
         4 dan has q free 1 idle 4
         5 eve has q free 1 idle 5
         9 match => s2 dan
         9 chose dan => tier 1 in q, 1 ahead, 2 eligible, idle 5, law=3, then eve, ann LacksSkills, bob OtherUnit, cat NotReady",
    );
}

#[test]
fn tiers_open_from_the_start_of_the_wait_and_stay_open() {
    check_script(
        "0 set ann skills law=2
         0 set bob skills law=3
         0 ann has q free 0 idle 0
         0 cat has r free 1 idle 0
         100 s1 seeks q since 0 queued 100 tier 0:q:law=3 tier 45:q:law=2 tier 240:r:
         101 s2 seeks q queued 101 tier 0:q:law=3 tier 45:q:law=2 tier 240:r:
         101 match => nothing
         101 wake => 145
         200 match => nothing
         200 why s1 => r in 140, 1 AtCapacity
         340 match => s1 cat
         340 chose cat => tier 3 in r, 0 ahead, 1 eligible, idle 340, ann AtCapacity
         340 queue q => 2 waiting, staffed true
         340 queue r => 0 waiting, staffed true
         342 bob has q free 1 idle 342
         342 match => s2 bob
         342 chose bob => tier 1 in q, 1 ahead, 1 eligible, idle 0, law=3, ann AtCapacity",
    );
}

#[test]
fn a_light_request_overtakes_a_heavy_one_that_does_not_fit() {
    check_script(
        "0 s1 seeks q weight 3
         1 s2 seeks q weight 2
         2 s3 seeks q
         2 ann has q free 2 idle 0
         2 match => s2 ann
         3 bob has q free 4 idle 0
         3 match => s1 bob, s3 bob",
    );
}

#[test]
fn with_aging_a_long_wait_outranks_a_higher_priority() {
    check_script(
        "0 s1 seeks q
         119 s2 seeks q priority 2
         121 s3 seeks q priority 2
         121 place s1 => 3
         121 set aging 60
         121 place s1 => 2
         121 ann has q free 3 idle 0
         121 match => s2 ann, s1 ann, s3 ann",
    );
}

#[test]
fn skill_weight_trades_idle_time_for_levels() {
    check_script(
        "0 set skill_weight 60
         0 set ann skills law=1,tax=5
         0 set bob skills law=3
         0 set cat skills law=2
         0 ann has q free 1 idle 0
         119 bob has q free 1 idle 119
         119 cat has q free 1 idle 61
         119 s1 seeks q tier 0:q:law=1
         119 match => s1 bob
         119 chose bob => tier 1 in q, 0 ahead, 3 eligible, idle 0, law=3, then ann, ann LowerLevels, cat LowerLevels",
    );
}

#[test]
fn the_last_called_agent_is_waited_for_regardless_of_skills() {
    let waiting = "0 set ann skills law=3
         0 ann has q free 1 idle 0
         0 bob has q free 0 idle 0
         0 s1 seeks q last bob:120 tier 0:q:law=3
         0 match => nothing
         20 why s1 => bob for 100, 1 AtCapacity, 1 NotPreferred\n";
    for ending in [
        "30 bob has q free 1 idle 30\n 30 match => s1 bob",
        "119 match => nothing\n 120 match => s1 ann",
        "30 bob gone\n 30 match => s1 ann",
        "30 bob has r free 1 idle 30\n 30 match => s1 ann",
        "30 bob gone\n 31 bob has q free 0 idle 31\n 31 match => nothing",
        "30 s1 seeks q since 0 last bob:120 avoid bob\n 30 match => s1 ann",
    ] {
        check_script(&format!("{waiting}{ending}"));
    }
}

#[test]
fn a_changed_configuration_applies_to_waiting_requests() {
    check_script(
        "0 ann has q free 1 idle 0
         0 s1 seeks q tier 0:q:law=3
         0 match => nothing
         1 set ann skills law=3
         1 match => s1 ann",
    );
}

#[test]
fn a_removed_skill_or_overflow_queue_is_ignored_and_reported_once() {
    check_script(
        r#"0 bob has r free 1 idle 0
         0 s1 seeks q tier 0:q:law=3 tier 10:r:
         0 s2 seeks q tier 0:q:law=3 tier 10:r:
         0 ignored => []
         1 set without r
         1 ignored => [Queue("r")]
         20 ann has q free 1 idle 0
         20 match => nothing
         21 set without law
         21 ignored => [Skill("law"), Queue("r")]
         21 match => s1 ann
         21 ignored => []"#,
    );
}

#[test]
fn a_consult_goes_to_a_ready_colleague_and_takes_no_queue_position() {
    check_script(
        "0 set bot bot
         0 ann has q free 0 idle 0
         0 bot has q free 0 idle 1
         0 cat has q free 0 idle 2 away
         0 dan has q free 0 idle 3
         5 s1/7 seeks q weight 0 exclude ann
         5 s1/9 seeks q weight 0 exclude ann
         6 s2 seeks q
         6 queue q => 1 waiting, staffed true
         6 place s2 => 1
         6 match => s1/7 dan
         7 s1/7 leaves
         7 dan rejected
         8 match => s1/9 dan",
    );
}

#[test]
fn a_consult_that_is_not_repeated_expires() {
    check_script(
        "0 s1/7 seeks q
         0 s2/7 seeks q
         10 s2/7 seeks q since 0
         15 ann has q free 2 idle 0
         15 match => s2/7 ann",
    );
}

#[test]
fn the_estimate_counts_only_time_in_which_somebody_waited() {
    check_script(
        "0 s1 seeks q
         10 ann has q free 1 idle 10
         10 match => s1 ann
         10 s1 leaves
         10 outlook q => 0 free, None
         1000 ann gone
         1000 s2 seeks q
         1001 s3 seeks q
         1002 s4 seeks q
         1002 changed => s2 1, s3 2, s4 3
         1007 changed => nothing
         1030 bob has q free 1 idle 1030
         1030 match => s2 bob
         1030 s2 leaves
         1030 changed => s3 1 in 30, s4 2 in 60
         1030 outlook q => 0 free, Some(90)
         3610 place s4 => 2 in 60
         3611 place s4 => 2",
    );
}

#[test]
fn a_declined_offer_and_an_abandoned_wait_are_not_answers() {
    check_script(
        "0 s1 seeks q
         0 s2 seeks q
         0 s3 seeks q
         0 s4 seeks q
         10 ann has q free 1 idle 0
         10 match => s1 ann
         10 s1 leaves
         11 s4 leaves
         11 place s3 => 2
         12 bob has q free 1 idle 0
         12 match => s2 bob
         12 s2 leaves
         12 place s3 => 1 in 2
         13 s2 seeks q since 0 avoid bob
         13 place s3 => 2",
    );
}
