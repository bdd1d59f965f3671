//! Files from customers: the download, the hosts that it may reach, and the service's file rules.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use holdfast_integrations::channels::hosts::{AllowedHosts, ForbiddenUrl, HostTrust, PublicResolver};
use holdfast_provider_simulator::{Action, Kind};
use reqwest::dns::Resolve as _;
use serde_json::{Value, json};

use super::gateway::{APP_SECRET, Mock, PNG, post_webhook, wait_for_sessions, webhook_body, whatsapp_toml};
use super::support::Harness;
use crate::support::http::http_request;
use crate::support::wait::until;

/// Waits for the file notice or the failure of a conversation's attachment, counted from 0.
async fn wait_for_attachment(harness: &Harness, session: &str, index: usize) -> Value {
    until("the attachment to be settled", || async {
        let events = harness.events(session).await;
        let seq =
            events.iter().filter(|event| event["type"] == "attachment_pending").nth(index)?["seq"].clone();
        let is_failure = |event: &Value| event["type"] == "attachment_failed" && event["of"] == seq;
        events.into_iter().find(|event| event["attachment"] == seq || is_failure(event))
    })
    .await
}

/// The link of a file notice, and the media type and bytes that it serves.
async fn download_file(harness: &Harness, session: &str, notice: &Value) -> (Value, String, Vec<u8>) {
    let link = harness
        .staff_request("GET", &format!("/v1/sessions/{session}/files/{}", notice["seq"]))
        .send()
        .await
        .ok_json();
    let url = format!("{}{}", harness.node.staff_url(), link["url"].as_str().expect("a URL"));
    let (_, headers, bytes) = http_request("GET", &url).send_raw().await;
    (link, headers["content-type"].to_str().expect("a media type").to_owned(), bytes)
}

/// A WhatsApp API at which the media id `NAME` stands for the URL that `locate` returns.
async fn media_api(
    locate: impl Fn(&str, &str) -> String + Clone + Send + Sync + 'static,
    serve: impl Fn(&str) -> Response + Clone + Send + Sync + 'static,
) -> Mock {
    Mock::start(move |own, request| match request.path.trim_start_matches('/').split_once('/') {
        Some(("files", name)) => serve(name),
        Some(_) => json!({"messages": [{"id": "wamid.out"}]}).to_string().into_response(),
        None => json!({"url": locate(own, &request.path[1..])}).to_string().into_response(),
    })
    .await
}

async fn send_images(harness: &Harness, ids: &[&str]) -> String {
    let image = |id| json!({"from": "12025550101", "id": format!("wamid.{id}"), "type": "image", "image": {"id": id}});
    post_webhook(harness, "wa", &webhook_body(&[("wa", ids.iter().map(image).collect())])).await.ok_json();
    wait_for_sessions(harness, 1).await.remove(0)
}

#[tokio::test]
async fn voice_notes_and_stickers_pass_the_default_rules_and_a_program_does_not() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send(Action::Voice).await;
    let session = harness.wait_session(&phone).await;
    let (link, mime, bytes) =
        download_file(&harness, &session, &wait_for_attachment(&harness, &session, 0).await).await;
    assert_eq!(
        (&link["playable"], &link["shown"], mime.as_str()),
        (&json!(true), &json!(false), "audio/ogg")
    );
    assert!(bytes.starts_with(b"OggS") && link["name"].as_str().is_some_and(|name| name.ends_with(".ogg")));

    let sticker = b"RIFF\x1a\0\0\0WEBPVP8L\x0d\0\0\0";
    phone.send(Action::file("sticker.webp", "image/webp", sticker)).await;
    let (link, _, bytes) =
        download_file(&harness, &session, &wait_for_attachment(&harness, &session, 1).await).await;
    assert_eq!((&link["playable"], &link["shown"], &bytes[..]), (&json!(false), &json!(true), &sticker[..]));

    phone.send(Action::file("invoice.pdf", "application/pdf", b"MZ\x90\0\x03\0\0\0")).await;
    assert_eq!(wait_for_attachment(&harness, &session, 2).await["why"], "type");
    harness.wait_received(&phone, |message| message.text.contains("could not accept your file")).await;
    assert!(phone.received().iter().all(|message| message.file.is_none()), "no file is sent back");
}

#[tokio::test]
async fn the_size_limit_and_the_scanner_of_the_service_apply() {
    let rules = "files = { largest = \"1KiB\", scan = \"must\" }";
    let harness = Harness::builder(&[Kind::Telegram]).service_keys(rules).start().await;
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send(Action::file("small.png", "image/png", PNG)).await;
    phone.send(Action::file("large.png", "image/png", &[PNG, &[0; 2_000]].concat())).await;
    let session = harness.wait_session(&phone).await;
    assert_eq!(wait_for_attachment(&harness, &session, 1).await["why"], "too_large");
    harness.wait_received(&phone, |message| message.text.ends_with("Maximum size: 1KiB")).await;
    let was_scanned =
        || std::future::ready(harness.node.log().contains("scanner is unavailable").then_some(()));
    until("the scanner to be missed", was_scanned).await;
    assert!(harness.events(&session).await.iter().all(|event| event["attachment"].is_null()));
}

#[tokio::test]
async fn downloads_reach_only_the_configured_hosts() {
    let allowed = Mock::start(|_, _| PNG.into_response()).await;
    let foreign = Mock::start(|_, _| PNG.into_response()).await;
    let allowed_url = allowed.url.clone();
    let foreign_url = foreign.url.clone();
    let direct = foreign_url.clone();
    let api = media_api(
        move |own, id| if id == "direct" { direct.clone() } else { format!("{own}/files/{id}") },
        move |name| match name {
            "allowed" => Redirect::temporary(&allowed_url).into_response(),
            "foreign" => Redirect::temporary(&foreign_url).into_response(),
            _ => Redirect::temporary("/files/endless").into_response(),
        },
    );
    let api = api.await;
    let table = format!("{}media_hosts = [\"{}\"]", whatsapp_toml("wa", APP_SECRET, &api), allowed.host());
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let session = send_images(&harness, &["allowed", "direct", "foreign", "endless"]).await;
    assert_eq!(
        download_file(&harness, &session, &wait_for_attachment(&harness, &session, 0).await).await.2,
        PNG
    );
    for index in 1..4 {
        assert_eq!(wait_for_attachment(&harness, &session, index).await["why"], "unavailable");
    }
    let authorized = |mock: &Mock, path: &str| -> Vec<bool> {
        let requests = mock.requests().into_iter().filter(|request| request.path == path);
        requests.map(|request| request.headers.contains_key("authorization")).collect()
    };
    assert_eq!(authorized(&api, "/files/endless"), [true; 4]);
    assert_eq!(authorized(&allowed, "/"), [false]);
    assert!(foreign.requests().is_empty());
    let log = harness.node.log();
    let events = json!(harness.events(&session).await).to_string();
    assert!(log.contains("media_hosts") && !log.contains(foreign.host()) && !events.contains(foreign.host()));
}

#[tokio::test]
async fn a_download_is_retried_and_resumed_after_a_crash() {
    let is_up = Arc::new(AtomicBool::new(false));
    let serves = is_up.clone();
    let serve = move |_: &str| match serves.load(Ordering::SeqCst) {
        true => PNG.into_response(),
        false => StatusCode::SERVICE_UNAVAILABLE.into_response(),
    };
    let api = media_api(|own, id| format!("{own}/files/{id}"), serve).await;
    let mut harness = Harness::builder(&[]).extra_toml(&whatsapp_toml("wa", APP_SECRET, &api)).start().await;
    let session = send_images(&harness, &["photo"]).await;
    let attempts = || api.requests().iter().filter(|request| request.path == "/files/photo").count();
    until("a second attempt", || std::future::ready((attempts() >= 2).then_some(()))).await;
    harness.node.kill();
    is_up.store(true, Ordering::SeqCst);
    harness.node.start_and_wait().await;
    let (link, _, bytes) =
        download_file(&harness, &session, &wait_for_attachment(&harness, &session, 0).await).await;
    assert_eq!((&link["name"], &bytes[..]), (&json!("image.png"), PNG));
}

#[tokio::test]
async fn private_addresses_need_an_exact_entry() {
    let entries = ["*.cdn.example", "files.example:8080", "10.0.0.1", "*.0.0.2"].map(String::from);
    let configured = AllowedHosts::new("https://api.example/v1", Some(&entries), &["default.example"]);
    let check = |hosts: &AllowedHosts, url: &str| hosts.check(&url.parse().expect("a URL"));
    for (url, expected) in [
        ("https://api.example/other", Ok(HostTrust::Configured)),
        ("http://files.example:8080/a", Ok(HostTrust::Configured)),
        ("http://10.0.0.1/a", Ok(HostTrust::Configured)),
        ("https://A.b.CDN.example/a", Ok(HostTrust::PublicOnly)),
        ("http://a.cdn.example/a", Err(ForbiddenUrl::Unencrypted)),
        ("https://10.0.0.2/a", Err(ForbiddenUrl::Private)),
        ("https://0x7f000002/a", Err(ForbiddenUrl::Private)),
        ("http://api.example/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://files.example/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://a.cdn.example:8443/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://notcdn.example/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://a.cdn.example.other.example/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://default.example/a", Err(ForbiddenUrl::UnlistedHost)),
        ("https://user@a.cdn.example/a", Err(ForbiddenUrl::Invalid)),
        ("ftp://a.cdn.example/a", Err(ForbiddenUrl::Invalid)),
    ] {
        assert_eq!(check(&configured, url), expected, "{url}");
    }
    let private =
        ["169.254.0.1", "100.64.0.1", "0.0.0.0", "[::1]", "[fd00::1]", "[::ffff:a00:1]", "[64:ff9b::a00:1]"];
    let defaults = AllowedHosts::new("https://api.example", None, &private);
    for host in private {
        assert_eq!(check(&defaults, &format!("https://{host}/")), Err(ForbiddenUrl::Private), "{host}");
    }
    let resolved = PublicResolver.resolve("localhost".parse().expect("a name")).await;
    assert!(resolved.is_err_and(|error| error.is::<ForbiddenUrl>()));
}

#[test]
fn a_url_that_the_api_returned_may_have_any_public_host_unless_hosts_are_configured() {
    let defaults = AllowedHosts::new("https://api.example", None, &["*.cdn.example"]);
    let configured = AllowedHosts::new("https://api.example", Some(&[]), &[]);
    for (hosts, url, expected) in [
        (&defaults, "http://video.example:8080/a", Ok(HostTrust::PublicOnly)),
        (&defaults, "http://a.cdn.example/a", Ok(HostTrust::PublicOnly)),
        (&defaults, "http://10.0.0.1/a", Err(ForbiddenUrl::Private)),
        (&defaults, "ftp://video.example/a", Err(ForbiddenUrl::Invalid)),
        (&configured, "http://video.example/a", Err(ForbiddenUrl::UnlistedHost)),
    ] {
        assert_eq!(hosts.check_unlisted(&url.parse().expect("a URL")), expected, "{url}");
    }
}

#[tokio::test]
async fn the_default_rules_of_a_channel_accept_many_files_and_a_large_one() {
    let serve =
        |name: &str| [PNG, &vec![0; if name == "large" { 12_000_000 } else { 0 }]].concat().into_response();
    let api = media_api(|own, id| format!("{own}/files/{id}"), serve).await;
    let harness = Harness::builder(&[]).extra_toml(&whatsapp_toml("wa", APP_SECRET, &api)).start().await;
    let names: Vec<String> = (0..22).map(|number| format!("small{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).chain(["large"]).collect();
    let session = send_images(&harness, &names).await;
    for index in 0..names.len() {
        assert_eq!(wait_for_attachment(&harness, &session, index).await["kind"], "file", "{index}");
    }
}
