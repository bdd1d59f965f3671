//! Responses of bots. Whatever a vendor's adapter accepts must say something or end the step.

use std::collections::BTreeMap;

use holdfast_integrations::Failure;
use holdfast_integrations::bots::{dialogflow, lex, llm, rasa, webhook};
use holdfast_integrations::mcp::response::EventStream;
use holdfast_shard_api::outbound::OutboundResult;

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 1] = [("bot-responses", |bytes| {
    let _ = webhook::parse(bytes).is_ok();
    let _ = EventStream::default().push(bytes, 1).map(|message| message.tool_result(true)).is_some();
    let ends = BTreeMap::from([("Goodbye".to_owned(), "solved".to_owned())]);
    // As the model's text, the input reaches the reasoning filter without having to be JSON.
    let completion =
        serde_json::json!({ "choices": [{ "message": { "content": String::from_utf8_lossy(bytes) } }] });
    let outcomes: [Result<OutboundResult, Failure>; 6] = [
        llm::read_response(bytes, true),
        llm::read_response(bytes, false),
        llm::read_response(completion.to_string().as_bytes(), false),
        rasa::parse(bytes),
        dialogflow::parse(bytes),
        lex::parse(bytes, &ends),
    ];
    assert!(
        !outcomes.contains(&Ok(OutboundResult::BotTurn(Vec::new(), None))),
        "an empty response was accepted"
    );
})];
