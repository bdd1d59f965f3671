//! Each GMS operation, and its errors.

use serde_json::{Value, json};

use super::super::support::http::{Answer, http_request};
use super::super::support::node::KEY;
use super::{Chat, check, node, post, texts_of, types};

#[tokio::test]
async fn every_operation_has_a_valid_response_and_matches_the_native_api() {
    let node = node().await;
    let (mut chat, begun) = Chat::begin(&node).await;
    assert_eq!(types(&begun)[0], "ParticipantJoined", "{begun}");
    assert_eq!(
        begun["messages"][0]["from"],
        json!({"nickname": "Ada", "participantId": 1, "type": "Client"})
    );

    let sent =
        chat.does("send", &[("message", "Where is it? ü"), ("messageType", "text"), ("chatId", "x")]).await;
    assert_eq!(texts_of(&sent), ["Where is it? ü"]);
    assert_eq!(types(&chat.does("refresh", &[("message", "and")]).await), [""; 0]);
    chat.does("startTyping", &[("message", "and an")]).await;
    chat.does("stopTyping", &[("message", "")]).await;
    let pushed = chat.does("pushUrl", &[("pushUrl", "https://example.com/a")]).await;
    assert_eq!(
        (types(&pushed), &pushed["messages"][0]["text"]),
        (vec!["PushUrl"], &json!("https://example.com/a"))
    );
    assert_eq!(types(&chat.does("updateNickname", &[("nickname", "Ada L.")]).await), ["NicknameUpdated"]);
    let attributes = r#"{"purpose":"cancel-idle-timer"}"#;
    let noticed = chat.does("customNotice", &[("message", "hi"), ("eventAttributes", attributes)]).await;
    let notice = &noticed["messages"][0];
    assert_eq!((&notice["type"], &notice["text"]), (&json!("CustomNotice"), &json!("hi")), "{noticed}");
    assert_eq!(notice["eventAttributes"], json!({"purpose": "cancel-idle-timer"}));
    assert_eq!(notice["from"]["nickname"], "Ada L.", "later events must carry the new name");
    assert!(types(&chat.does("updateData", &[("userData[Tier]", "silver")]).await).is_empty());
    assert!(types(&chat.does("readReceipt", &[]).await).is_empty());
    limits(&chat.does("file/limits", &[]).await);
    files(&mut chat, &node.public()).await;

    // Without a transcript position, the response has no messages, but still has `nextPosition`.
    let bare = chat.raw("send", &[("message", "so?")]).await.good();
    check(&bare);
    assert!(types(&bare).is_empty() && bare["nextPosition"].as_u64() > Some(chat.next));
    let all = chat.raw("refresh", &[("transcriptPosition", "1")]).await.good();
    let newest = chat.raw("refresh", &[("transcriptPosition", "-1")]).await.good();
    assert_eq!(newest["messages"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        newest["messages"][0],
        *all["messages"].as_array().and_then(|all| all.last()).expect("a message")
    );

    let native = chat.native(&node).events().await;
    let texts: Vec<&str> = native
        .iter()
        .filter(|event| event["type"] == "message")
        .filter_map(|event| event["text"].as_str())
        .collect();
    assert_eq!(texts_of(&all), texts, "both APIs must show the same messages");
    let data = native.iter().filter(|event| event["type"] == "data").map(|event| &event["set"]);
    assert_eq!(data.collect::<Vec<_>>(), [&json!({"customer.Tier": "silver"})]);
    assert!(
        !serde_json::to_string(&native).expect("text").contains("secret"),
        "the push device id must not be in the transcript"
    );

    leaves(&mut chat).await;
}

/// Uploads a file as a multipart form, as browsers do.
pub(super) async fn upload(url: &str, key: &str, content: &str) -> Answer {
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
async fn files(chat: &mut Chat, public: &str) {
    let url = format!("{}/{}/file", chat.base, chat.id);
    let sent = upload(&url, &chat.key, "hello").await.good();
    check(&sent);
    let id = sent["userData"]["file-id"].as_str().expect("an id").to_owned();
    let shown = chat.await_event("FileUploaded").await;
    let data = json!({"file-id": id, "file-name": "note.txt", "file-size": "5"});
    assert_eq!(shown["messages"][0]["userData"], data, "{shown}");
    assert_eq!(chat.raw(&format!("file/{id}/download"), &[]).await.text, "hello");
    let other = upload(&format!("{public}/genesys/2/chat-ntf"), &chat.key, "again").await.good();
    assert!(other["userData"]["file-id"].is_string(), "{other}");
    let program = upload(&url, &chat.key, "\u{1}\u{2}\u{3}").await;
    assert_eq!(
        (program.status, &program.json()["errors"][0]["code"]),
        (400, &json!(203)),
        "{}",
        program.text
    );
    check(&chat.raw(&format!("file/{id}/delete"), &[]).await.good());
    assert_eq!(chat.await_event("FileDeleted").await["messages"][1]["userData"]["file-id"], *id);
}

/// Leaves the chat, and checks that the customer can still read but can no longer send.
async fn leaves(chat: &mut Chat) {
    let left = chat.does("disconnect", &[]).await;
    assert_eq!(
        (&left["chatEnded"], types(&left).contains(&"ParticipantLeft")),
        (&json!(true), true),
        "{left}"
    );
    let after = chat.does("refresh", &[]).await;
    assert_eq!((&after["statusCode"], &after["chatEnded"]), (&json!(0), &json!(true)), "{after}");
    let late = chat.raw("send", &[("message", "hello?")]).await.good();
    check(&late);
    assert_eq!((&late["statusCode"], &late["chatEnded"]), (&json!(2), &json!(true)), "{late}");
}

/// Asserts that the response has every file limit. Widgets require each limit to be a string.
fn limits(response: &Value) {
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
    let node = node().await;
    let (chat, _) = Chat::begin(&node).await;
    let code = |response: &Value| {
        check(response);
        (response["statusCode"].clone(), response["chatEnded"].clone(), response["errors"][0]["code"].clone())
    };
    let of = |status: u64, over: bool, code: u64| (json!(status), json!(over), json!(code));
    let base = format!("{}/genesys/2/chat", node.public());
    assert_eq!(
        code(&post(&format!("{base}/nowhere"), &[("nickname", "Ada")]).await.good()),
        of(2, true, 306)
    );
    let named = post(&format!("{base}/Customer%20Support"), &[("firstName", "Ada"), ("lastName", "Lee")])
        .await
        .good();
    assert_eq!(named["messages"][0]["from"]["nickname"], "Ada Lee", "{named}");
    let strange = Chat { key: "4ee1aaaa1c343c8e".into(), ..chat.clone() };
    assert_eq!(code(&strange.raw("refresh", &[]).await.good()), of(2, true, 404));
    let (other, _) = Chat::begin(&node).await;
    let mixed = Chat { key: other.key, ..chat.clone() };
    assert_eq!(code(&mixed.raw("send", &[("message", "x")]).await.good()), of(2, true, 404));
    let long = "x".repeat(40_000);
    assert_eq!(code(&chat.raw("send", &[("message", &long)]).await.good()), of(2, false, 204));
    assert_eq!(code(&chat.raw("send", &[]).await.good()), of(2, false, 249));
    assert_eq!(code(&chat.raw("dance", &[]).await.good()), of(2, false, 249));
    let url = format!("{}/{}/refresh", chat.base, chat.id);
    let json = http_request("POST", &url).json(&json!({"secureKey": chat.key})).send().await;
    assert_eq!(json.status, 415, "{}", json.text);
    assert_eq!(http_request("GET", &url).send().await.status, 405);
    assert_eq!(
        http_request("POST", &format!("{}/genesys/1/service/x", node.public())).send().await.status,
        404
    );
}

#[tokio::test]
async fn cors_allows_credentials_from_any_origin() {
    let node = node().await;
    let url = format!("{}/genesys/2/chat/support", node.public());
    let asked = http_request("OPTIONS", &url)
        .header("origin", "https://shop.example.com")
        .header("access-control-request-method", "POST")
        .header("access-control-request-headers", "apikey,content-type");
    let allowed = asked.headers().await;
    let of = |name: &str| allowed.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
    assert_eq!(of("access-control-allow-origin"), "https://shop.example.com");
    assert_eq!(of("access-control-allow-credentials"), "true");
    assert_eq!(of("access-control-allow-headers"), "apikey,content-type");
    let native = http_request("POST", &format!("{}/v1/sessions", node.public()))
        .header("origin", "https://shop.example.com");
    let native = native.headers().await;
    assert_eq!(native.get("access-control-allow-origin").and_then(|value| value.to_str().ok()), Some("*"));
    assert!(
        native.get("access-control-allow-credentials").is_none(),
        "the native API must not allow cookies"
    );
}

#[tokio::test]
async fn event_attributes_are_masked_and_can_link_a_quick_reply_to_its_question() {
    let node = node().await;
    let (mut chat, _) = Chat::begin(&node).await;
    let attributes = ("eventAttributes", r#"{"order":{"card":"4111111111111111"}}"#);
    let sent = chat.does("send", &[("message", "This"), ("messageType", "order"), attributes]).await;
    assert_eq!(sent["messages"][0]["messageType"], "order", "{sent}");
    assert_eq!(sent["messages"][0]["eventAttributes"], json!({"order": {"card": "************1111"}}));

    let content = json!({"type": "quick_replies", "items": [{"id": "y", "title": "Yes"}]});
    let question =
        http_request("POST", &format!("{}/v1/sessions/{}/messages", node.staff(), chat.id)).bearer(KEY);
    let asked = question.json(&json!({"text": "Sure?", "content": content})).send().await.good();
    let index = chat.await_event("Message").await["messages"][0]["index"].to_string();
    let related = json!({"general-properties": {"related-event-id": index}});
    let sent = chat.does("send", &[("message", "Yes"), ("eventAttributes", &related.to_string())]).await;
    assert_eq!(sent["messages"][0]["eventAttributes"], related);
    let native = chat.native(&node).events().await.pop().expect("an event");
    assert_eq!((&native["answer"]["to"], &native["answer"]["picked"]), (&asked["seq"], &json!(["y"])));
}
