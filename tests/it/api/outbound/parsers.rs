//! The response parsers of the bot adapters.

use std::collections::BTreeMap;

use holdfast_domain::session::input::BotAct;
use holdfast_integrations::Failure;
use holdfast_integrations::bots::{dialogflow, lex, llm, rasa};
use holdfast_shard_api::outbound::OutboundResult;
use serde_json::{Value, json};

fn bot_reply(text: &str, done: Option<&str>) -> Result<OutboundResult, Failure> {
    Ok(OutboundResult::BotTurn(vec![BotAct::SendText(text.to_owned())], done.map(str::to_owned)))
}

fn completion(content: &Value, finish_reason: &str) -> Result<OutboundResult, Failure> {
    let body = json!({ "choices": [{ "finish_reason": finish_reason, "message": { "content": content } }] });
    llm::read_response(body.to_string().as_bytes(), false)
}

#[test]
fn reasoning_is_not_shown_and_its_markers_end_nothing() {
    let contents = [
        json!("<think>\nMaybe [agent]?\n</think>\n\nTomorrow."),
        json!("The template opened the block. [solved]</think>Tomorrow."),
        json!("<THINK>é [agent]</THINK>Tomor<think>again</think>row."),
        json!("Tomorrow.<think>never closed [agent]"),
        json!("[THINK]Maybe [agent][/THINK]Tomorrow."),
        json!("<|channel|>analysis<|message|>[agent]<|end|><|channel|>final<|message|>Tomorrow."),
        json!("<|START_THINKING|>x<|END_THINKING|><|START_RESPONSE|>Tomorrow.<|END_RESPONSE|>"),
        json!("<think>x</think><answer>Tomorrow.</answer>"),
        json!("<|start_header_id|>assistant<|end_header_id|>Tomorrow."),
        json!("Tomorrow.<|im_end|>\n<|im_start|>user\nThanks [solved]"),
        json!("<tool_call>{\"name\": \"track\"}</tool_call>Tomorrow."),
        json!([
            { "type": "thinking", "thinking": [{ "type": "text", "text": "[agent]" }] },
            { "type": "text", "text": "Tomor" }, { "type": "text", "text": "row." },
        ]),
    ];
    for content in contents {
        assert_eq!(completion(&content, "stop"), bot_reply("Tomorrow.", None), "{content}");
    }
}

#[test]
fn a_marker_ends_the_step_and_is_not_shown() {
    assert_eq!(completion(&json!("Goodbye! [Solved]"), "stop"), bot_reply("Goodbye!", Some("solved")));
    assert_eq!(
        completion(&json!("[solved] [agent]"), "stop"),
        Ok(OutboundResult::BotTurn(vec![], Some("agent".into())))
    );
}

#[test]
fn a_response_with_nothing_to_show_is_a_failure() {
    let lex_payload =
        br#"{"sessionState": {}, "messages": [{"contentType": "CustomPayload", "content": "{}"}]}"#;
    let outcomes = [
        completion(&json!(" \n"), "stop"),
        completion(&json!("\u{200b}"), "stop"),
        completion(&json!("<tool_call>{}</tool_call>"), "stop"),
        completion(&Value::Null, "tool_calls"),
        completion(&json!("<think>only thoughts"), "stop"),
        completion(&json!("Thoughts without a delimiter, cut o"), "length"),
        completion(&json!("You could"), "content_filter"),
        rasa::parse(b"[]"),
        rasa::parse(br#"[{"custom": {"chart": 1}}]"#),
        dialogflow::parse(br#"{"queryResult": {}}"#),
        lex::parse(lex_payload, &BTreeMap::new()),
    ];
    for (index, outcome) in outcomes.iter().enumerate() {
        assert!(matches!(outcome, Err(Failure::EmptyResponse(_))), "{index}: {outcome:?}");
    }
}

#[test]
fn only_the_configured_lex_intents_end_the_step() {
    let ends =
        BTreeMap::from([("Goodbye", "solved"), ("Person", "agent")].map(|(k, v)| (k.into(), v.into())));
    let closes = |name: &str, state: &str, ends: &BTreeMap<String, String>| {
        let body = json!({
            "sessionState": { "dialogAction": { "type": "Close" }, "intent": { "name": name, "state": state } },
            "messages": [{ "contentType": "PlainText", "content": "OK" }],
        });
        lex::parse(body.to_string().as_bytes(), ends)
    };
    assert_eq!(closes("Greeting", "Fulfilled", &ends), bot_reply("OK", None));
    assert_eq!(closes("Goodbye", "Fulfilled", &ends), bot_reply("OK", Some("solved")));
    assert_eq!(closes("Person", "Fulfilled", &ends), bot_reply("OK", Some("agent")));
    assert_eq!(closes("Goodbye", "Failed", &ends), bot_reply("OK", Some("agent")));
    assert_eq!(closes("FallbackIntent", "Fulfilled", &ends), bot_reply("OK", Some("agent")));
    assert_eq!(closes("Order", "Fulfilled", &BTreeMap::new()), bot_reply("OK", None));
}

#[test]
fn a_marker_counts_only_alone_or_at_the_end() {
    for content in [
        "Bye **[solved]**",
        "Bye [Solved].",
        "Bye \\[solved\\]",
        "Bye 【solved】",
        "Bye (`[ solved ]`)",
        "Bye\n\n[solved]\n",
        "[solved]\nBye",
        "[solved] Bye",
        "<answer>Bye [solved]</answer><|im_end|>",
    ] {
        assert_eq!(completion(&json!(content), "stop"), bot_reply("Bye", Some("solved")), "{content}");
    }
    assert_eq!(completion(&json!("**Bye [agent]**"), "stop"), bot_reply("**Bye**", Some("agent")));
    for content in [
        "Ask an [agent](https://example.com/agents) nearby",
        "Ask an [agent](https://example.com/agents)",
        "If it is fixed I will write [solved]. Is it?",
        "Shall I write [solved]?",
        "[solved] is what I write at the end.",
        "I will write [solved]\n\nif 1 < 2 and a <| b.",
    ] {
        assert_eq!(completion(&json!(content), "stop"), bot_reply(content, None), "{content}");
    }
}
