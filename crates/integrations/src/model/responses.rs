//! OpenAI's Responses API, as a translation from and to chat completions, so that both share all other logic.
//! The server is asked to store nothing, so each request has the whole conversation.

use serde_json::{Value, json};

pub(super) const RESPONSES_PATH: &str = "/responses";
/// The field of a translated message with its output items, of which the last is its call.
pub(super) const OUTPUT_ITEMS_FIELD: &str = "responses_output";

pub(super) fn translate_request(chat: &Value) -> Value {
    let mut body = json!({ "store": false, "include": ["reasoning.encrypted_content"] });
    let mut fields = chat.as_object().cloned().unwrap_or_default();
    let nested = [("reasoning_effort", "reasoning", "effort"), ("verbosity", "text", "verbosity")]
        .map(|(field, object, name)| (object, name, fields.remove(field)));
    for (name, value) in fields {
        match name.as_str() {
            "messages" => body["input"] = array_items(&value).flat_map(input_items).collect(),
            "tools" => body["tools"] = array_items(&value).map(translate_tool).collect(),
            "max_tokens" | "max_completion_tokens" => body["max_output_tokens"] = value,
            name => body[name] = value,
        }
    }
    for (object, name, value) in nested {
        if let Some(value) = value.filter(|_| body[object].is_object() || body[object].is_null()) {
            body[object][name] = value;
        }
    }
    body
}

fn array_items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// In strict mode, which is this API's default, every optional argument would become required.
fn translate_tool(chat: &Value) -> Value {
    let [name, description, parameters] =
        ["name", "description", "parameters"].map(|it| &chat["function"][it]);
    json!({ "type": "function", "name": name, "description": description, "parameters": parameters, "strict": false })
}

fn input_items(message: &Value) -> Vec<Value> {
    let content = &message["content"];
    if message["role"] == "tool" {
        return vec![
            json!({ "type": "function_call_output", "call_id": message["tool_call_id"], "output": content }),
        ];
    }
    let mut items: Vec<Value> = array_items(&message[OUTPUT_ITEMS_FIELD]).cloned().collect();
    if content.is_string() && !items.iter().any(|item| item["type"] == "message") {
        items.insert(0, json!({ "type": "message", "role": message["role"], "content": content }));
    }
    if let Some(call) = message["tool_calls"].get(0) {
        let stored = items.pop_if(|item| item["type"] == "function_call");
        let mut item = stored.unwrap_or_else(|| json!({ "type": "function_call" }));
        item["call_id"] = call["id"].clone();
        item["name"] = call["function"]["name"].clone();
        item["arguments"] = call["function"]["arguments"].clone();
        items.push(item);
    }
    items
}

/// Translates a response up to its first call. A chat completion is returned unchanged.
pub(crate) fn as_chat_completion(response: Value) -> Value {
    let Some(output) = response["output"].as_array().filter(|_| response["choices"].is_null()) else {
        return response;
    };
    let mut items: Vec<Value> =
        output.iter().take_while(|item| item["type"] != "function_call").cloned().collect();
    let text_of = |item: &Value| -> String {
        let parts = array_items(&item["content"]).filter(|part| part["type"] == "output_text");
        parts.filter_map(|part| part["text"].as_str()).collect()
    };
    let texts: Vec<String> = items.iter().filter(|item| item["type"] == "message").map(text_of).collect();
    let mut message = json!({ "role": "assistant", "content": texts.join("\n\n") });
    if let Some(mut call) = output.get(items.len()).and_then(Value::as_object).cloned() {
        let [id, name, arguments] = ["call_id", "name", "arguments"].map(|field| call.remove(field));
        message["tool_calls"] = json!([{ "id": id, "function": { "name": name, "arguments": arguments } }]);
        items.push(call.into());
        message[OUTPUT_ITEMS_FIELD] = items.into();
    }
    let finish_reason = match (response["status"].as_str(), response["incomplete_details"]["reason"].as_str())
    {
        (None | Some("completed"), _) => "stop",
        (Some("incomplete"), Some("content_filter")) => "content_filter",
        (Some("incomplete"), _) => "length",
        (Some(_), _) => return Value::Null,
    };
    let usage = &response["usage"];
    json!({
        "choices": [{ "finish_reason": finish_reason, "message": message }],
        "usage": { "prompt_tokens": usage["input_tokens"], "completion_tokens": usage["output_tokens"] },
    })
}
