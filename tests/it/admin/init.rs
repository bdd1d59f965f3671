//! `holdfast init`, and the commands that it prints.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Output, Stdio};

use holdfast::addresses;
use serde_json::json;

use crate::support::http::http_request;
use crate::support::node::{holdfast, run};
use crate::support::wait::until;

const FILES: [&str; 4] = ["holdfast.toml", "center.toml", "admin.key", "holdfast-secrets/accounts-key"];
const PASSWORD: &str = "a passwörd with spaces";

pub(super) async fn init(directory: &Path, arguments: &[&str], password: &[u8]) -> Output {
    std::fs::write(directory.join("password.txt"), password).expect("written");
    let mut command = holdfast();
    command.args(["init", "--password-file", "password.txt"]).args(arguments).current_dir(directory);
    run(command).await
}

#[tokio::test]
async fn the_printed_commands_start_a_center_that_the_console_can_complete() {
    let scratch = tempfile::tempdir().expect("a directory");
    let arguments = ["Ann's center", "--admin", "ann.lee@example.com", "--encryption-key"];
    let output = init(scratch.path(), &arguments, format!("\u{feff}{PASSWORD}\r\n \r\n").as_bytes()).await;
    let printed = String::from_utf8_lossy(&output.stdout);
    let directory = scratch.path().join(arguments[0]);
    assert!(output.status.success() && printed.contains("http://127.0.0.1:7081/admin"), "{output:?}");
    for file in FILES {
        assert_eq!(directory.join(file).metadata().expect("it exists").permissions().mode() & 0o777, 0o600);
    }

    let commands: Vec<_> = printed.lines().filter_map(|line| line.strip_prefix("  ")).collect();
    let script = commands.join("\n").replace("\nholdfast ", "\nexec \"$0\" ");
    let mut shell = tokio::process::Command::new("sh");
    shell.args(["-ec", &script]).arg(holdfast().get_program()).current_dir(scratch.path()).env_clear();
    shell.envs(
        ["PUBLIC", "STAFF", "OPS", "PEER"]
            .map(|name| (format!("HOLDFAST_LISTEN__{name}__ADDRESS"), "127.0.0.1:0")),
    );
    let _server = shell.stderr(Stdio::null()).kill_on_drop(true).spawn().expect("it starts");
    let node = until("the node to be ready", || {
        std::future::ready(addresses::read(&directory.join("holdfast-data")))
    })
    .await;

    let credentials = json!({ "agent": arguments[2], "password": PASSWORD });
    let signed_in =
        http_request("POST", &format!("{}/v1/sign-in", node.staff)).json(&credentials).send().await.ok_json();
    let staff = |method, path: &str| {
        http_request(method, &format!("{}{path}", node.staff))
            .bearer(signed_in["token"].as_str().expect("a token"))
    };
    assert_eq!(
        staff("GET", "/v1/admin/config").send().await.ok_json()["level"],
        holdfast_config::center::level::NEWEST
    );
    let edits = json!({ "edits": [
        { "section": "queue", "name": "help", "create": true, "set": { "unit": "main" } },
        { "section": "service", "name": "help", "create": true, "set": { "unit": "main", "queue": "help" } },
    ] });
    staff("POST", "/v1/admin/config/changes").header("If-Match", "1").json(&edits).send().await.ok_json();
    http_request("GET", &format!("{}/v1/services/help", node.public)).send().await.ok_json();

    let mut export = holdfast();
    export.args(["export", "--key-file", "admin.key", "--ops", &node.ops]).current_dir(&directory);
    let exported = String::from_utf8(run(export).await.stdout).expect("text");
    assert!(
        exported.starts_with("# The contact center.") && exported.contains("[service.help]"),
        "{exported}"
    );
    // The change above would have been rejected if the node could not read this file.
    assert!(exported.contains("encryption_key = \"file:accounts-key\""), "{exported}");
}

#[tokio::test]
async fn init_overwrites_nothing_and_leaves_nothing_after_an_error() {
    let scratch = tempfile::tempdir().expect("a directory");
    let fails = async |arguments: &[&str], password: &str, expected: &str| {
        let output = init(scratch.path(), arguments, password.as_bytes()).await;
        assert!(
            output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains(expected),
            "{output:?}"
        );
    };
    fails(&[], "short", "at least 8 characters").await;
    fails(&[], "first line\nsecond line", "one line").await;
    fails(&["--admin", "a\"]\n[key.b"], PASSWORD, "name is invalid").await;
    std::fs::write(scratch.path().join("center.toml"), "mine").expect("written");
    fails(&[], PASSWORD, "center.toml already exists").await;
    assert_eq!(
        FILES.map(|file| std::fs::read_to_string(scratch.path().join(file)).ok()),
        [None, Some("mine".into()), None, None]
    );
}

#[tokio::test]
async fn the_phone_region_is_checked_and_written() {
    let scratch = tempfile::tempdir().expect("a directory");
    let wrong = init(scratch.path(), &["--phone-region", "UK"], PASSWORD.as_bytes()).await;
    assert!(String::from_utf8_lossy(&wrong.stderr).contains("two-letter country code"), "{wrong:?}");
    let output = init(scratch.path(), &["--phone-region", "gb"], PASSWORD.as_bytes()).await;
    assert!(output.status.success(), "{output:?}");
    let center = std::fs::read_to_string(scratch.path().join("center.toml")).expect("it exists");
    assert!(!center.contains("\nencryption_key"), "a script's configuration needs no further file");
    assert!(center.contains("\n[contacts]\nphone_region = \"GB\"\n"), "{center}");
}
