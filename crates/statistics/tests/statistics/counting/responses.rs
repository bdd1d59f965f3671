//! Response times and volume.

use holdfast_statistics::aggregate::SessionFacts;
use holdfast_statistics::reports::Dimension::{Agent, Channel};

use super::script::run_script;

const PARTNER: &str = "async = true\n[messaging]\npublic_url = 'https://chat.example'\n[channel.partner]\n\
    kind = 'open'\nservice = 'chat'\nurl = 'https://partner.example'\nsecret = 'whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3'";

#[test]
fn the_first_response_is_measured_three_ways() {
    let script = "0 customer starts; 4 customer says; 10 eve answers; 12 eve whispers; 17 eve says;
        20 eve transfers billing; 30 adam answers; 32 adam says; 40 adam concludes";
    run_script("greeting = 'Welcome'", script)
        .expect("first_responses=1 first_response=17 message_first_responses=1 message_first_response=13")
        .expect("no_response=0")
        .expect_of(Agent, "eve", "first_responses=1 agent_first_responses=1 agent_first_response=7")
        .expect_of(Agent, "adam", "first_responses=0 agent_first_responses=1 agent_first_response=2");
}

#[test]
fn a_missing_response_is_not_a_quick_one() {
    run_script("", "0 customer starts Hi; 10 eve answers; 20 eve concludes").expect(
        "no_response=1 first_responses=0 message_first_responses=0 agent_first_responses=0 responses=0",
    );
}

#[test]
fn a_response_counts_from_the_oldest_unanswered_message_or_from_accepting() {
    let script = "0 customer starts Hi; 10 eve answers; 13 eve says; 14 eve says;
        20 customer says; 25 customer says; 40 eve shares; 50 eve concludes";
    let figures = run_script("", script);
    figures.expect_of(Agent, "eve", "responses=2 response=23 longest_response=20");
    let facts = SessionFacts {
        agent_count: 1,
        served_time: 40_000,
        until_first_agent: Some(10_000),
        until_first_reply: Some(13_000),
        customer_wait_time: 33_000,
        customer_reply_time: 7_000,
        agent_wait_time: 17_000,
        park_count: 0,
        parked_time: 0,
        customer_characters: 12,
        agent_characters: 10,
    };
    assert_eq!(figures.summary().facts, facts);
}

#[test]
fn volume_is_counted_by_the_senders_role() {
    let script = "0 customer starts 4111 1111 1111 1111; 1 eve answers; 2 eve says; 4 customer shares;
        5 eve shares; 6 eve says; 7 eve whispers DE89 3704 0044 0532 0130 00";
    run_script("greeting = 'Welcome'", script)
        .expect_of(
            Channel,
            "web",
            "customer_messages=1 customer_files=1 customer_masked_values=1 system_messages=1",
        )
        .expect_of(Agent, "eve", "agent_messages=3 agent_files=1 agent_masked_values=1 customer_messages=0");
}

#[test]
fn a_channels_conversation_counts_under_its_name() {
    run_script(PARTNER, "0 phone texts Hi; 10 eve answers; 15 eve says")
        .expect_of(Channel, "partner", "started=1 answered=1 customer_messages=1 message_first_response=15")
        .expect_of(Channel, "web", "started=0");
}

#[test]
fn an_agent_who_writes_first_has_one_engagement_and_no_wait() {
    let figures =
        run_script(PARTNER, "0 eve reaches Hello; 50 phone texts Yes; 54 eve says; 60 eve concludes");
    figures
        .expect("offered=0 first_responses=0 agent_first_responses=0 no_response=0 responses=1 response=4");
    assert_eq!(figures.engagements(), ["assignment eve 60+0 done"]);
    assert_eq!(figures.summary().engagements[0].messages, 2);
}
