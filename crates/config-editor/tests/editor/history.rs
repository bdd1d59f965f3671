//! Version rows, conflicts, rollbacks and overwritten changes.

use std::sync::Arc;

use holdfast_base::types::Time;
use holdfast_config::center::version::{Provenance, VersionRow, VersionSource, text_hash};
use holdfast_config::center::{Source, parse};
use holdfast_config_editor::{ConsoleOverwrite, Proposal};
use serde_json::{Value, json};

use crate::{HASH, accepted, agent, edit, proposal, review, snapshot_with};

#[test]
fn a_version_row_is_small_and_stops_a_release_that_reads_it_as_a_configuration() {
    let provenance = Provenance {
        author: format!("agent:{}", "a".repeat(128)),
        source: VersionSource::Rollback,
        note: "“quoted” \"note\" \\ ".repeat(18),
        request_digest: text_hash("request"),
        ..Provenance::default()
    };
    let row =
        VersionRow { level: 3, text_hash: text_hash("text"), time: Time(1_800_000_000_000), provenance };
    let stored = row.to_stored();
    assert!(stored.len() <= 1_024, "{}", stored.len());
    assert_eq!(VersionRow::from_stored(stored.as_bytes()), Some(row));
    let errors =
        parse(&[Source { name: "configuration", text: &stored }]).expect_err("it is no configuration");
    assert_eq!(errors[0].key, "needs-a-later-release-of-holdfast");
    assert_eq!(VersionRow::from_stored(b"needs-a-later-release-of-holdfast = 3\n[privacy]\n"), None);
    assert_eq!(VersionRow::from_stored(stored.replacen("= 3", "= 99", 1).as_bytes()), None);
}

#[test]
fn only_edits_of_the_same_key_conflict() {
    let base = snapshot_with(&format!(
        "{}[service.s]\nunit = \"u\"\nqueue = \"q\"\n",
        agent("ann", "\"agent\"", HASH)
    ));
    let service = |change: &str, value: Value| json!({ "section": "service", "name": "s", change: value });
    let theirs = json!([service("set", json!({ "timers.leave_after": "5m" })), { "section": "agent", "name": "ann", "delete": true }]);
    let current = edit(&base, theirs);
    for (mine, conflicts) in [
        (service("set", json!({ "title": "T", "timers.idle_alert_after": "9m" })), false),
        (service("set", json!({ "timers.leave_after": "5m" })), false),
        (service("set", json!({ "timers.leave_after": "6m" })), true),
        (service("set", json!({ "timers": { "idle_alert_after": "9m" } })), true),
        (service("unset", json!(["timers"])), true),
        (service("delete", json!(true)), true),
        (json!({ "section": "agent", "name": "ann", "set": { "nick": "A" } }), true),
    ] {
        assert_eq!(
            proposal(json!([mine])).conflicts(&base, &current).len(),
            usize::from(conflicts),
            "{mine}"
        );
    }
}

#[test]
fn a_rollback_keeps_current_secrets_and_restores_no_access() {
    let webhook = |name: &str, url: &str, letter: &str| {
        format!("[webhook.{name}]\nurl = \"https://{url}\"\nsecret = \"whsec_{}\"\n", letter.repeat(32))
    };
    let new_hash = HASH.replace("aGFzaGhhc2g", "bmV3bmV3bmV3");
    let old = [
        "# As it was.\n".to_owned(),
        agent("ann", "\"admin\"", HASH),
        agent("gone", "\"agent\"", HASH),
        webhook("moved", "right.example.com/", "a"),
        webhook("rotated", "example.com/?token=old", "a"),
    ];
    let current = [
        agent("ann", "\"agent\"", &new_hash) + "temporary_password = true\n",
        webhook("moved", "wrong.example.com/", "b"),
        webhook("rotated", "example.com/?token=new", "b"),
    ];
    let outcome = review(
        &snapshot_with(&current.concat()),
        &Proposal::Rollback(Arc::new(snapshot_with(&old.concat()))),
    );
    let paths = outcome.report.warnings.iter().map(|warning| warning.path.as_str());
    assert_eq!(
        paths.filter(|path| path.starts_with("agent")).collect::<Vec<_>>(),
        ["agent.ann.roles", "agent.gone"]
    );
    let expected =
        [old[0].clone(), current[0].clone(), webhook("moved", "right.example.com/", "b"), current[2].clone()];
    assert_eq!(accepted(outcome).text(), snapshot_with(&expected.concat()).text());
}

#[test]
fn overwritten_changes_are_found_and_reapplied() {
    let start = snapshot_with("[tag.a]\n[tag.b]\n[tag.c]\n");
    let title = |name: &str| json!({ "section": "tag", "name": name, "set": { "title": "T" } });
    let flow = json!({ "section": "flow", "name": "f", "create": true, "toml": "# Mine.\n[[flow.f]]\nstep = \"s\"\nclose = \"Bye\"" });
    let console = edit(&start, json!([title("a"), title("b"), title("c"), flow]));
    let file = Arc::new(snapshot_with("[tag.a]\n[tag.b]\ntitle = 'T'\n[tag.new]\n"));
    let overwrite = ConsoleOverwrite {
        before_console: Arc::new(start),
        last_console: Arc::new(console),
        applied_file: file.clone(),
    };
    let lost: Vec<_> = overwrite.lost_changes().changes.into_iter().map(|change| change.name).collect();
    assert_eq!(lost, ["f", "a", "c"]);

    let outcome = review(&file, &Proposal::Reapply(overwrite));
    assert_eq!(outcome.report.warnings[0].path, "tag.c.title");
    let restored = accepted(outcome);
    let changed: Vec<_> = file.changes_to(&restored).changes.into_iter().map(|change| change.text).collect();
    assert_eq!(changed, ["Add flow f", "Set title of tag a to \"T\""]);
    assert!(restored.text().contains("# Mine."));
}

#[test]
fn neither_a_rollback_nor_an_undo_restores_any_kind_of_access() {
    let provider = "[sign_in.p]\nissuer = 'https://example.com'\nclient = 'c'\n";
    let group = format!("{provider}[sign_in.p.group.g]\nunits = ['u']\nroles = ['agent']\n");
    let service = "[service.s]\nunit = 'u'\nqueue = 'q'\n";
    let channel = |secrets: &str| {
        format!(
            "{service}[channel.c]\nkind = 'open'\nservice = 's'\nurl = 'https://example.com'\nsecret = {secrets}\n"
        )
    };
    let ann = agent("ann", "'agent'", HASH);
    for (old, current) in [
        (ann.clone(), ann.clone() + "disabled = true\n"),
        (ann.clone(), ann.replace("aGFzaGhhc2g", "bmV3bmV3bmV3") + "temporary_password = true\n"),
        (ann.clone() + "email = 'old@example.com'\n", ann.clone() + "email = 'new@example.com'\n"),
        (format!("[key.k]\nkey_sha256 = '{}'\nroles = ['admin']\n", "b2".repeat(32)), String::new()),
        (group.clone(), provider.to_owned()),
        (group.clone(), String::new()),
        (group.clone(), format!("{group}{ann}disabled = true\n")),
        (String::new(), format!("{provider}passwords = 'admins'\n")),
        (format!("{provider}email_verified = 'ignored'\n"), provider.to_owned()),
        (String::new(), "[accounts]\nsecond_factor = 'all'\n".to_owned()),
        (format!("{service}identity_key = 'file:leaked'\n"), service.to_owned()),
        (channel("['file:new', 'file:leaked']"), channel("'file:new'")),
        (channel("'file:leaked'"), service.to_owned()),
    ] {
        let [old, current] = [old, current].map(|text| Arc::new(snapshot_with(&text)));
        for proposal in [Proposal::Rollback(old.clone()), Proposal::Undo([old, current.clone()])] {
            let result = accepted(review(&current, &proposal));
            assert_eq!(result.center(), current.center(), "{}", result.text());
        }
    }
}

#[test]
fn a_rollback_keeps_only_the_tables_that_may_restrict_a_group_user() {
    let group = "[sign_in.p]\nissuer = 'https://example.com'\nclient = 'c'\n\
                 [sign_in.p.group.g]\nunits = ['u']\nroles = ['supervisor']\n";
    let current = [
        format!("{group}[queue.new]\nunit = 'u'\n"),
        agent("lea@example.com", "'agent'", HASH) + "queues = ['q', 'new']\n",
        agent("sue@example.com", "'agent', 'supervisor'", HASH),
        agent("local", "'agent'", HASH),
    ];
    let [old, current] = [group.to_owned(), current.concat()].map(|text| Arc::new(snapshot_with(&text)));
    let kept = "[agent.'lea@example.com']\nnick = 'N'\nunits = ['u']\nroles = ['agent']\nqueues = ['q']\n";
    let expected = snapshot_with(&format!("{group}{kept}disabled = true\n"));
    for proposal in [Proposal::Rollback(old.clone()), Proposal::Undo([old, current.clone()])] {
        let result = accepted(review(&current, &proposal));
        assert_eq!(result.center(), expected.center(), "{}", result.text());
    }
}

#[test]
fn a_queue_named_drill_counts_as_overwritten_unless_it_is_the_drills() {
    for (unit, count) in [("u", 1), ("drill", 0)] {
        let queue = format!("[unit.drill]\ntitle = 'D'\n[queue.drill]\nunit = '{unit}'\n");
        let file = Arc::new(snapshot_with(&queue));
        let last_console = Arc::new(snapshot_with(&format!("{queue}pull = true\n")));
        let overwrite = ConsoleOverwrite { before_console: file.clone(), last_console, applied_file: file };
        assert_eq!(overwrite.lost_changes().change_count, count, "{unit}");
    }
}
