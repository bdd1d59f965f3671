//! Schema tests that need no server: parsing, status, replication and the rules for steps.

use std::collections::BTreeMap;

use super::keyspace::{Keyspace, create_statement_if_missing};
use super::status::{ProgressByStep, StepProgress, next_statement, status_of};
use super::steps::{self, STEPS, Step, headline, split_statements};
use super::*;

#[test]
fn a_script_is_split_at_unquoted_semicolons() {
    let text = "-- a; b\nCREATE TABLE a (\n  b text, -- c; d\n);\nALTER TABLE a WITH comment = 'x; -- y'; DROP TABLE IF EXISTS b";
    assert_eq!(
        split_statements(text),
        [
            "CREATE TABLE a (\n  b text, \n)",
            "ALTER TABLE a WITH comment = 'x; -- y'",
            "DROP TABLE IF EXISTS b"
        ]
    );
    assert_eq!(headline("CREATE TABLE IF NOT EXISTS ${keyspace}.a (\n b int"), "CREATE TABLE a");
}

#[test]
fn the_steps_create_exactly_the_tables_of_the_whole_schema() {
    let of_steps: Vec<String> = STEPS.iter().flat_map(Step::statements).collect();
    assert_eq!(of_steps, split_statements(steps::FULL_SCHEMA_CQL));
}

#[test]
fn every_step_is_idempotent_and_matches_its_file() {
    for (at, step) in (1..).zip(STEPS) {
        assert_eq!(step.number, at, "steps are numbered without a gap");
        let path = format!("{}/../../cql/steps/{at:04}_{}.cql", env!("CARGO_MANIFEST_DIR"), step.name);
        assert_eq!(std::fs::read_to_string(&path).ok().as_deref(), Some(step.cql), "{path}");
        assert!(step.min_version() < step.number, "step {} may only need an earlier step", step.name);
        assert!(!step.statements().is_empty());
        for statement in step.statements() {
            let words = statement.split_whitespace().collect::<Vec<_>>().join(" ");
            let again = words.starts_with("CREATE TABLE IF NOT EXISTS ")
                || words.starts_with("DROP TABLE IF EXISTS ")
                || (words.starts_with("ALTER TABLE ")
                    && (words.contains(" WITH ") || words.contains(" ADD IF NOT EXISTS ")));
            assert!(words.contains(" ${keyspace}."), "step {at} names no keyspace: {words}");
            assert!(again, "step {at} is not idempotent: {words}");
        }
    }
    let folder = std::fs::read_dir(format!("{}/../../cql/steps", env!("CARGO_MANIFEST_DIR")))
        .expect("cql/steps should be readable");
    assert_eq!(folder.count(), STEPS.len(), "every CQL file must be listed in STEPS");
}

const TWO_STEPS: [Step; 2] = [
    Step {
        number: 1,
        name: "a",
        cql: "CREATE TABLE IF NOT EXISTS a (x int);\nCREATE TABLE IF NOT EXISTS b (x int);",
    },
    Step { number: 2, name: "b", cql: "ALTER TABLE a ADD IF NOT EXISTS y int;" },
];

fn progress(step: &Step, statements: u32) -> StepProgress {
    let of = u32::try_from(step.statements().len()).expect("the statement count should fit in a u32");
    StepProgress {
        applied_statements: statements,
        total_statements: of,
        digest: step.digest(),
        release: "9".into(),
        ..StepProgress::default()
    }
}

#[test]
fn a_run_resumes_after_the_last_recorded_statement() {
    let mut notes = ProgressByStep::new();
    assert_eq!(status_of(&notes, &TWO_STEPS), SchemaStatus::Missing { steps: vec![1, 2] });
    assert_eq!(next_statement(&notes, &TWO_STEPS), Some((&TWO_STEPS[0], 0)));
    notes.insert(1, progress(&TWO_STEPS[0], 1));
    assert_eq!(status_of(&notes, &TWO_STEPS), SchemaStatus::Missing { steps: vec![1, 2] });
    assert_eq!(next_statement(&notes, &TWO_STEPS), Some((&TWO_STEPS[0], 1)));
    notes.insert(1, progress(&TWO_STEPS[0], 2));
    assert_eq!(next_statement(&notes, &TWO_STEPS), Some((&TWO_STEPS[1], 0)));
    notes.insert(2, progress(&TWO_STEPS[1], 1));
    assert_eq!(next_statement(&notes, &TWO_STEPS), None);
    assert_eq!(status_of(&notes, &TWO_STEPS), SchemaStatus::Current { step: 2 });
}

#[test]
fn a_newer_schema_is_usable_unless_it_needs_an_unknown_step() {
    let mut notes = ProgressByStep::from([(1, progress(&TWO_STEPS[0], 2)), (2, progress(&TWO_STEPS[1], 1))]);
    let old = &TWO_STEPS[..1];
    assert_eq!(status_of(&notes, old), SchemaStatus::Newer { applied_step: 2, known_step: 1 });
    assert!(status_of(&notes, old).is_usable());
    notes.insert(
        3,
        StepProgress {
            min_version: 2,
            total_statements: 1,
            applied_statements: 1,
            ..StepProgress::default()
        },
    );
    assert_eq!(
        status_of(&notes, old),
        SchemaStatus::TooNew { applied_step: 3, min_version: 2, known_step: 1 }
    );
    assert!(!status_of(&notes, old).is_usable());
    assert_eq!(status_of(&notes, &TWO_STEPS), SchemaStatus::Newer { applied_step: 3, known_step: 2 });
}

#[test]
fn a_changed_step_is_detected() {
    let other = Step { cql: "CREATE TABLE IF NOT EXISTS c (x int)", ..TWO_STEPS[0] };
    let notes = ProgressByStep::from([(1, progress(&other, 1))]);
    assert_eq!(status_of(&notes, &TWO_STEPS), SchemaStatus::StepMismatch { step: 1, release: "9".into() });
    let spaced = Step { cql: "-- why\nCREATE  TABLE IF NOT EXISTS c (x int);\n", ..TWO_STEPS[0] };
    assert_eq!(spaced.digest(), other.digest());
}

#[test]
fn the_needs_header_is_parsed() {
    assert_eq!(
        Step { number: 3, name: "c", cql: "-- Why.\n-- needs: 2\nDROP TABLE IF EXISTS a" }.min_version(),
        2
    );
    assert_eq!(TWO_STEPS[0].min_version(), 0);
}

#[test]
fn a_missing_step_is_reported_with_its_remedy() {
    let text = status_of(&ProgressByStep::new(), &TWO_STEPS).to_string();
    assert_eq!(text, "the schema lacks step 1, 2: run holdfast schema apply");
}

#[test]
fn replication_is_parsed_and_formatted_per_data_center() {
    let two: Replication = "dc1:3, dc-2:5".parse().expect("the syntax is valid");
    assert_eq!(two.to_cql(), "{'class': 'NetworkTopologyStrategy', 'dc-2': 5, 'dc1': 3}");
    assert_eq!((two.factor("dc1"), two.factor("dc3"), two.to_string()), (3, 0, "dc-2:5,dc1:3".into()));
    for wrong in ["", "dc1", "dc1:0", "dc1:x", "dc1:3,dc1:3", "SimpleStrategy:3", "d'c:1", ":3", "dc1:99"] {
        assert!(wrong.parse::<Replication>().is_err(), "{wrong}");
    }
    let shown = |pairs: &[(&str, &str)]| {
        let pairs = pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Replication::from_column(&pairs.collect::<BTreeMap<_, _>>())
    };
    let class = "org.apache.cassandra.locator.NetworkTopologyStrategy";
    assert_eq!(shown(&[("class", class), ("dc1", "3"), ("dc-2", "5")]), two);
    let simple =
        shown(&[("class", "org.apache.cassandra.locator.SimpleStrategy"), ("replication_factor", "3")]);
    assert_eq!(simple, Replication::Other("SimpleStrategy".into()));
    assert_eq!(simple.factor("dc1"), 0);
}

#[test]
fn a_keyspace_is_created_but_never_altered() {
    let three: Replication = "dc1:3".parse().expect("the syntax is valid");
    let one: Replication = "dc1:1".parse().expect("the syntax is valid");
    assert!(matches!(create_statement_if_missing("k", None, None), Err(SchemaError::NoKeyspace(_))));
    let made = create_statement_if_missing("k", None, Some(&three))
        .expect("the replication is valid")
        .expect("a CREATE statement");
    assert!(made.starts_with("CREATE KEYSPACE IF NOT EXISTS k WITH replication = {'class': 'Net"), "{made}");
    let keyspace = |replication: &Replication, durable| Keyspace {
        replication: replication.clone(),
        durable_writes: durable,
    };
    let found = keyspace(&three, true);
    assert_eq!(create_statement_if_missing("k", Some(&found), None), Ok(None));
    assert_eq!(create_statement_if_missing("k", Some(&found), Some(&three)), Ok(None));
    let refused = create_statement_if_missing("k", Some(&found), Some(&one))
        .expect_err("a different replication should be rejected");
    assert!(refused.to_string().contains("replication dc1:3, not dc1:1"), "{refused}");
    let simple = keyspace(&Replication::Other("SimpleStrategy".into()), true);
    assert!(matches!(
        create_statement_if_missing("k", Some(&simple), None),
        Err(SchemaError::UnsupportedStrategy { .. })
    ));
    assert!(matches!(
        create_statement_if_missing("k", Some(&keyspace(&three, false)), None),
        Err(SchemaError::NotDurable(_))
    ));
}

/// `cql/releases` has one file per release, listing the statements that it prepares. Each file is kept in
/// sync with the code until that release is published, and is then frozen.
#[test]
fn the_statements_of_this_release_are_kept_for_the_next_ones() {
    let release = env!("CARGO_PKG_VERSION");
    let mut page = format!(
        "-- Every statement that release {release} prepares: the schema of the release after it must still take them.\n\
         -- Made from the code: HOLDFAST_BLESS=1 cargo test --lib statements_of_this_release\n\n"
    );
    for statement in crate::statements::all_cql("${keyspace}") {
        page.push_str(&statement);
        page.push_str(";\n");
    }
    let path = format!("{}/../../cql/releases/{release}.cql", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("HOLDFAST_BLESS").is_some() {
        std::fs::write(&path, &page).expect("the file should be writable");
    }
    assert_eq!(std::fs::read_to_string(&path).unwrap_or_default(), page, "{path} is out of date");
}
