//! The answer bot, and the report of what it could not answer.

use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures_util::future::join_all;
use holdfast_provider_simulator::Kind;

use super::*;
use crate::api::outbound::Mock;
use crate::messaging::support::Harness;
use crate::reports::support::{column, period_around_now};
use crate::support::Agent;

const OFFER: &str = "One of these articles may help:\n1. Returns\n2. None of these";
const QUEUED_NOTICE: &str = "No agent is signed in";

#[tokio::test]
async fn without_a_model_it_offers_public_articles_and_every_path_can_reach_a_person() {
    let node = start("greeting = 'Welcome to the shop'").await;
    let customer = chat(&node, "Hello").await;
    await_text(&customer, "Welcome to the shop").await;
    await_text(&customer, "What is your question?").await;
    for (text, expected) in [(QUESTION, OFFER), ("1", RETURNS), ("yes, thanks", "Goodbye")] {
        customer.send(&format!("m{}", text.len()), text).await.ok_json();
        await_text(&customer, expected).await;
    }
    let seen = until("the close", || async {
        Some(everything_seen(&customer).await).filter(|it| it.contains("\"closed\""))
    });
    let seen = seen.await;
    assert!(!seen.contains("SECRET") && !seen.contains("system.knowledge"), "{seen}");

    for (first, reply, second) in [
        (QUESTION, OFFER, "None of these"),
        (QUESTION, OFFER, "no"),
        (QUESTION, OFFER, "👎"),
        (QUESTION, OFFER, "No, that is useless"),
        (QUESTION, OFFER, "Can I talk to someone about this item?"),
        (QUESTION, OFFER, "Ich will einen Mitarbeiter"),
        (QUESTION, OFFER, "I want a human"),
        ("zebra", "more detail", "giraffe"),
        ("zebra", "more detail", "Talk to a person"),
    ] {
        let body = json!({"service": "help", "text": first, "data": {"customer.language": "en"}});
        let customer = Customer::create_with(&node, &body).await;
        await_text(&customer, reply).await;
        customer.send("m", second).await.ok_json();
        await_text(&customer, QUEUED_NOTICE).await;
    }

    let customer = chat(&node, QUESTION).await;
    for (prompt, text) in [(OFFER, "1"), ("Did this answer", "😡")] {
        await_text(&customer, prompt).await;
        customer.send(&format!("m{}", text.len()), text).await.ok_json();
    }
    await_text(&customer, "more detail").await;

    let customer = chat(&node, QUESTION).await;
    await_text(&customer, OFFER).await;
    put(&node, "returns", json!({"title": "Returns", "text": RETURNS, "internal": true})).await;
    customer.send("m", "1").await.ok_json();
    await_text(&customer, "more detail").await;
}

#[tokio::test]
async fn it_understands_sentences_and_offers_the_nearest_titles_and_a_person_when_unsure() {
    let mock = Mock::start(|_| completion("You have 30 days [1].")).await;
    let node = start("").await;
    await_text(&chat(&node, "I would like to return a jacket, order number AB-48213").await, OFFER).await;
    await_text(&chat(&node, "How tall will a giraffe be in a few days?").await, "more detail").await;

    reconfigure(&node, &format!("answer_model = 'chat'\n{}", model_toml("chat", &mock.url))).await;
    let vague = "My aunt bought green hiking boots in Vienna, but the left heel hurts. Maybe a return?";
    for (choice, expected) in [("1", RETURNS), ("2", QUEUED_NOTICE), ("None of these", QUEUED_NOTICE)] {
        let customer = chat(&node, vague).await;
        await_text(&customer, "may help:\n1. Returns\n2. Talk to a person").await;
        customer.send("m", choice).await.ok_json();
        await_text(&customer, expected).await;
    }
    assert!(mock.requests("/").is_empty());
}

#[tokio::test]
async fn in_a_flow_it_answers_the_opening_question_and_understands_typed_replies() {
    let node = start(
        "flow = 'ask'\n[bot.answers]\nkind = 'knowledge'\n[[flow.ask]]\nstep = 'email'\nask = 'Your email?'\n\
         [[flow.ask]]\nstep = 'bot'\nbot = 'answers'\n[[flow.ask]]\nstep = 'queue'\nqueue = 'support'",
    )
    .await;
    for (last, expected) in [("Yes, it did", "Goodbye"), ("what", "more detail")] {
        let customer = chat(&node, QUESTION).await;
        for (prompt, text) in [("Your email?", "cleo@example.com"), (OFFER, "yes"), ("Did this answer", last)]
        {
            await_text(&customer, prompt).await;
            customer.send(&format!("m{}", text.len()), text).await.ok_json();
        }
        await_text(&customer, expected).await;
    }
    import(&node, &import_body(&[("internal/a.md", "Text")], true)).await.ok_json();
    reconfigure(&node, "").await;
    await_text(&chat(&node, QUESTION).await, QUEUED_NOTICE).await;
}

#[tokio::test]
async fn it_speaks_the_customers_language_yields_to_staff_and_respects_opening_hours() {
    let node = start("").await;
    let body = json!({"service": "help", "nick": "Uta", "data": {"customer.language": "de-AT"}});
    let customer = Customer::create_with(&node, &body).await;
    await_text(&customer, "Wie lautet Ihre Frage?").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let path = format!("/v1/sessions/{}/join", customer.session);
    sue.request("POST", &path).json(&json!({"as": "supervisor", "audience": "all"})).send().await.ok_json();
    until("the bot to leave", || async {
        everything_seen(&customer).await.contains("\"left\"").then_some(())
    })
    .await;

    reconfigure(&node, "hours = 'never'\nleave_message = true\n[hours.never]\nzone = 'UTC'\nopen = []").await;
    let customer = chat(&node, QUESTION).await;
    await_text(&customer, OFFER).await;
    customer.send("m", "2").await.ok_json();
    await_text(&customer, "We will reply as soon as we open again").await;
}

#[tokio::test]
async fn nothing_invented_reaches_the_customer_and_nothing_private_reaches_the_model() {
    let replies = [
        (
            "valid",
            "<think>INVENTED</think>You have 30 days [1].",
            "30 days.\n\nSource: [Returns](https://shop.example/r)",
        ),
        ("citation", "INVENTED, 30 days [1][4].", OFFER),
        ("uncited", "INVENTED, 30 days.", OFFER),
        ("link", "INVENTED https://shop.example/returns-now [1]", OFFER),
        ("amount", "INVENTED 300 days [1]", OFFER),
        ("early", "INVENTED [solved]", OFFER),
        ("decline", "INVENTED [agent]", QUEUED_NOTICE),
        ("error", "", OFFER),
    ];
    let mock =
        Mock::start(move |request| match replies.iter().find(|it| last_message(request).ends_with(it.0)) {
            Some((_, "", _)) | None => reply(500, &json!({})),
            Some((_, text, _)) => completion(text),
        });
    let mock = mock.await;
    let node = start(&format!(
        "answer_model = 'chat'\n{}[knowledge]\nkeyword_threshold = 5",
        model_toml("chat", &mock.url)
    ))
    .await;
    await_text(&chat(&node, "zebra").await, "more detail").await;
    assert!(mock.requests("/").is_empty());
    for (case, _, expected) in replies {
        let customer = Customer::create(&node, "help").await;
        post(&node, &customer, "notes", json!({"text": "SECRET note"})).await.ok_json();
        customer
            .send("m", &format!("{QUESTION} SECRET@example.com 4111 1111 1111 1111 {case}"))
            .await
            .ok_json();
        await_text(&customer, expected).await;
        assert!(!everything_seen(&customer).await.contains("INVENTED"), "{case}");
    }
    assert!(mock.requests("/v1/chat/completions").len() >= replies.len());
    for request in mock.requests("/") {
        let body = request.json().to_string();
        assert!(body.contains(RETURNS) && !body.contains("SECRET") && !body.contains("4111"), "{body}");
    }
    assert!(!node.log().contains("INVENTED") && !node.log().contains(QUESTION));
}

#[tokio::test]
async fn a_hung_model_falls_back_in_time_and_a_killed_node_answers_once() {
    let (hung, url) = hung_server().await;
    let tables = |url: &str, within: &str| {
        let bot = format!(
            "[bot.knowledge]\nkind = 'knowledge'\nanswer_model = 'chat'\nanswer_within = '{within}'\n"
        );
        bot + &model_toml("chat", url)
    };
    let mut node = start(&tables(&url, "10m")).await;
    let customer = chat(&node, QUESTION).await;
    let _request = hung.accept().await.unwrap();
    let mock = Mock::start(|_| completion("Within 30 days [1].")).await;
    reconfigure(&node, &tables(&mock.url, "10m")).await;
    for _ in 0..2 {
        node.kill();
        node.start_and_wait().await;
        await_text(&customer, "Did this answer").await;
    }
    customer.send("m", "no").await.ok_json();
    await_text(&customer, QUEUED_NOTICE).await;
    assert_eq!(everything_seen(&customer).await.matches("Within 30 days").count(), 1);

    reconfigure(&node, &tables(&url, "4s")).await;
    await_text(&chat(&node, QUESTION).await, OFFER).await;
}

#[tokio::test]
async fn the_report_lists_unanswered_questions_until_they_are_redacted_or_erased() {
    let (_hung, url) = hung_server().await;
    let node = start(&format!("assist_model = 'chat'\n{}", model_toml("chat", &url))).await;
    let redacted = chat(&node, "zebra").await;
    let erased = chat(&node, "giraffe").await;
    let rejected = chat(&node, QUESTION).await;
    await_text(&rejected, OFFER).await;
    rejected.send("m", "2").await.ok_json();
    for (customer, last) in [(&redacted, "more detail"), (&erased, "more detail"), (&rejected, QUEUED_NOTICE)]
    {
        await_text(customer, last).await;
        customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    }
    let path = format!("/v1/knowledge/unanswered?{}", period_around_now());
    let questions = || async { admin(&node, "GET", &path).send().await.json()["questions"].clone() };
    let all =
        until("three questions", || async { Some(questions().await).filter(|all| all[2].is_object()) }).await;
    assert_eq!(column(&all, "/outcome"), json!(["rejected", "not_found", "not_found"]));
    assert_eq!(column(&all, "/title"), json!(["Returns", null, null]));
    let report = format!("/v1/statistics?metrics=bot_lookups&{}", period_around_now());
    until("the lookups to be counted", || async {
        let text = admin(&node, "GET", &report).send().await.ok_json().to_string();
        text.contains(r#"{"not_found":2,"rejected":1}"#).then_some(())
    })
    .await;

    post(&node, &redacted, &format!("messages/{}/redact", all[2]["seq"]), json!({})).await.ok_json();
    assert_eq!(column(&questions().await, "/text"), json!([QUESTION, "giraffe"]));
    let erasure = json!({"session": erased.session, "confirmed_count": 1, "reference": "R-1"});
    let request = admin(&node, "POST", "/v1/admin/erasures").json(&erasure).send().await.json();
    let certificate = format!("/v1/admin/erasures/{}/certificate", request["id"].as_str().unwrap());
    let certificate = until("the erasure", || async {
        Some(admin(&node, "GET", &certificate).send().await).filter(|response| response.status == 200)
    });
    let signed = certificate.await.json();
    let claims = URL_SAFE_NO_PAD.decode(signed["certificate"].as_str().unwrap().split('.').nth(1).unwrap());
    assert!(String::from_utf8(claims.unwrap()).unwrap().contains("model.chat"));
    assert_eq!(column(&questions().await, "/text"), json!([QUESTION]));
}

#[tokio::test]
async fn it_answers_and_hands_over_on_every_channel() {
    let keys = "answer_bot = true\nannounce_bots = true";
    let harness = &Harness::builder(&Kind::ALL).service_keys(keys).start().await;
    put(&harness.node, "returns", json!({"title": "Returns", "text": RETURNS, "questions": [QUESTION]}))
        .await;
    let conversation = |kind| async move {
        let phone = harness.phone(kind, 1);
        for (text, expected) in [(QUESTION, "may help"), ("1", "Did this answer"), ("No", QUEUED_NOTICE)] {
            phone.send_text(text).await;
            harness.wait_received(&phone, |message| message.text.contains(expected)).await;
        }
        harness.wait_received(&phone, |message| message.text.contains(RETURNS)).await;
        harness
            .wait_received(&phone, |message| message.text.contains("automated assistant, not a person"))
            .await;
    };
    join_all(Kind::ALL.map(conversation)).await;
    assert_eq!(harness.simulator.rejections(), [""; 0]);
}

#[tokio::test]
async fn a_language_model_searches_the_public_articles_a_few_times_in_a_turn() {
    let mock = Mock::start(|request| {
        let text = last_message(request);
        if text.contains(RETURNS) {
            return completion("Within 30 days.");
        }
        let function =
            json!({"name": "search_articles", "arguments": {"query": text.replace("articles", "")}});
        reply(200, &json!({"choices": [{"message": {"tool_calls": [{"function": function}]}}]}))
    })
    .await;
    let node = start(&format!(
        "flow = 'help'\n[flow]\nhelp = [{{ step = 'a', bot = 'm' }}, {{ step = 'b', close = 'Gave up' }}]\n\
         [bot.m]\nkind = 'llm'\nurl = '{}'\nmodel = 'm'\nprompt = 'Help.'\nsearch_articles = true",
        mock.url
    ))
    .await;
    await_text(&chat(&node, QUESTION).await, "Within 30 days.").await;
    let request = mock.requests("/")[1].json();
    assert_eq!(request["tools"][0]["function"]["name"], "search_articles");
    assert_eq!(request["messages"][2]["tool_calls"][0]["id"], request["messages"][3]["tool_call_id"]);
    assert!(!request.to_string().contains("SECRET"), "{request}");

    await_text(&chat(&node, "zebra").await, "Gave up").await;
    assert_eq!(mock.requests("/").len(), 2 + 5);
}

#[tokio::test]
async fn the_welcome_does_not_repeat_the_notice() {
    let node = start("").await;
    let customer = chat(&node, "Hello").await;
    await_text(&customer, "What is your question?").await;
    assert_eq!(everything_seen(&customer).await.matches("automated assistant").count(), 1);
}
