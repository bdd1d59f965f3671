//! `holdfast records convert ucs`, followed by the import.

use std::fs;

use holdfast_import_export::ucs::session_id;
use serde_json::{Value, json};

use super::{admin, start};
use crate::support::wait::until;
use crate::support::{Node, Shell};

pub(super) const COMPACT_XML: &str =
    include_str!("../../../../crates/import-export/tests/records/ucs/compact.xml");
const MODERN_XML: &str = include_str!("../../../../crates/import-export/tests/records/ucs/modern.xml");

/// The exit code, and the output with the errors.
async fn run_records(node: &Node, arguments: &str) -> (Option<i32>, String) {
    let output = node.run_cli(&format!("records {arguments}").split(' ').collect::<Vec<_>>()).await;
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

async fn get(node: &Node, path: &str) -> Value {
    admin(node, "GET", path).send().await.ok_json()
}

async fn listed_sessions(node: &Node, query: &str) -> Vec<Value> {
    let page = get(node, &format!("/v1/records?{query}")).await;
    page["records"].as_array().expect("records").iter().map(|record| record["session"].clone()).collect()
}

/// The checksums cover every line. They are those that release 0.5.0 writes.
#[tokio::test]
async fn the_converted_archive_stays_the_same_byte_for_byte() {
    let desk = Shell::new();
    for (name, text) in
        [("a.xml", COMPACT_XML), ("b.xml", MODERN_XML), ("agents.csv", "personId,name\n2001,tom\n2002,ida\n")]
    {
        fs::write(desk.folder().join(name), text).unwrap();
    }
    desk.run("mkdir ucs; mv ?.xml ucs").await;
    desk.run("holdfast records convert ucs ucs --out archive --service support --agents agents.csv").await;
    let manifest = fs::read_to_string(desk.folder().join("archive/manifest.json")).unwrap();
    for checksum in [
        "46dbb6998db7cded61bef699023b5bc74a8d86f701038d8847ed6bab639f8759",
        "357a669e8d55f61ffb2e725c54aeb45e3fdaea96d10b4fa65a57574dcb665339",
    ] {
        assert!(manifest.contains(checksum), "{manifest}");
    }
}

#[tokio::test]
async fn converted_transcripts_appear_in_history_search_contacts_and_reports() {
    let node = start("").await;
    let write = |name: &str, text: &str| fs::write(node.scratch_dir().join(name), text).unwrap();
    fs::create_dir(node.scratch_dir().join("ucs")).unwrap();
    write("ucs/a.xml", COMPACT_XML);
    write("ucs/b.xml", &MODERN_XML[..500]);
    write("agents.csv", "personId;name\n2001;ann\n");
    let convert = "convert ucs ucs --out archive --service support --agents agents.csv";
    let (code, output) = run_records(&node, convert).await;
    assert!(code == Some(1) && output.contains("ucs/b.xml: it is not well-formed XML"), "{output}");
    assert!(output.contains("1 converted, 1 failed"), "{output}");
    assert_eq!(run_records(&node, "import archive").await.0, Some(0));

    write("ucs/b.xml", MODERN_XML);
    let (code, output) = run_records(&node, convert).await;
    assert!(
        code == Some(0) && output.contains("Dropped typing notices: 1") && output.contains("2002, 9009"),
        "{output}"
    );
    let (code, output) = run_records(&node, "import archive").await;
    assert!(code == Some(0) && output.contains("1 unchanged"), "{output}");

    let [compact, modern] = ["0003BaCOMPACT001", "0007KaMODERN0001"].map(|id| session_id(id).to_string());
    let years = "from=2017-06-01&to=2022-04-01";
    assert_eq!(listed_sessions(&node, years).await, [json!(modern), json!(compact)]);
    assert_eq!(listed_sessions(&node, &format!("{years}&agent=ann")).await, [json!(compact)]);
    let transcript =
        |id: &str| admin(&node, "GET", &format!("/v1/records/{id}/transcript?format=xml")).send();
    let text = transcript(&compact).await.text;
    assert!(text.contains("Café voucher") && !text.contains("4111 1111 1111"), "it is masked: {text}");
    let text = transcript(&modern).await.text;
    assert!(
        text.contains("Offer a credit.") && text.contains("bill.pdf") && !text.contains("canary"),
        "{text}"
    );

    let contact = &get(&node, "/v1/contacts?email=mia@example.org").await["contacts"][0];
    assert_eq!(
        (&contact["names"], &contact["identifiers"][0]["verified"]),
        (&json!(["Mia Test"]), &json!(false))
    );
    let history =
        get(&node, &format!("/v1/contacts/{}/history", contact["contact_id"].as_str().unwrap())).await;
    assert!(history.to_string().contains(&compact), "{history}");

    let report =
        "/v1/statistics?from=2017-06-30&to=2017-07-01&metrics=started,closed,handled,offered,service_level";
    let totals = until("the report", || async {
        Some(get(&node, report).await["total"]["metrics"].clone()).filter(|totals| totals["closed"] == 1)
    });
    assert_eq!(
        totals.await,
        json!({ "started": 1, "closed": 1, "handled": 1, "offered": 0, "service_level": null })
    );
    let found = until("the index", || async {
        let page = admin(&node, "GET", "/v1/records?q=kettle&from=2017-06-01").send().await.json();
        page["records"][0]["session"].as_str().map(str::to_owned)
    });
    assert_eq!(found.await, compact);
}

#[tokio::test]
async fn the_converter_drops_placeholders_and_warns_of_doubtful_numbers() {
    let node = start("").await;
    let mut export = "CustomerNumber,EmailAddress,PhoneNumber,structured_text\n".to_owned();
    for (index, number) in ["n/a", "n/a", "20577", "20,577", "20577.0"].into_iter().enumerate() {
        let xml = COMPACT_XML.replace("COMPACT001", &index.to_string()).replace('"', "\"\"");
        export += &format!("\"{number}\",p{index}@example.com,+49171392003{index},\"{xml}\"\n");
    }
    fs::write(node.scratch_dir().join("export.csv"), export).unwrap();
    let (_, output) = run_records(&node, "convert ucs export.csv --out archive --service support").await;
    for expected in ["n/a or 0: 2", "thousands separators", "decimal places", "`20577` has many email"] {
        assert!(output.contains(expected), "{expected}: {output}");
    }
    assert_eq!(run_records(&node, "import archive").await.0, Some(0));
    let first = get(&node, "/v1/contacts?email=p0@example.com").await.to_string();
    assert!(first.contains("p0@") && !first.contains("p1@"), "{first}");
    let numbered = get(&node, "/v1/contacts?customer=20577").await;
    assert_eq!(numbered["contacts"].as_array().unwrap().len(), 1);
}
