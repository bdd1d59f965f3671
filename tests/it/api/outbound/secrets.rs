//! Requests that use secret files.

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::{Mock, chat, plan, reply, service_toml, wait_for_result};
use crate::support::wait::until;

#[tokio::test]
async fn a_webhook_uses_the_current_files_and_is_not_called_without_them() {
    let mock = Mock::start(|_| reply(200, &json!({}))).await;
    let directory = tempfile::tempdir().expect("a directory");
    let write =
        |name: &str, value: &str| std::fs::write(directory.path().join(name), value).expect("written");
    let set_key = |key: &[u8]| write("key", &format!("whsec_{}\r\n", STANDARD.encode(key)));
    write("url", &format!("{}/crm?token=hunter\n", mock.url));
    set_key(&[1; 24]);
    let webhook = "[webhook.crm]\nurl = \"file:url\"\nsecret = \"file:key\"\n".to_owned();
    let plan = plan(&[service_toml("crm", &["call = \"crm\""]), webhook]);
    let node = plan.env("HOLDFAST_SECRETS__DIRECTORY", &directory.path().to_string_lossy()).start().await;
    let logged = |text: &'static str| {
        let node = &node;
        until(text, move || std::future::ready(node.log().contains(text).then_some(())))
    };
    let assert_signed = async |index: usize, key: &[u8]| {
        assert_eq!(wait_for_result(&chat(&node, "crm", "Hi").await).await, "ok");
        let call = mock.wait_for_request("/crm?token=hunter", index).await;
        let content =
            format!("{}.{}.{}", call.header("webhook-id"), call.header("webhook-timestamp"), call.body);
        let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), content.as_bytes());
        assert_eq!(call.header("webhook-signature"), format!("v1,{}", STANDARD.encode(tag)));
    };
    assert_signed(0, &[1; 24]).await;

    write("key", "hunter");
    logged("webhook.crm.secret: the secret file `key` is invalid").await;
    assert_eq!(wait_for_result(&chat(&node, "crm", "Hi").await).await, "refused");
    assert_eq!(mock.requests("/crm").len(), 1);

    set_key(&[2; 24]);
    logged("all secrets are available again").await;
    assert_signed(1, &[2; 24]).await;
    assert!(!node.log().contains("hunter"));
}
