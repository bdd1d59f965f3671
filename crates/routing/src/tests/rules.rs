//! Order, proposals in flight, declines and transfers to an agent: the rules that need no configuration.

use super::check_script;

#[test]
fn the_oldest_request_goes_to_the_longest_idle_agent() {
    check_script(
        "1 s1 seeks q
         2 s2 seeks q
         3 ann has q free 1 idle 3
         3 bob has q free 1 idle 2
         3 match   => s1 bob, s2 ann
         3 match   => nothing",
    );
}

#[test]
fn a_higher_priority_goes_first_in_its_queue_and_across_queues() {
    check_script(
        "1 s1 seeks q
         2 s2 seeks q priority 5
         3 s3 seeks r priority 9
         4 ann has q,r free 2 idle 4
         4 match   => s3 ann, s2 ann
         4 place s1 => 2
         5 s2 leaves
         5 place s1 => 1
         5 queue q => 1 waiting, staffed true",
    );
}

#[test]
fn the_position_follows_the_start_of_the_wait_not_the_registration() {
    check_script(
        "10 s1 seeks q
         11 s2 seeks q since 3
         11 place s2 => 1
         12 ann has q free 1 idle 0
         12 match => s2 ann",
    );
}

#[test]
fn a_proposal_counts_against_capacity_until_it_is_answered_or_too_old() {
    check_script(
        "0 s1 seeks q
         0 s2 seeks q
         0 ann has q free 1 idle 0
         0 match => s1 ann
         0 wake  => 5
         1 ann has q free 1 idle 0
         1 match => nothing
         5 match => s1 ann
         6 ann stored
         6 s1 leaves
         6 match => nothing
         7 ann has q free 0 idle 0
         7 match => nothing
         9 ann has q free 1 idle 9
         9 match => s2 ann",
    );
}

#[test]
fn a_stored_reservation_blocks_its_request_until_the_offer_is_made() {
    check_script(
        "0 s1 seeks q
         0 ann has q free 1 idle 0
         0 bob has q free 1 idle 1
         0 match => s1 ann
         1 ann stored
         1 ann has q free 0 idle 0
         1 match => nothing
         1 queue q => 1 waiting, staffed true
         5 match => s1 bob",
    );
}

#[test]
fn a_request_that_returns_after_an_offer_does_not_wait_for_the_old_proposal() {
    check_script(
        "0 s1 seeks q
         0 ann has q free 1 idle 0
         0 bob has q free 1 idle 1
         0 match => s1 ann
         0 ann stored
         1 s1 leaves
         2 s1 seeks q since 0 avoid ann
         2 match => s1 bob
         2 chose bob => tier 1 in q, 0 ahead, 1 eligible, idle 1",
    );
}

#[test]
fn an_agent_whose_journal_rejected_is_paused() {
    check_script(
        "0 s1 seeks q
         0 ann has q free 1 idle 0
         0 match => s1 ann
         0 ann rejected
         0 match => nothing
         0 wake  => 1
         1 match => s1 ann
         1 ann rejected
         1 ann has q free 1 idle 1
         1 match => s1 ann",
    );
}

#[test]
fn an_agent_who_declined_is_asked_again_only_if_nobody_else_is_free_and_after_a_pause() {
    check_script(
        "0 s1 seeks q avoid ann
         0 ann has q free 1 idle 0
         0 match => nothing
         0 why s1 => 1 Declined
         1 bob has q free 1 idle 1
         1 match => s1 bob
         1 chose bob => tier 1 in q, 0 ahead, 1 eligible, idle 0, ann Declined
         2 s2 seeks q avoid ann,bob
         3 match => nothing
         3 wake  => 4
         4 match => s2 ann",
    );
}

#[test]
fn a_declined_request_goes_to_the_next_agent_even_if_it_was_never_withdrawn() {
    check_script(
        "0 s1 seeks q
         0 ann has q free 1 idle 0
         0 match => s1 ann
         0 ann stored
         1 bob has q free 1 idle 1
         1 s1 seeks q since 0 avoid ann
         1 match => s1 bob",
    );
}

#[test]
fn a_preferred_agent_is_waited_for_as_long_as_an_offer_lasts() {
    check_script(
        "0 s1 seeks q prefer bob
         0 ann has q free 1 idle 0
         0 bob has q free 0 idle 0
         0 match => nothing
         0 why s1 => bob for 30, 1 AtCapacity, 1 NotPreferred
         0 wake  => 30
         29 match => nothing
         30 match => s1 ann",
    );
    check_script(
        "0 s1 seeks q prefer bob
         0 s2 seeks q
         0 ann has q free 1 idle 0
         0 bob has q free 0 idle 0
         1 match => s2 ann
         2 bob has q free 1 idle 2
         2 match => s1 bob
         2 chose bob => tier 0 in q, 0 ahead, 1 eligible, idle 0",
    );
}

#[test]
fn a_preferred_agent_who_declined_is_not_waited_for() {
    check_script(
        "0 s1 seeks q prefer bob avoid bob
         0 ann has q free 1 idle 0
         0 match => s1 ann",
    );
}

#[test]
fn a_queue_is_staffed_by_busy_agents_but_not_by_signed_out_ones() {
    check_script(
        "0 s1 seeks q
         0 queue q => 1 waiting, staffed false
         0 why s1 => nothing
         0 ann has q free 0 idle 0
         0 queue q => 1 waiting, staffed true
         0 why s1 => 1 AtCapacity
         0 match => nothing
         1 ann gone
         1 queue q => 1 waiting, staffed false",
    );
}

#[test]
fn open_proposals_count_against_an_agent_who_signs_in_again() {
    check_script(
        "0 s1 seeks q
         0 s2 seeks q
         0 ann has q free 1 idle 0
         0 match => s1 ann
         1 ann gone
         2 ann has q free 1 idle 0
         2 match => nothing
         5 match => s1 ann",
    );
}

#[test]
fn a_change_of_queues_moves_the_agent() {
    check_script(
        "0 s1 seeks q
         0 ann has q,r free 1 idle 0
         0 ann has r free 1 idle 0
         0 match => nothing
         0 queue q => 1 waiting, staffed false
         0 queue r => 0 waiting, staffed true",
    );
}

#[test]
fn a_repeated_request_changes_nothing_and_a_different_one_replaces_it() {
    check_script(
        "0 s1 seeks q prefer bob
         20 s1 seeks q since 0 prefer bob
         20 wake => 30
         21 s1 seeks q since 0
         21 wake => never
         21 s1 seeks r since 0
         21 queue q => 0 waiting, staffed false
         21 queue r => 1 waiting, staffed false",
    );
}

#[test]
fn a_proposal_is_unanswered_until_the_journal_replies() {
    check_script(
        "1 s1 seeks q
         1 s2 seeks q
         1 ann has q free 1 idle 0
         1 bob has q free 1 idle 1
         1 match       => s1 ann, s2 bob
         2 ann stored
         2 unanswered  => s2 bob
         3 bob rejected
         3 unanswered  => nothing",
    );
}
