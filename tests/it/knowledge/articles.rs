//! Imports, versions and permissions.

use super::*;
use crate::admin::support::{account_toml, audit_entries};
use crate::reports::support::column;
use crate::support::node::API_KEY;
use crate::support::{Agent, Shell};

async fn ids(node: &Node) -> Value {
    column(&list(node).await["articles"], "/id")
}

#[tokio::test]
async fn a_bad_import_names_its_cause_and_deletes_nothing() {
    let node = start("").await;
    let large = "word ".repeat(14_000);
    let good = ("good.md", "# Good\nText");
    for (given, cause) in [
        (vec![], "no articles were found"),
        (vec![("empty.csv", "title,text\n")], "empty.csv: the file has no entries"),
        (vec![good, ("large.md", large.as_str())], "large.md: `text` is larger than 64 KiB"),
        (vec![good, ("cut.json", "[{\"title\":")], "cut.json: invalid JSON"),
        (vec![("a.csv", "title,text,units\nA,B,nowhere")], "`nowhere`, which does not exist"),
    ] {
        let rejected = import(&node, &import_body(&given, true)).await;
        assert!(rejected.status == 422 && rejected.text.contains(cause), "{}", rejected.text);
    }
    assert_eq!(list(&node).await["version"], 1);
    let partial = import(&node, &import_body(&[good, ("large.md", large.as_str())], false)).await.ok_json();
    assert_eq!(column(&partial["skipped"], "/source"), json!(["large.md"]));
    assert_eq!(ids(&node).await, json!(["foreign", "good", "internal", "returns", "shipping"]));
}

#[tokio::test]
async fn the_command_imports_a_folder_once_and_a_version_can_be_restored() {
    let node = start("").await;
    let folder = node.scratch_dir().join("help");
    let before = node.run_cli(&["knowledge", "export"]).await.stdout;
    std::fs::create_dir_all(folder.join("orders")).unwrap();
    std::fs::write(folder.join("orders/Track it.html"), "<main><h1>Tracking</h1><p>Use the link.</main>")
        .unwrap();
    let command = ["knowledge", "import", folder.to_str().unwrap(), "--prune", "--dry-run"];
    for (length, expected) in
        [(5, "removed returns"), (4, "version 2 of"), (4, "no differences to version 2")]
    {
        let output = node.run_cli(&command[..length]).await;
        assert!(String::from_utf8_lossy(&output.stdout).contains(expected), "{output:?}");
    }
    assert_eq!(ids(&node).await, json!(["orders-track-it"]));
    for (base, status) in [("1", 412), ("2", 200)] {
        let restore = admin(&node, "POST", "/v1/knowledge/restore").header("if-match", base);
        assert_eq!(restore.json(&json!({"version": 1})).send().await.status, status);
    }
    assert!(!before.is_empty() && node.run_cli(&["knowledge", "export"]).await.stdout == before);
}

#[tokio::test]
async fn a_supervisor_changes_only_the_articles_of_their_units() {
    let node = start(&account_toml("sam", "supervisor", "demo")).await;
    let sam = Agent::sign_in(&node, "sam").await;
    for (id, unit, status) in
        [("own", "demo", 200), ("own", "other", 403), ("returns", "demo", 403), ("foreign", "demo", 403)]
    {
        let request = sam.request("PUT", &format!("/v1/knowledge/articles/{id}")).header("if-match", "*");
        assert_eq!(
            request.json(&json!({"title": "A", "text": "B", "units": [unit]})).send().await.status,
            status
        );
    }
    let body = import_body(&[("a.csv", "title,text,units\nNew,Text,demo")], true);
    sam.request("POST", "/v1/knowledge/import").header("if-match", "2").json(&body).send().await.ok_json();
    assert_eq!(ids(&node).await, json!(["foreign", "internal", "new", "returns", "shipping"]));
    for path in ["articles", "articles/foreign", "export", "export?version=1"] {
        assert!(
            !sam.request("GET", &format!("/v1/knowledge/{path}")).send().await.text.contains("SECRET unit")
        );
    }
}

#[tokio::test]
async fn a_killed_node_keeps_a_whole_import_or_none() {
    let mut node = start("").await;
    let rows: String = (0..1_000).map(|number| format!("Title {number},Text\n")).collect();
    let body = import_body(&[("many.csv", &format!("title,text\n{rows}"))], true);
    let is_writing = until("the import to begin", || async {
        let entries = Value::from(audit_entries(&node, "action=articles_change").await);
        entries.to_string().contains("on version 1").then_some(())
    });
    tokio::select! {
        _ = import(&node, &body) => {}
        () = is_writing => {}
    }
    node.kill();
    node.start_and_wait().await;
    assert!([4, 1_000].contains(&ids(&node).await.as_array().unwrap().len()));
    assert_eq!(import(&node, &body).await.ok_json()["version"], 2);
}

#[tokio::test]
async fn an_import_keeps_restrictions_example_questions_and_other_units() {
    let node = start("").await;
    let read = |id: &str| admin(&node, "GET", &format!("/v1/knowledge/articles/{id}"));
    let mut body = import_body(
        &[("a.csv", "id,title,text\ninternal,A,New\nforeign,B,DE89 3704 0044 0532 0130 00")],
        false,
    );
    let result = import(&node, &body).await.ok_json();
    assert_eq!(result["kept_internal"], json!(["A"]));
    assert_eq!(column(&result["changes"], "/fields"), json!([["title", "text"], ["title", "text"]]));
    body["units"] = json!(["demo"]);
    assert!(import(&node, &body).await.text.contains("another unit has an article `foreign`"));
    body["overwrite"] = json!(true);
    assert_eq!(column(&import(&node, &body).await.ok_json()["changes"], "/masked"), json!([true, false]));
    assert_eq!(read("internal").send().await.ok_json()["internal"], false);

    put(&node, "old", json!({"title": "A", "text": "B", "units": ["other"]})).await;
    let folder = node.scratch_dir().join("Internal");
    std::fs::create_dir(&folder).unwrap();
    std::fs::write(folder.join("new.md"), "Text").unwrap();
    node.run_cli(&["knowledge", "import", folder.to_str().unwrap(), "--unit", "other", "--prune"]).await;
    assert_eq!(ids(&node).await, json!(["foreign", "internal", "new", "returns", "shipping"]));
    assert_eq!(read("new").send().await.ok_json()["internal"], true);
}

#[tokio::test]
async fn the_commands_of_the_guide_work() {
    let node = start("").await;
    let guide = include_str!("../../../docs/administration/knowledge.md");
    let desk = Shell::new().env("HOLDFAST_OPS_URL", &node.ops_url()).env("HOLDFAST_KEY", API_KEY);
    let questions = guide.split("```").find_map(|block| block.strip_prefix("csv\n")).unwrap();
    std::fs::write(desk.folder().join("questions.csv"), questions).unwrap();
    std::fs::create_dir(desk.folder().join("help")).unwrap();
    std::fs::write(desk.folder().join("help/returns.md"), "Send it back within 30 days.").unwrap();
    desk.run_document(guide, &[]).await;
    assert_eq!(ids(&node).await, json!(["returns"]));
}

/// Masking these texts for each service would take far longer than the client waits.
#[tokio::test]
async fn too_many_passages_are_rejected_before_masking() {
    let service = |n| {
        format!(
            "[service.s{n}]\nunit = 'demo'\nqueue = 'support'\nmasks = ['card', 'iban', 'm{n}']\n[mask.m{n}]\npattern = 'K{n}'\n"
        )
    };
    let node = start(&(0..40).map(service).collect::<String>()).await;
    let article = |id| json!({"title": id, "text": "1234 ".repeat(3_000), "questions": vec!["?"; 200]});
    let articles = Value::from_iter((0..100).map(article)).to_string();
    let rejected = import(&node, &import_body(&[("a.json", &articles)], false)).await;
    assert!(rejected.status == 413 && rejected.text.contains("passages"), "{}", rejected.text);
}
