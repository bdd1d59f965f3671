//! What is internal stays internal, through the API and the command.

use super::*;
use crate::admin::support::account_toml;
use crate::reports::support::column;
use crate::support::Agent;

#[tokio::test]
async fn a_bot_account_gets_only_public_articles() {
    let node = start(&(account_toml("robot", "bot", "demo") + "queues = ['support']")).await;
    let robot = Agent::sign_in(&node, "robot").await;
    let mut socket = robot.go_ready().await;
    let customer = chat(&node, "A human please").await;
    robot.accept(&mut socket, &customer.session).await;
    let request = robot.request("POST", &format!("/v1/sessions/{}/assist/articles", customer.session));
    let found = request.json(&json!({"query": QUESTION})).send().await;
    assert!(found.text.contains(RETURNS) && !found.text.contains("SECRET"), "{}", found.text);
}

#[tokio::test]
async fn the_api_and_the_command_keep_doubtful_articles_internal_and_warn() {
    let node = start("").await;
    let rows = "title,text,type,internal\nA (internal),T\nB,T,Internal\nC,T,,perhaps\nErreur interne,T,,no";
    let intercom = r#"{"data": [{"type": "internal_article", "id": "1", "title": "D", "body": "<p>T</p>"}]}"#;
    let result = import(&node, &import_body(&[("a.csv", rows), ("b.json", intercom)], false)).await.ok_json();
    assert_eq!(column(&result["changes"], "/internal"), json!([true, true, true, true, false]));
    assert_eq!(
        column(&result["warnings"], "/source"),
        json!(["a.csv, row 2", "a.csv, row 3", "a.csv, row 4"])
    );

    let file = node.scratch_dir().join("a.csv");
    std::fs::write(&file, rows).unwrap();
    let output = node.run_cli(&["knowledge", "import", file.to_str().unwrap(), "--overwrite"]).await;
    assert!(String::from_utf8_lossy(&output.stdout).contains("no differences"), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("warning: a.csv, row 3: it is internal"));

    put(&node, "typed", json!({"title": "A", "text": "B {/* SECRET */}"})).await;
    assert_eq!(admin(&node, "GET", "/v1/knowledge/articles/typed").send().await.ok_json()["text"], "B");
}

#[tokio::test]
async fn the_first_page_of_an_export_removes_nothing() {
    let page = r#"{"articles": [{"title": "A", "text": "B"}], "meta": {"has_more": true}}"#;
    let rejected = import(&start("").await, &import_body(&[("a.json", page)], true)).await;
    assert!(rejected.status == 422 && rejected.text.contains("save its other pages"), "{}", rejected.text);
}

#[tokio::test]
async fn a_gap_between_cursor_pages_removes_nothing() {
    let node = start("").await;
    let [first, middle, last] = [0, 20, 40].map(|from| {
        let articles: Vec<_> =
            (from..from + 20).map(|id| json!({"id": id, "title": "A", "text": "B"})).collect();
        json!({"articles": articles, "meta": {"has_more": from < 40}}).to_string()
    });
    let pages = [("a.json", first.as_str()), ("c.json", last.as_str()), ("b.json", middle.as_str())];
    import(&node, &import_body(&pages, true)).await.ok_json();
    let rejected = import(&node, &import_body(&pages[..2], true)).await;
    assert!(rejected.status == 422 && rejected.text.contains("seems to be missing"), "{}", rejected.text);

    let folder = node.scratch_dir().join("export");
    std::fs::create_dir(&folder).unwrap();
    for (name, page) in &pages[..2] {
        std::fs::write(folder.join(name), page).unwrap();
    }
    let output = node.run_cli(&["knowledge", "import", folder.to_str().unwrap(), "--prune"]).await;
    assert!(String::from_utf8_lossy(&output.stderr).contains("seems to be missing"), "{output:?}");
    assert_eq!(import(&node, &import_body(&pages, true)).await.ok_json()["changes"], json!([]));
}

#[tokio::test]
async fn imported_html_leaves_only_its_visible_text() {
    let node = start("").await;
    let markdown = "# A\n<div align=\"center\">\n<p>Free <b>returns</b><img alt=\"SECRET\">\n</div>";
    let page = "<h1>B</h1><p>Free <b>returns</b><p style='display: none'>SECRET";
    import(&node, &import_body(&[("a.md", markdown), ("b.html", page)], false)).await.ok_json();
    for id in ["a", "b"] {
        let article = admin(&node, "GET", &format!("/v1/knowledge/articles/{id}")).send().await.ok_json();
        assert_eq!(article["text"], "Free **returns**", "{id}");
    }
}

#[tokio::test]
async fn a_brand_never_offers_the_articles_of_another() {
    let node = start("[service.lumo]\nunit = 'demo'\nqueue = 'support'\nanswer_bot = true").await;
    let lamp = "Exchange lamps";
    let article = json!({"title": "Lumo lamps", "text": "Lumo exchanges lamps.", "questions": [lamp]});
    let for_service = |name: &str| {
        let mut article = article.clone();
        article["services"] = json!([name]);
        article
    };
    let unknown = admin(&node, "PUT", "/v1/knowledge/articles/lamps").header("if-match", "*");
    assert_eq!(unknown.json(&for_service("lumos")).send().await.json()["field"], "services");
    put(&node, "lamps", for_service("lumo")).await;
    // A file without `services` does not widen the audience.
    let file = json!([{"id": "lamps", "title": "Lumo lamps", "text": "Lumo exchanges all lamps."}]);
    import(&node, &import_body(&[("lamps.json", &file.to_string())], false)).await.ok_json();

    let own = Customer::create_with(&node, &json!({"service": "lumo", "text": lamp})).await;
    await_text(&own, "1. Lumo lamps").await;
    let other = chat(&node, lamp).await;
    await_text(&other, "more detail").await;
    let found = post(&node, &other, "assist/articles", json!({"query": lamp})).await.ok_json();
    assert!(!format!("{found}{}", everything_seen(&other).await).contains("Lumo"));
}
