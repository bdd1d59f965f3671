//! The commands and recipes of the guides to moving in, run as the manual prints them.

use std::fs;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use axum::response::{Html, IntoResponse as _};
use holdfast_testkit::programs;
use serde_json::{Value, json};

use crate::admin::support::{admin, start};
use crate::api::outbound::{Mock, reply};
use crate::support::node::API_KEY;
use crate::support::{Node, Shell};

const GUIDE: &str = include_str!("../../../../docs/administration/moving-in.md");
const PAGE: &str = include_str!("../../../../docs/administration/history-import.md");
/// The user id of `nobody`. PostgreSQL does not run as root.
const NOBODY_UID: u32 = 65_534;

fn admin_shell(node: &Node) -> Shell {
    Shell::new().env("HOLDFAST_OPS_URL", &node.ops_url()).env("HOLDFAST_KEY", API_KEY)
}

fn write(shell: &Shell, name: &str, text: &str) {
    fs::write(shell.folder().join(name), text).expect("written");
}

fn command_block(text: &str) -> &'static str {
    let mut blocks = PAGE.split("\n```sh\n").skip(1).filter_map(|block| block.split("```").next());
    blocks.find(|block| block.contains(text)).expect("a block")
}

fn copy_recipe(shell: &Shell, recipe: &str) {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/recipes").join(recipe));
    let text = text.expect("the recipe");
    assert!(text.lines().count() <= 130 && PAGE.contains(&format!("{{{{#include ../recipes/{recipe}}}}}")));
    write(shell, recipe, &text);
}

/// Runs a recipe, and imports its complete conversations, which must print `texts`. Returns all of its lines.
async fn run_recipe(shell: &Shell, recipe: &str, texts: &[&str]) -> Vec<Value> {
    copy_recipe(shell, recipe);
    copy_recipe(shell, "download.sh");
    write(shell, "agents.csv", "id,name\n1,ann\n");
    shell.run(command_block(recipe)).await;
    let output = fs::read_to_string(shell.folder().join("chats.jsonl")).expect("the output");
    let complete: Vec<_> = output.lines().filter(|line| !line.contains(r#""error":"#)).collect();
    write(shell, "chats.jsonl", &complete.join("\n"));
    shell.run(&format!("{{ {} }} 2>&1 | tee printed", command_block("records import"))).await;
    let printed = fs::read_to_string(shell.folder().join("printed")).expect("the output");
    assert!(texts.iter().all(|text| printed.contains(text)), "{texts:?} in {printed}");
    output.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

/// Each message's sender, visibility and text.
fn messages(chat: &Value) -> Vec<String> {
    let describe = |message: &Value| {
        let text = message["text"].as_str().or(message["html"].as_str()).unwrap_or_default();
        let internal = if message["internal"] == true { " internal" } else { "" };
        format!("{}{internal}: {text}", message["from"].as_str().expect("a sender"))
    };
    chat["messages"].as_array().expect("messages").iter().map(describe).collect()
}

/// A private server that listens only on a socket in its directory.
struct Postgres {
    programs: PathBuf,
    directory: tempfile::TempDir,
}

impl Postgres {
    fn start() -> Option<Self> {
        // Debian keeps the server's programs off the PATH.
        let versions = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
        let debian =
            versions.map(|version| version.path().join("bin")).find(|bin| bin.join("initdb").exists());
        if !programs::is_available("psql") || (debian.is_none() && !programs::is_available("initdb")) {
            return None;
        }
        // TMPDIR may be closed to `nobody`, or too long for a socket's path.
        let server =
            Self { programs: debian.unwrap_or_default(), directory: tempfile::tempdir_in("/tmp").ok()? };
        if holdfast_testkit::cassandra::is_root() {
            std::os::unix::fs::chown(server.directory.path(), Some(NOBODY_UID), Some(NOBODY_UID))
                .expect("changed");
        }
        let options =
            format!("-k {} -c listen_addresses= -c timezone=Asia/Tokyo", server.directory.path().display());
        for (program, arguments) in [
            ("initdb", &["--no-sync", "--no-locale", "-E", "UTF8", "-U", "postgres"][..]),
            ("pg_ctl", &["start", "-l", "log", "-o", &options]),
        ] {
            let output = server.command(program).args(arguments).output().expect("it runs");
            assert!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr));
        }
        Some(server)
    }

    fn command(&self, program: &str) -> Command {
        let mut command = Command::new(self.programs.join(program));
        command.current_dir(self.directory.path()).env("PGDATA", "data");
        if holdfast_testkit::cassandra::is_root() {
            command.uid(NOBODY_UID).gid(NOBODY_UID);
        }
        command
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        let _ = self.command("pg_ctl").args(["stop", "-m", "immediate"]).output();
    }
}

#[tokio::test]
async fn the_chatwoot_recipe_runs_on_postgresql() {
    let Some(server) = Postgres::start() else { return };
    let node = start("").await;
    let url = format!("postgresql:///postgres?user=postgres&host={}", server.directory.path().display());
    let shell = admin_shell(&node).env("CHATWOOT_DATABASE_URL", &url).env("CHATWOOT_DIRECTORY", "chatwoot");
    fs::create_dir_all(shell.folder().join("chatwoot/storage/ab/cd")).unwrap();
    write(&shell, "chatwoot/storage/ab/cd/abcdef", "A receipt");
    write(&shell, "tables.sql", include_str!("chatwoot.sql"));
    shell.run("psql -X -v ON_ERROR_STOP=1 -f tables.sql \"$CHATWOOT_DATABASE_URL\"").await;
    let texts = [
        "the conversation 42 is skipped: it is open",
        "the conversation 44 is skipped: it has only activity",
        "Skipped conversations: 2",
        "Files: 3 added",
        "the archive lacks them: 3",
        "Not mapped: deleted messages: 2, first in conversation 41",
        "Not mapped: the message attribute cc_email: 1, first in conversation 45",
        "Not mapped: the message attribute items: 1",
    ];
    let [chat, _, anonymous, _, email] = run_recipe(&shell, "chatwoot.sql", &texts).await.try_into().unwrap();
    let expected = [
        "customer: Grüße,\n\"a\\b\"",
        "system: Welcome",
        "bot: Rule",
        "bot: Robot",
        "agent internal: Note",
        "agent: Reply\nhttps://example.com/b.png?s=1",
    ];
    assert_eq!(messages(&chat), expected);
    let reply = &chat["messages"][5];
    assert_eq!(
        json!([chat["id"], chat["customer"]["email"], chat["tags"], chat["data"], chat["rating"]]),
        json!([41, "kim@example.com", ["vip", "late"], {"inbox": "Web", "plan": "gold", "rating_comment": "Quick"}, 4])
    );
    assert_eq!(
        json!([reply["at"], reply["author"], reply["files"][0]["path"], reply["files"][1]["path"]]),
        json!(["2024-05-01T09:00:08.000Z", {"id": 1, "name": "Ann"}, "ab/cd/abcdef", null])
    );
    assert_eq!(messages(&anonymous), ["agent: Former agent"]);
    let expected = [
        "customer: See",
        "bot: Which?",
        "customer: Red",
        "bot: Form",
        "customer: size: 38",
        "agent: From the app",
        "bot internal: Not delivered:\nLost",
        "customer: Home 52.5,13.4",
        "system: Rate us",
    ];
    assert_eq!(messages(&email), expected);
    let files = email["messages"][0]["files"].as_array().unwrap();
    let pictures = files.iter().map(|file| (file["name"].as_str().unwrap(), file["path"].is_string()));
    assert_eq!(pictures.collect::<Vec<_>>(), [("foreign.txt", false), ("new.txt", true), ("old.txt", true)]);
    assert_eq!(email["subject"], "Error 4711");
    let in_bucket = "psql -X -q -v account=1 -v bucket=1 -f chatwoot.sql \"$CHATWOOT_DATABASE_URL\"";
    shell.run(&format!(r#"{in_bucket} | grep '"path": "abcdef"'"#)).await;
}

fn can_download() -> bool {
    programs::is_available("jq") && programs::is_available("curl")
}

#[tokio::test]
async fn the_intercom_recipe_reads_every_part_with_a_body_or_a_file() {
    if !can_download() {
        return;
    }
    let mock = Mock::start(|_| "A receipt".into_response()).await;
    let part = |kind: &str, author: &str, body: Option<&str>| {
        let author =
            json!({"type": author, "id": "1", "name": "Kim", "email": format!("{author}@example.com")});
        json!({"part_type": kind, "author": author, "body": body, "created_at": 1_700_000_100})
    };
    let conversation = |id: &str, state: &str, parts: Vec<Value>| {
        let source =
            json!({"subject": "<p>Late</p>", "body": "Start", "author": {"type": "admin", "id": "1"}});
        json!({"id": id, "state": state, "created_at": 1_700_000_000, "source": source,
            "contacts": {"contacts": [{"id": "2", "external_id": "other"}, {"id": "1", "external_id": "K-1"}]},
            "conversation_parts": {"total_count": parts.len(), "conversation_parts": parts}})
    };
    let mut parts = vec![
        part("open", "lead", Some("Hi")),
        part("assignment", "admin", None),
        part("note", "admin", Some("Note")),
        part("note_and_reopen", "bot", Some("Summary")),
        part("comment", "new_kind", Some("Unknown")),
        part("close", "admin", Some("Bye")),
        part("comment", "lead", None),
    ];
    parts[6]["attachments"] = json!([{"name": "a.txt", "url": format!("{}/a?expires=1&key=[2]", mock.url)}]);
    let long = conversation("3", "closed", vec![parts[0].clone(); 500]);
    let all = [conversation("1", "closed", parts.clone()), conversation("2", "snoozed", parts), long];
    let node = start("").await;
    let shell = admin_shell(&node);
    write(&shell, "conversations.json", &all.map(|it| format!("{it:#}")).concat());
    let texts = [
        r#"the conversation "2" is skipped: it is snoozed"#,
        "Skipped conversations: 1",
        "Files: 1 added",
        "Not mapped: parts of the type assignment: 1",
    ];
    let [chat, _, long] = run_recipe(&shell, "intercom.jq", &texts).await.try_into().unwrap();
    let expected = [
        "agent: Start",
        "customer: Hi",
        "agent internal: Note",
        "bot internal: Summary",
        "system internal: Unknown",
        "agent: Bye",
        "customer: ",
    ];
    assert_eq!(messages(&chat), expected);
    assert_eq!(chat["customer"], json!({"name": "Kim", "email": "lead@example.com", "customer": "K-1"}));
    assert!(chat["subject"] == "Late" && long["error"].to_string().contains("500 parts"), "{chat} {long}");
}

/// It runs only the filter, so nothing is downloaded.
#[tokio::test]
async fn the_intercom_recipe_lists_only_the_pasted_images_that_intercom_hosts() {
    let shell = Shell::new();
    copy_recipe(&shell, "intercom.jq");
    let body = r#"<img alt="" src="https://downloads.intercomcdn.com/i/a.png?b=1&amp;c=2">
        <img src="https://downloads.intercomcdn.com.example.com/b.png">"#;
    let conversation = json!({"id": "1", "state": "closed", "source": {"id": "5", "body": body},
        "conversation_parts": {"conversation_parts": []}});
    write(&shell, "one.json", &conversation.to_string());
    if shell
        .run("jq -c -f intercom.jq one.json | jq -c '.messages[0].files[] | [.name, .url, .path]' > listed")
        .await
    {
        let expected = json!(["a.png", "https://downloads.intercomcdn.com/i/a.png?b=1&c=2", "1/source-5/0"]);
        assert_eq!(fs::read_to_string(shell.folder().join("listed")).unwrap(), format!("{expected}\n"));
    }
}

#[tokio::test]
async fn a_failed_download_is_named_and_a_second_run_fetches_only_what_is_missing() {
    if !can_download() {
        return;
    }
    let mock = Mock::start(|request| match request.uri.as_str() {
        "/expired" => reply(403, &json!({})),
        "/private" | "/page" => Html("Sign in").into_response(),
        _ => "A receipt".into_response(),
    })
    .await;
    let file = |name: &str, mime: Option<&str>| json!({"path": name, "url": format!("{}/{name}", mock.url), "mime": mime});
    let files =
        [file("expired", None), file("private", None), file("good", None), file("page", Some("text/html"))];
    let shell = Shell::new();
    copy_recipe(&shell, "download.sh");
    write(&shell, "chats.jsonl", &json!({"messages": [{"files": files}]}).to_string());
    for _ in 0..2 {
        shell
            .run(
                "if sh download.sh > printed 2>&1; then exit 1; fi; [[ $(ls files | xargs) == 'good page' ]]",
            )
            .await;
        let printed = fs::read_to_string(shell.folder().join("printed")).unwrap();
        let texts = ["expired: cannot download", "private: cannot download", "not be downloaded: 2"];
        assert!(texts.iter().all(|text| printed.contains(text)), "{printed}");
    }
    assert_eq!(["/good", "/expired"].map(|path| mock.requests(path).len()), [1, 2]);
}

#[tokio::test]
async fn the_zendesk_recipe_keeps_files_and_private_comments() {
    if !can_download() {
        return;
    }
    let mock = Mock::start(|request| match request.header("authorization") {
        "Bearer t0ken" => "A receipt".into_response(),
        _ if request.uri == "/oauth/tokens" => reply(200, &json!({"access_token": "t0ken"})),
        _ => reply(401, &json!({})),
    })
    .await;
    let other_host = Mock::start(|_| "A call".into_response()).await;
    let url = |path: &str| format!("{}/{path}", mock.url);
    let images = ["attachments/token/a/?name=a.txt", "attachments/token/b/?name=b.txt", "elsewhere"].map(url);
    let pasted = images.each_ref().map(|image| format!(r#"<img src="{image}">"#)).concat();
    let comment = |author: i64, public: Option<bool>, html: &str| json!({"author_id": author, "public": public, "html_body": html, "created_at": "2024-05-01T09:00:00.000Z"});
    let ticket = |id: u32, status: &str, comments: Value| {
        json!({"id": id, "status": status, "comments": comments, "satisfaction_rating": {"score": "bad", "comment": "Slow"},
            "url": url("api/v2/tickets/1.json"),
            "requester": {"id": 36_000_000_000_005_u64, "name": "Kim", "email": "kim@example.com"},
            "collaborator": [{"id": 6, "name": "Lee", "role": "end-user"}], "custom_fields": [{"id": 9, "value": "x"}]})
    };
    let mut comments = json!([
        comment(36_000_000_000_005, Some(true), "Hi"),
        comment(6, Some(true), "Me too"),
        comment(1, Some(false), "Note"),
        comment(1, None, "Unmarked"),
        comment(-1, Some(true), "Merged"),
        comment(1, Some(true), "Reply"),
        comment(6, Some(true), &pasted),
    ]);
    comments[6]["attachments"] = json!([{"file_name": "a.txt", "content_url": images[0]}]);
    comments[5]["id"] = json!(5);
    comments[5]["data"] =
        json!({"recording_url": format!("{}/call", other_host.url), "transcription_text": "Hi"});
    let too_large = json!([{"error": "MaximumCommentsSizeExceeded"}]);
    let all =
        [ticket(1, "solved", comments.clone()), ticket(2, "open", comments), ticket(3, "closed", too_large)];
    let node = start("").await;
    let shell = admin_shell(&node)
        .env("ZENDESK_URL", &mock.url)
        .env("ZENDESK_CLIENT", "c")
        .env("ZENDESK_SECRET", "s");
    write(&shell, "tickets.json", &all.map(|it| it.to_string()).join("\n"));
    let texts = [
        "the conversation 2 is skipped: its status is open",
        "Files: 3 added",
        "the archive lacks them: 1",
        "Not mapped: transcripts of calls: 1",
    ];
    let [chat, _, large] = run_recipe(&shell, "zendesk.jq", &texts).await.try_into().unwrap();
    assert_eq!(mock.requests("/attachments").len(), 2);
    assert_eq!(other_host.requests("/")[0].header("authorization"), "");
    let expected = [
        "customer: Hi",
        "customer: Me too",
        "agent internal: Note",
        "agent internal: Unmarked",
        "system: Merged",
        "agent: Reply",
    ];
    assert_eq!(messages(&chat)[..6], expected);
    assert_eq!(json!([chat["rating"], chat["data"]]), json!([1, {"field_9": "x", "rating_comment": "Slow"}]));
    assert_eq!(large, json!({"id": 3, "error": "MaximumCommentsSizeExceeded"}));
}

#[tokio::test]
async fn the_guide_to_moving_in_can_be_followed_and_undone() {
    let node = start("").await;
    let shell = admin_shell(&node);
    write(&shell, "team.csv", "name,nick,queues\nmoved,Moved,support\n");
    write(&shell, "responses.csv", "name,text\nmoved,Hello\n");
    write(&shell, "contacts.csv", "name,email\nKim,kim@example.com\n");
    fs::create_dir(shell.folder().join("help")).unwrap();
    write(&shell, "help/moved.md", "# Returns\n\nSend it back.\n");
    write(&shell, "first.md", "# Hours\n\nWe open at nine.\n");
    shell.run("holdfast knowledge import first.md").await;
    shell.run_document(GUIDE, &[]).await;
    let ways_back = GUIDE.lines().filter_map(|line| line.strip_prefix("**Way back:** `")?.split('`').next());
    let lists = ["holdfast export", "holdfast responses show"];
    let ways_back: Vec<_> = ways_back.collect();
    assert_eq!(ways_back.len(), lists.len());
    for (undo, list) in ways_back.into_iter().zip(lists) {
        shell.run(&format!("[[ $({list}) == *moved* ]]; {undo}; {list} > now; ! grep moved now")).await;
    }
    let restore = admin(&node, "POST", "/v1/knowledge/restore").header("If-Match", "*");
    assert_eq!(
        restore.json(&json!({"version": 1})).send().await.ok_json()["changes"][0]["change"],
        "removed"
    );
}
