//! `holdfast records convert chats`, followed by the import.

use std::fs;
use std::process::Stdio;

use holdfast_api::auth::token::Claim;
use holdfast_base::types::{PartyId, Time};
use holdfast_import_export::chats::session_id;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::{admin, expect_hits, expect_records, expect_totals, get, post};
use crate::admin::support::start;
use crate::api::outbound::{Mock, SECRET, reply};
use crate::bad::expiry::signer;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center, holdfast};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

/// 2020-09-13.
const START_SECS: u64 = 1_600_000_000;
const YEAR_SECS: u64 = 365 * 86_400;

/// Converts the lines into `archive`, and returns the exit code and the output.
async fn convert(node: &Node, lines: &[Value]) -> (Option<i32>, String) {
    let text: Vec<_> = lines.iter().map(Value::to_string).collect();
    fs::write(node.scratch_dir().join("chats.jsonl"), text.join("\n")).expect("written");
    fs::write(node.scratch_dir().join("agents.csv"), "id,name\n1,ben\n").expect("written");
    let command = "records convert chats chats.jsonl --source old --service support --out archive \
                   --agents agents.csv --files .";
    let output = node.run_cli(&command.split(' ').collect::<Vec<_>>()).await;
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

async fn import(node: &Node, code: i32, texts: &[&str]) -> String {
    expect_records(node, &node.scratch_dir().join("archive"), "import", code, texts).await
}

/// A ticket that its customer reopens every year. Each reply is followed by a minute of work.
fn reopened_ticket(years: u64) -> Value {
    let exchange = |at: u64| {
        let agent = |seconds, internal, text| json!({"at": at + seconds, "from": "agent", "author": {"id": 1}, "internal": internal, "text": text});
        let html = "<p>My kettle leaks. Card: <b>4111</b>&nbsp;1111 1111 1111</p>";
        [
            json!({"at": at, "from": "customer", "html": html}),
            agent(30, false, "Sorry"),
            agent(90, true, "canary"),
        ]
    };
    let messages: Vec<_> = (0..=years).flat_map(|year| exchange(START_SECS + year * YEAR_SECS)).collect();
    let customer = json!({"name": "Kim", "email": "kim@example.com"});
    json!({"id": 7, "customer": customer, "subject": "canary", "rating": 1, "messages": messages})
}

fn unanswered_ticket(id: u32) -> Value {
    let customer = json!({"email": format!("c{id}@example.com")});
    json!({"id": id, "customer": customer, "messages": [{"at": START_SECS, "from": "customer", "text": "Anyone?"}]})
}

#[tokio::test]
async fn a_returning_customers_history_is_on_the_desk_and_nothing_waits_or_is_sent() {
    let mock = Mock::start(|_| reply(200, &json!({}))).await;
    let events = r#"["created", "message", "closed", "stopped"]"#;
    let node = start(&format!(
        "[webhook.crm]\nurl = \"{}/crm\"\nsecret = \"{SECRET}\"\naudience = \"staff\"\nevents = {events}\n",
        mock.url
    ))
    .await;
    let (code, output) = convert(&node, &[reopened_ticket(0), json!({"id": 9}), unanswered_ticket(8)]).await;
    assert!(code == Some(1) && output.contains("chats.jsonl, line 2: missing field `messages`"), "{output}");
    assert!(output.contains("2 converted, 1 failed") && output.contains("neither masked nor"), "{output}");
    import(&node, 0, &["2 added"]).await;
    expect_hits(&node, "kettle&from=2020-01-01", 1).await;
    for list in ["follow-ups", "inbox?view=waiting", "inbox?view=open", "inbox?view=unattended"] {
        assert_eq!(get(&node, &format!("/v1/{list}")).await["entries"], json!([]), "{list}");
    }
    assert_eq!(get(&node, "/v1/statistics/backlog").await["total"]["waiting"], 0);

    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let body = json!({"service": "support", "nick": "Kim", "contact": {"email": "kim@example.com"}});
    let returning = Customer::create_with(&node, &body).await;
    ann.accept(&mut desk, &returning.session).await;
    let contact = get(&node, "/v1/contacts?email=kim@example.com").await["contacts"][0]["contact_id"].clone();
    let old = session_id("old", "7", 1).to_string();
    let through = format!("?through={}", returning.session);
    let history = format!("/v1/contacts/{}/history{through}", contact.as_str().unwrap());
    until("the history", || async {
        ann.request("GET", &history).send().await.text.contains(&old).then_some(())
    })
    .await;
    let transcript = ann.request("GET", &format!("/v1/records/{old}/transcript{through}")).send().await.text;
    assert!(transcript.contains("My kettle leaks") && transcript.contains(r#""note""#), "{transcript}");
    assert!(transcript.contains("****") && !transcript.contains("1111 1111 1111"), "{transcript}");

    let calls = until("a webhook call", || async { Some(mock.requests("/")).filter(|all| !all.is_empty()) });
    assert!(calls.await.iter().all(|call| call.json().to_string().contains(&returning.session)));
}

#[tokio::test]
async fn no_customer_route_returns_an_imported_note() {
    let mut node = start("").await;
    convert(&node, &[reopened_ticket(0)]).await;
    import(&node, 0, &["1 added"]).await;
    // Nothing issues such a token, so this is the most that a customer could ever read.
    node.stop().await;
    let session = session_id("old", "7", 1);
    let token =
        signer(&node).await.sign(&Claim::Customer { session, party: PartyId(1) }, Time(4_000_000_000_000));
    node.start_and_wait().await;
    let customer = Customer::existing(&node, &session.to_string(), 1, &token);
    for path in ["", "/events", "/transcript", "/transcript?format=xml"] {
        let response = customer.request("GET", path).send().await;
        assert!(response.status == 200 && !response.text.contains("canary"), "{path}: {}", response.text);
        assert!(path.is_empty() || response.text.contains("Sorry"), "{path}: {}", response.text);
    }
}

#[tokio::test]
async fn a_later_run_adds_only_new_parts_and_restores_nothing_that_was_erased() {
    let node = start("").await;
    convert(&node, &[reopened_ticket(1), unanswered_ticket(8)]).await;
    import(&node, 0, &["Conversations: 3 added\n"]).await;
    import(&node, 0, &["Conversations: 3 unchanged\n"]).await;
    let erasure =
        json!({"session": session_id("old", "8", 1).to_string(), "reference": "case", "confirmed_count": 1});
    let id = post(&node, "/v1/admin/erasures", erasure).await["id"].clone();
    let path = format!("/v1/admin/erasures/{}", id.as_str().unwrap());
    until("the erasure", || async { (get(&node, &path).await["status"] == "complete").then_some(()) }).await;

    convert(&node, &[reopened_ticket(3), unanswered_ticket(8)]).await;
    import(&node, 0, &["2 added, 2 unchanged, 1 skipped as erased"]).await;
    let thread = get(&node, &format!("/v1/threads/{}", session_id("old", "7", 3))).await;
    let listed: Vec<_> =
        thread["records"].as_array().unwrap().iter().map(|it| it["session"].clone()).collect();
    assert_eq!(listed, [1, 2, 3, 4].map(|part| json!(session_id("old", "7", part).to_string())));
    let report = "/v1/statistics?from=2020-09-01&to=2021-09-01&metrics=handled,aht,survey_answers";
    expect_totals(&node, report, &json!({"handled": 1, "aht": 60_000.0, "survey_answers": 1})).await;

    let mut changed = reopened_ticket(3);
    changed["messages"][1]["text"] = json!("Edited");
    convert(&node, &[changed]).await;
    import(&node, 1, &["3 unchanged, 1 in conflict", r#"("7" in the source)"#, "give it a new id"]).await;
}

#[tokio::test]
async fn progress_is_shown_and_an_interrupted_import_continues_without_duplicates() {
    let mut node = start("").await;
    let lines: Vec<_> = (0..1_000).map(unanswered_ticket).collect();
    let (_, output) = convert(&node, &lines).await;
    assert!(output.contains("Progress: ") && output.contains(" conversations read"), "{output}");
    expect_records(&node, &node.scratch_dir().join("archive"), "import --dry-run", 0, &["/1000 entries"])
        .await;

    convert(&node, &lines[..300]).await;
    let mut command = holdfast();
    command.args(["records", "import", "archive"]).current_dir(node.scratch_dir()).stdout(Stdio::null());
    let mut importer =
        command.env("HOLDFAST_OPS_URL", node.ops_url()).env("HOLDFAST_KEY", API_KEY).spawn().unwrap();
    until("the import", || async {
        let page = get(&node, "/v1/records?from=2020-09-13&to=2020-09-14&limit=1").await;
        page["records"].get(0).map(drop)
    })
    .await;
    importer.kill().unwrap();
    node.kill();
    importer.wait().unwrap();
    node.start_and_wait().await;

    import(&node, 0, &["The import is complete"]).await;
    let report = "/v1/statistics?from=2020-09-13&to=2020-09-14&metrics=started";
    expect_totals(&node, report, &json!({"started": 300})).await;
    expect_hits(&node, "anyone&from=2020-01-01", 300).await;
}

#[tokio::test]
async fn standard_input_is_read_and_without_a_valid_line_no_archive_is_written() {
    let desk = Shell::new();
    let convert = "holdfast records convert chats - --source old --service support --out archive";
    for line in ["[]", r#"{"id": 1, "skip": "it is open"}"#] {
        desk.run(&format!("{convert} <<< '{line}' || code=$?; [[ $code == 1 && ! -e archive ]]")).await;
    }
    desk.run(&format!("{convert} <<< '{}'; [[ -s archive/manifest.json ]]", unanswered_ticket(1))).await;
    desk.run("holdfast records convert schema | grep json-schema.org").await;
}

#[tokio::test]
async fn a_file_past_its_retention_period_is_counted() {
    let center = center().replace("[service.support]\n", "[service.support]\nfiles.keep = \"30d\"\n");
    let node = NodePlan::new().center(&center).start().await;
    fs::write(node.scratch_dir().join("a.txt"), "A receipt").unwrap();
    let mut chat = unanswered_ticket(1);
    chat["messages"][0]["files"] = json!([{"name": "a.txt", "path": "a.txt"}]);
    convert(&node, &[chat]).await;
    for command in ["import --dry-run", "import"] {
        expect_records(&node, &node.scratch_dir().join("archive"), command, 0, &["past `files.keep`: 1"])
            .await;
    }
}

#[tokio::test]
async fn converted_files_are_subject_to_the_file_rules_and_the_scanner() {
    let clamd = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let plan = NodePlan::new().env("HOLDFAST_FILES__SCANNER", &clamd.local_addr().unwrap().to_string());
    let center = center().replace("[service.support]\n", "[service.support]\nfiles.largest = \"1MiB\"\n");
    let test = async {
        let node = plan.center(&center).start().await;
        let large = vec![b'a'; 3 << 20];
        let contents: [&[u8]; 4] = [b"A receipt", b"A virus", b"MZ\x90\0\x03\0\0\0", &large];
        let mut chat = unanswered_ticket(1);
        for (number, content) in contents.iter().enumerate() {
            fs::write(node.scratch_dir().join(number.to_string()), content).unwrap();
        }
        let file =
            |number| json!({"name": "a.txt", "mime": "image/png", "bytes": 1, "path": format!("{number}")});
        chat["messages"][0]["files"] = (0..5).map(file).collect();
        let (code, output) = convert(&node, &[chat]).await;
        assert!(code == Some(0) && output.contains("copied: 4") && output.contains("deleted: 1"), "{output}");
        let warnings = [
            "Files: 2 to add",
            r#"("1" in the source): the file "a.txt" in "#,
            "would be rejected: this file type is not allowed",
            "would be rejected: a file must be at most 1048576 bytes",
            "appear as deleted, because the archive lacks them: 1",
        ];
        expect_records(&node, &node.scratch_dir().join("archive"), "import --dry-run", 1, &warnings).await;
        import(&node, 1, &["Files: 1 added", "Problems: 3", "virus", "415 Unsupported", "413 Payload"]).await;

        let link =
            |seq| admin(&node, "GET", &format!("/v1/sessions/{}/files/{seq}", session_id("old", "1", 1)));
        let clean = link(4).send().await.ok_json();
        let content = http_request("GET", &format!("{}{}", node.staff_url(), clean["url"].as_str().unwrap()))
            .send()
            .await;
        assert_eq!((&clean["mime"], content.text.as_str()), (&json!("text/plain"), "A receipt"));
        for seq in 5..=7 {
            assert_eq!(link(seq).send().await.error_code(), "file_gone");
        }
    };
    tokio::select! {
        () = test => {}
        () = crate::files::scanning::mock_clamd(clamd, |file| String::from_utf8_lossy(file).contains("virus")) => panic!("the scanner stopped"),
    }
}
