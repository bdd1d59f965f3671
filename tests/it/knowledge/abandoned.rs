//! Customers who close the page while the answer bot waits for them.

use futures_util::future::join_all;

use super::*;
use crate::reports::support::{report, wait_for_total};
use crate::support::Agent;

const NIGHT_TOML: &str = "hours = 'never'\nleave_message = true\n\
                     [hours.never]\nzone = 'UTC'\nopen = []\n[bot.answers]\nkind = 'knowledge'\n\
                     [flow]\nown = [{ step = 'bot', bot = 'answers' }, { step = 'agent', queue = 'support' }]";

/// Sends each message after the bot's previous question, and disconnects after its last one.
async fn abandoned_dialog(node: &Node, messages: &[&str]) -> Customer {
    let customer = Customer::create(node, "help").await;
    let mut socket = customer.socket(0).await.expect("a socket");
    socket.find(|frame| frame["event"].get("content").map(|_| ())).await;
    for (id, text) in messages.iter().enumerate() {
        customer.send(&format!("m{id}"), text).await.ok_json();
        socket.find(|frame| frame["event"].get("content").map(|_| ())).await;
    }
    customer
}

#[tokio::test]
async fn at_night_an_unconfirmed_question_is_queued_with_the_switch_and_in_a_flow() {
    let run = async |flow: &str| {
        let node = start(&format!("{flow}\n{NIGHT_TOML}")).await;
        let dialogs = [&["zebra"][..], &[QUESTION], &[QUESTION, "1"]].map(|it| abandoned_dialog(&node, it));
        let customers = join_all(dialogs).await;
        // Only now, so that no customer counts as absent before the dialog is over.
        let timers = "timers = { absent_after = '1s', leave_after = '2s' }";
        reconfigure(&node, &format!("{timers}\n{flow}\n{NIGHT_TOML}")).await;
        for customer in customers {
            until("the left message", || async {
                let waiting = admin(&node, "GET", "/v1/inbox?view=waiting").send().await;
                waiting.text.contains(&customer.session).then_some(())
            })
            .await;
            await_text(&customer, "We will reply as soon as we open again").await;
        }
        let sue = Agent::sign_in(&node, "sue").await;
        until("the results of the open conversations", || async {
            let figures = report(&sue, "metrics=bot_results").await;
            (figures["total"]["breakdowns"]["bot_results"] == json!({"handed_over": 3})).then_some(())
        })
        .await;
    };
    tokio::join!(run(""), run("flow = 'own'"));
}

#[tokio::test]
async fn only_a_confirmed_answer_is_contained_and_only_a_missing_one_is_listed() {
    let node = start("").await;
    for messages in [&["zebra"][..], &[QUESTION], &[QUESTION, "1"]] {
        abandoned_dialog(&node, messages)
            .await
            .request("POST", "/close")
            .json(&json!({}))
            .send()
            .await
            .ok_json();
    }
    abandoned_dialog(&node, &[QUESTION, "1"]).await.send("last", "Yes").await.ok_json();
    let sue = Agent::sign_in(&node, "sue").await;
    wait_for_total(&sue, "service=help", "bot_conversations", 4).await;
    let figures = report(&sue, "metrics=bot_contained,bot_handovers,follow_ups").await;
    assert_eq!(figures["total"]["metrics"], json!({"bot_contained": 1, "bot_handovers": 2, "follow_ups": 2}));
}

#[tokio::test]
async fn a_confirmation_does_not_cover_an_earlier_request() {
    let node = start(NIGHT_TOML).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let cases = [
        (&["Please cancel order 91 and confirm."][..], true),
        (&["zebra"], true),
        (&["How do I return a zebra item?", "1"], true),
        (&["help"], false),
        (&["I have a question"], false),
        (&["returns"], false),
    ];
    let mut sessions = Vec::new();
    for (earlier, _) in cases {
        let customer = abandoned_dialog(&node, &[earlier, &[QUESTION, "1"][..]].concat()).await;
        customer.send("last", "Yes").await.ok_json();
        sessions.push(customer.session.clone());
    }
    wait_for_total(&sue, "service=help", "bot_conversations", 6).await;
    let figures = report(&sue, "metrics=bot_contained,follow_ups").await;
    assert_eq!(figures["total"]["metrics"], json!({"bot_contained": 3, "follow_ups": 3}));
    until("the three open requests", || async {
        let list = admin(&node, "GET", "/v1/follow-ups").send().await;
        let listed = sessions.iter().map(|session| list.text.contains(session.as_str()));
        listed.eq(cases.map(|(_, is_listed)| is_listed)).then_some(())
    })
    .await;
}
