//! A flow's text in and out, and its graph.

use holdfast_config_editor::BranchKind::{Below, Closed, Next, Result, Skipped};
use serde_json::{Value, json};

use crate::{accepted, added_text, edit, proposal, review, snapshot_with};

const FLOW: &str = r#"# Asks first.
[[flow.main]]
step = "topic"
ask = "What is it about?"
choices = ["Order", "Nothing"]
on = { Nothing = "bye" } # leaves

[[flow.main]]
step = "wait"
queue = "q"
next = "closed"

[[flow.main]]
step = "bye"
close = "Bye"

[[flow.main]]
step = "closed"
if = "last_agent"
say = "Thanks"
"#;

fn replace(toml: &str) -> Value {
    json!([{ "section": "flow", "name": "main", "toml": toml }])
}

#[test]
fn the_text_of_a_flow_goes_out_and_comes_back() {
    let base = snapshot_with(&format!("{FLOW}\n[tag.vip]\n"));
    assert_eq!(base.entry("flow", "main").expect("a flow").toml, FLOW);
    assert_eq!(edit(&base, replace(FLOW)).text(), base.text());

    let changed = format!("# New.\n\n{}\n# End.", FLOW.replace("Bye", "Goodbye"));
    let outcome = review(&base, &proposal(replace(&changed)));
    assert_eq!(outcome.report.changes.changes[0].text, "Change step bye of flow main");
    let edited = accepted(outcome);
    let stored = format!("# New.\n#\n{}#\n# End.\n", FLOW.replace("Bye", "Goodbye"));
    assert_eq!(added_text(&edited), format!("{stored}\n[tag.vip]\n"));
    assert_eq!(edited.entry("flow", "main").expect("a flow").toml, stored);
}

#[test]
fn an_inline_flow_is_shown_and_edited_as_tables() {
    let steps = "[{ step = \"bye\", close = \"Bye\" }]";
    for written in [
        format!("[flow]\nmain = {steps}\n"),
        format!("flow.main = {steps}\n"),
        format!("flow = {{ main = {steps} }}\n"),
    ] {
        let base = crate::parse(&format!("{written}{}", snapshot_with("").text()));
        assert_eq!(
            base.entry("flow", "main").expect("a flow").toml,
            "[[flow.main]]\nstep = \"bye\"\nclose = \"Bye\"\n"
        );
        assert_eq!(edit(&base, replace(FLOW)).center().flows, snapshot_with(FLOW).center().flows);
    }
}

#[test]
fn a_changed_comment_conflicts_with_another_edit_of_the_flow() {
    let base = snapshot_with(FLOW);
    let commented = edit(&base, replace(&FLOW.replace("Asks first", "Asks once")));
    let mine = proposal(replace(&FLOW.replace("Bye", "Goodbye")));
    assert_eq!(mine.conflicts(&base, &commented)[0].text, "Change flow main");
    assert_eq!(mine.conflicts(&base, &edit(&base, json!([{ "section": "privacy" }]))), []);
}

#[test]
fn the_graph_has_every_branch() {
    let create = json!([{ "section": "flow", "name": "main", "create": true, "toml": FLOW }]);
    let graph = &review(&snapshot_with(""), &proposal(create)).report.graphs["main"];
    let steps: Vec<_> = graph.steps.iter().map(|step| (step.action, step.after_chat)).collect();
    assert_eq!(steps, [("ask", false), ("queue", false), ("close", false), ("say", true)]);
    let branches: Vec<_> = graph
        .branches
        .iter()
        .map(|branch| (branch.from.as_str(), branch.kind, branch.to.as_deref()))
        .collect();
    let expected = [
        ("topic", Result, Some("bye")),
        ("topic", Below, Some("wait")),
        ("wait", Next, Some("closed")),
        ("bye", Closed, Some("closed")),
        ("closed", Below, None),
        ("closed", Skipped, None),
    ];
    assert_eq!(branches, expected);
}

#[test]
fn an_error_has_its_line_in_the_flow() {
    let base = snapshot_with(FLOW);
    for (text, line, message) in [
        (format!("\n\n{}", FLOW.replace("queue = \"q\"", "queue = \"x\"")), Some(12), "no queue `x`"),
        (FLOW.replace("Nothing = \"bye\"", "Nothing = \"nope\""), Some(6), "no step `nope`"),
        (FLOW.replace("next = \"closed\"", "next = 'nope'"), Some(11), "no step `nope`"),
        (FLOW.replace("\"Bye\"", "Bye"), Some(15), "invalid TOML"),
        (FLOW.replace("flow.main", "flow.other"), None, "[[flow.main]]"),
        (format!("{FLOW}[key.mine]\n"), None, "[[flow.main]]"),
        (String::new(), None, "[[flow.main]]"),
    ] {
        let errors = review(&base, &proposal(replace(&text))).report.errors;
        assert!(errors[0].line == line && errors[0].message.contains(message), "{errors:?}");
    }
}

#[test]
fn hidden_credentials_of_a_flow_are_kept() {
    let webhook =
        format!("[webhook.w]\nurl = \"https://example.com\"\nsecret = \"whsec_{}\"\n\n", "a".repeat(32));
    let step = |name: &str| {
        format!(
            "[[flow.main]]\nstep = \"{name}\"\ncall = \"w\"\n# token = \"{name}-old-1\"\nsend = {{ Authorization = \"{name}-key-2\" }}\n"
        )
    };
    let base = snapshot_with(&format!("{webhook}{}\n{}", step("first"), step("second")));
    let shown = base.entry("flow", "main").expect("a flow").toml;
    assert!(!shown.contains("-old-1") && !shown.contains("-key-2"), "{shown}");
    let edited = edit(&base, replace(&shown.replace(" }", ", id = \"1\" }")));
    assert_eq!(edited.text(), base.text().replace(" }", ", id = \"1\" }"));
}
