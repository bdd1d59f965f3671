//! Card numbers and IBANs inside the JSON that GMS clients send.

use serde_json::json;

use super::{Chat, gms_node};

#[tokio::test]
async fn attributes_and_custom_notices_are_masked_by_value_and_stay_valid() {
    let node = gms_node().await;
    let (mut chat, _) = Chat::begin(&node).await;
    let sent = json!({
        "a": 4_111_111_111_111_111_u64, "b": "keep\r\n\u{2028}", "c": ["to\nDE89370400440532013000"],
        "5555555555554444": 0.411_111_111_111_111_1,
    });
    let masked = json!({
        "a": "************1111", "b": "keep\r\n\u{2028}", "c": ["to\n**********************"],
        "************4444": 0.411_111_111_111_111_1,
    });
    for operation in ["send", "customNotice"] {
        let fields = [("message", "4111 1111\n1111 1111"), ("eventAttributes", &sent.to_string())];
        let response = chat.call(operation, &fields).await;
        let message = response["messages"].as_array().and_then(|all| all.last()).expect("a message");
        assert_eq!(
            (&message["text"], &message["eventAttributes"]),
            (&json!("**** ****\n**** 1111"), &masked)
        );
    }
}
