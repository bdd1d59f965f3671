//! Each GMS operation, and its errors.

use serde_json::{Value, json};

use super::super::support::http::{HttpResponse, http_request};
use super::super::support::node::API_KEY;
use super::{Chat, assert_well_formed, event_types, gms_node, message_texts, post_form};

#[tokio::test]
async fn every_operation_has_a_valid_response_and_matches_the_native_api() {
    let node = gms_node().await;
    let (mut chat, begun) = Chat::begin(&node).await;
    assert_eq!(event_types(&begun)[0], "ParticipantJoined", "{begun}");
    assert_eq!(
        begun["messages"][0]["from"],
        json!({"nickname": "Ada", "participantId": 1, "type": "Client"})
    );

    let sent =
        chat.call("send", &[("message", "Where is it? ü"), ("messageType", "text"), ("chatId", "x")]).await;
    assert_eq!(message_texts(&sent), ["Where is it? ü"]);
    assert_eq!(event_types(&chat.call("refresh", &[("message", "and")]).await), [""; 0]);
    chat.call("startTyping", &[("message", "and an")]).await;
    chat.call("stopTyping", &[("message", "")]).await;
    let pushed = chat.call("pushUrl", &[("pushUrl", "https://example.com/a")]).await;
    assert_eq!(
        (event_types(&pushed), &pushed["messages"][0]["text"]),
        (vec!["PushUrl"], &json!("https://example.com/a"))
    );
    assert_eq!(
        event_types(&chat.call("updateNickname", &[("nickname", "Ada L.")]).await),
        ["NicknameUpdated"]
    );
    let attributes = r#"{"purpose":"cancel-idle-timer"}"#;
    let noticed = chat.call("customNotice", &[("message", "hi"), ("eventAttributes", attributes)]).await;
    let notice = &noticed["messages"][0];
    assert_eq!((&notice["type"], &notice["text"]), (&json!("CustomNotice"), &json!("hi")), "{noticed}");
    assert_eq!(notice["eventAttributes"], json!({"purpose": "cancel-idle-timer"}));
    assert_eq!(notice["from"]["nickname"], "Ada L.", "later events must carry the new name");
    assert!(event_types(&chat.call("updateData", &[("userData[Tier]", "silver")]).await).is_empty());
    assert!(event_types(&chat.call("readReceipt", &[]).await).is_empty());
    assert_file_limits(&chat.call("file/limits", &[]).await);
    check_files(&mut chat, &node.public_url()).await;

    // Without a transcript position, the response has no messages, but still has `nextPosition`.
    let bare = chat.call_unchecked("send", &[("message", "so?")]).await.ok_json();
    assert_well_formed(&bare);
    assert!(event_types(&bare).is_empty() && bare["nextPosition"].as_u64() > Some(chat.next_position));
    let all = chat.call_unchecked("refresh", &[("transcriptPosition", "1")]).await.ok_json();
    let newest = chat.call_unchecked("refresh", &[("transcriptPosition", "-1")]).await.ok_json();
    assert_eq!(newest["messages"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        newest["messages"][0],
        *all["messages"].as_array().and_then(|all| all.last()).expect("a message")
    );

    let native = chat.native_customer(&node).events().await;
    let texts: Vec<&str> = native
        .iter()
        .filter(|event| event["type"] == "message")
        .filter_map(|event| event["text"].as_str())
        .collect();
    assert_eq!(message_texts(&all), texts, "both APIs must show the same messages");
    let data = native.iter().filter(|event| event["type"] == "data").map(|event| &event["set"]);
    assert_eq!(data.collect::<Vec<_>>(), [&json!({"customer.Tier": "silver"})]);
    assert!(
        !serde_json::to_string(&native).expect("text").contains("secret"),
        "the push device id must not be in the transcript"
    );

    check_leaving(&mut chat).await;
}

pub(super) async fn upload(url: &str, key: &str, content: &str) -> HttpResponse {
    let body = format!(
        "--b\r\ncontent-disposition: form-data; name=\"file\"; filename=\"note.txt\"\r\n\r\n{content}\r\n--b\r\n\
         content-disposition: form-data; name=\"secureKey\"\r\n\r\n{key}\r\n--b--\r\n"
    );
    http_request("POST", url)
        .header("content-type", "multipart/form-data; boundary=b")
        .text(body)
        .send()
        .await
}

/// Uploads a file to each of the two upload URLs. Also downloads and deletes the first file.
async fn check_files(chat: &mut Chat, public: &str) {
    let url = format!("{}/{}/file", chat.base, chat.id);
    let sent = upload(&url, &chat.key, "hello").await.ok_json();
    assert_well_formed(&sent);
    let id = sent["userData"]["file-id"].as_str().expect("an id").to_owned();
    let shown = chat.await_event("FileUploaded").await;
    let data = json!({"file-id": id, "file-name": "note.txt", "file-size": "5"});
    assert_eq!(shown["messages"][0]["userData"], data, "{shown}");
    assert_eq!(chat.call_unchecked(&format!("file/{id}/download"), &[]).await.text, "hello");
    let other = upload(&format!("{public}/genesys/2/chat-ntf"), &chat.key, "again").await.ok_json();
    assert!(other["userData"]["file-id"].is_string(), "{other}");
    let program = upload(&url, &chat.key, "\u{1}\u{2}\u{3}").await;
    assert_eq!(
        (program.status, &program.json()["errors"][0]["code"]),
        (400, &json!(203)),
        "{}",
        program.text
    );
    assert_well_formed(&chat.call_unchecked(&format!("file/{id}/delete"), &[]).await.ok_json());
    assert_eq!(chat.await_event("FileDeleted").await["messages"][1]["userData"]["file-id"], *id);
}

async fn check_leaving(chat: &mut Chat) {
    let left = chat.call("disconnect", &[]).await;
    assert_eq!(
        (&left["chatEnded"], event_types(&left).contains(&"ParticipantLeft")),
        (&json!(true), true),
        "{left}"
    );
    let after = chat.call("refresh", &[]).await;
    assert_eq!((&after["statusCode"], &after["chatEnded"]), (&json!(0), &json!(true)), "{after}");
    let late = chat.call_unchecked("send", &[("message", "hello?")]).await.ok_json();
    assert_well_formed(&late);
    assert_eq!((&late["statusCode"], &late["chatEnded"]), (&json!(2), &json!(true)), "{late}");
}

/// Asserts that the response has every file limit. Widgets require each limit to be a string.
fn assert_file_limits(response: &Value) {
    let notice = &response["messages"][0];
    assert_eq!(
        (&notice["type"], &notice["text"]),
        (&json!("Notice"), &json!("file-client-cfg-get")),
        "{response}"
    );
    let data = notice["userData"].as_object().expect("limits");
    for key in [
        "download-attempts",
        "used-download-attempts",
        "upload-max-files",
        "used-upload-max-files",
        "upload-max-file-size",
        "upload-max-total-size",
        "used-upload-max-total-size",
        "upload-need-agent",
        "upload-file-types",
        "delete-file",
    ] {
        assert!(data.get(key).is_some_and(Value::is_string), "expected the string {key} in {response}");
    }
}

#[tokio::test]
async fn errors_have_the_gms_format_and_codes() {
    let node = gms_node().await;
    let (chat, _) = Chat::begin(&node).await;
    let code = |response: &Value| {
        assert_well_formed(response);
        (response["statusCode"].clone(), response["chatEnded"].clone(), response["errors"][0]["code"].clone())
    };
    let of = |status: u64, over: bool, code: u64| (json!(status), json!(over), json!(code));
    let base = format!("{}/genesys/2/chat", node.public_url());
    assert_eq!(
        code(&post_form(&format!("{base}/nowhere"), &[("nickname", "Ada")]).await.ok_json()),
        of(2, true, 306)
    );
    let named =
        post_form(&format!("{base}/Customer%20Support"), &[("firstName", "Ada"), ("lastName", "Lee")])
            .await
            .ok_json();
    assert_eq!(named["messages"][0]["from"]["nickname"], "Ada Lee", "{named}");
    let strange = Chat { key: "4ee1aaaa1c343c8e".into(), ..chat.clone() };
    assert_eq!(code(&strange.call_unchecked("refresh", &[]).await.ok_json()), of(2, true, 404));
    let (other, _) = Chat::begin(&node).await;
    let mixed = Chat { key: other.key, ..chat.clone() };
    assert_eq!(code(&mixed.call_unchecked("send", &[("message", "x")]).await.ok_json()), of(2, true, 404));
    let long = "x".repeat(40_000);
    assert_eq!(code(&chat.call_unchecked("send", &[("message", &long)]).await.ok_json()), of(2, false, 204));
    assert_eq!(code(&chat.call_unchecked("send", &[]).await.ok_json()), of(2, false, 249));
    assert_eq!(code(&chat.call_unchecked("dance", &[]).await.ok_json()), of(2, false, 249));
    let url = format!("{}/{}/refresh", chat.base, chat.id);
    let json = http_request("POST", &url).json(&json!({"secureKey": chat.key})).send().await;
    assert_eq!(json.status, 415, "{}", json.text);
    assert_eq!(http_request("GET", &url).send().await.status, 405);
    assert_eq!(
        http_request("POST", &format!("{}/genesys/1/service/x", node.public_url())).send().await.status,
        404
    );
}

#[tokio::test]
async fn cors_allows_credentials_from_any_origin() {
    let node = gms_node().await;
    let url = format!("{}/genesys/2/chat/support", node.public_url());
    let asked = http_request("OPTIONS", &url)
        .header("origin", "https://shop.example.com")
        .header("access-control-request-method", "POST")
        .header("access-control-request-headers", "apikey,content-type");
    let allowed = asked.response_headers().await;
    let of = |name: &str| allowed.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
    assert_eq!(of("access-control-allow-origin"), "https://shop.example.com");
    assert_eq!(of("access-control-allow-credentials"), "true");
    assert_eq!(of("access-control-allow-headers"), "apikey,content-type");
    let native = http_request("POST", &format!("{}/v1/sessions", node.public_url()))
        .header("origin", "https://shop.example.com");
    let native = native.response_headers().await;
    assert_eq!(native.get("access-control-allow-origin").and_then(|value| value.to_str().ok()), Some("*"));
    assert!(
        native.get("access-control-allow-credentials").is_none(),
        "the native API must not allow cookies"
    );
}

#[tokio::test]
async fn event_attributes_are_masked_and_can_link_a_quick_reply_to_its_question() {
    let node = gms_node().await;
    let (mut chat, _) = Chat::begin(&node).await;
    let attributes = ("eventAttributes", r#"{"order":{"card":"4111111111111111"}}"#);
    let sent = chat.call("send", &[("message", "This"), ("messageType", "order"), attributes]).await;
    assert_eq!(sent["messages"][0]["messageType"], "order", "{sent}");
    assert_eq!(sent["messages"][0]["eventAttributes"], json!({"order": {"card": "************1111"}}));

    let content = json!({"type": "quick_replies", "items": [{"id": "y", "title": "Yes"}]});
    let question = http_request("POST", &format!("{}/v1/sessions/{}/messages", node.staff_url(), chat.id))
        .bearer(API_KEY);
    let asked = question.json(&json!({"text": "Sure?", "content": content})).send().await.ok_json();
    let index = chat.await_event("Message").await["messages"][0]["index"].to_string();
    let related = json!({"general-properties": {"related-event-id": index}});
    let sent = chat.call("send", &[("message", "Yes"), ("eventAttributes", &related.to_string())]).await;
    assert_eq!(sent["messages"][0]["eventAttributes"], related);
    let native = chat.native_customer(&node).events().await.pop().expect("an event");
    assert_eq!((&native["answer"]["to"], &native["answer"]["picked"]), (&asked["seq"], &json!(["y"])));
}
