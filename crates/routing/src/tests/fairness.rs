//! The order in which agents get offers.

use super::check_script;

#[test]
fn an_agent_without_a_chat_goes_before_one_who_has_one() {
    check_script(
        "50 ann uses 1 of 4 idle 0
         50 bob uses 0 of 4 idle 50
         50 s1 seeks q
         50 match => s1 bob
         50 chose bob => tier 1 in q, 0 ahead, 2 eligible, idle 0, then ann",
    );
}

#[test]
fn a_burst_is_dealt_out_in_turn() {
    check_script(
        "9 ann uses 0 of 4 idle 2
         9 bob uses 0 of 4 idle 1
         9 cat uses 0 of 4 idle 3
         9 s1 seeks q
         9 s2 seeks q
         9 s3 seeks q
         9 s4 seeks q
         9 s5 seeks q
         9 s6 seeks q
         9 match => s1 bob, s2 ann, s3 cat, s4 ann, s5 bob, s6 cat",
    );
}

#[test]
fn a_rejected_proposal_does_not_cost_the_agent_their_turn() {
    check_script(
        "9 ann uses 0 of 4 idle 1
         9 s1 seeks q
         9 match => s1 ann
         9 bob uses 0 of 4 idle 2
         9 ann rejected
         11 match => s1 ann",
    );
}

#[test]
fn balancing_prefers_the_lowest_share_to_the_longest_idle_time() {
    let agents = "9 ann uses 1 of 2 idle 1
         9 bob uses 2 of 6 idle 2
         9 s1 seeks q";
    check_script(&format!("{agents}\n9 match => s1 ann"));
    check_script(&format!(
        "{agents}
         9 set balance_load
         9 match => s1 bob
         9 chose bob => tier 1 in q, 0 ahead, 2 eligible, idle 7, then ann, ann HigherLoad
         9 s2 seeks q
         9 s3 seeks q
         9 match => s2 ann, s3 bob"
    ));
}

#[test]
fn skill_weight_lets_an_expert_with_a_chat_beat_a_briefly_idle_colleague() {
    let script = |setting: &str, idle: u32, expected: &str| {
        check_script(&format!(
            "0 set skill_weight 60
             0 set ann skills law=5
             0 set bob skills law=3
             {setting}
             500 ann uses 1 of 4 idle 0
             500 bob uses 0 of 4 idle {idle}
             500 s1 seeks q tier 0:q:law=3
             500 match => s1 {expected}"
        ));
    };
    script("", 381, "ann");
    script("", 380, "bob");
    script("0 set balance_load", 381, "bob");
}

#[test]
fn no_preference_waits_for_an_agent_who_is_signed_out() {
    for preference in ["prefer bob", "last bob:120"] {
        check_script(&format!(
            "0 ann has q free 2 idle 0
             0 s1 seeks q {preference}
             0 match => s1 ann
             0 bob has q free 0 idle 0
             0 s2 seeks q {preference}
             0 match => nothing
             1 bob gone
             1 match => s2 ann"
        ));
    }
}
