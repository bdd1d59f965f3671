//! The manual shows the policy's permission table, and no staff handler goes around the policy.

use holdfast_api::policy::{Permission, Reach, Rights};
use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, StaffRole};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::Principal;

use super::tree::{Tree, expect_none};

/// What the compiler cannot reject: forging an identity, testing a role, and the router of the messaging
/// channels.
const POLICY_BYPASSES: [&str; 5] =
    ["Principal{by", "Principal::of", "Principal::in_units", ".roles.contains(&StaffRole", ".router()"];

const STAFF_HANDLER_PATHS: [&str; 5] = [
    "crates/api/src/routes/staff/",
    "crates/api/src/routes/admin/",
    "crates/api/src/acts/email",
    "crates/api/src/acts/lookup",
    "crates/api/src/acts/staff",
];

fn cell(rights: Rights<'_>, permission: Permission) -> String {
    match rights.reach(permission) {
        Reach::No => "-".to_owned(),
        reach => format!("{reach:?}").to_lowercase(),
    }
}

#[test]
fn the_manual_has_the_permission_table_of_the_policy() {
    let with_each_role = |by: Actor| {
        let roles = [StaffRole::Agent, StaffRole::Supervisor, StaffRole::Admin];
        roles.map(|role| Principal {
            by: by.clone(),
            roles: vec![role],
            units: Vec::new(),
            is_in_background: false,
        })
    };
    let accounts = with_each_role(Actor::Staff(AgentId("ann".into())));
    let keys = with_each_role(Actor::Integration("crm".into()));
    let mut columns: Vec<_> =
        accounts.iter().chain(&keys).map(|who| Rights::new(&Center::default(), who)).collect();
    columns.insert(1, Rights::minimal(&accounts[0]));
    let text = concat!(include_str!("../../config/demo.toml"), "[privacy]\nteam_reading = true");
    let team = holdfast_config::center::parse(&[holdfast_config::center::Source { name: "team.toml", text }])
        .expect("valid");
    columns.insert(1, Rights::new(&team, &accounts[0]));
    let mut table =
        "| Permission | Agent | Team agent | Bot | Supervisor | Admin | Agent key | Supervisor key | Admin key |\n\
                     |---|---|---|---|---|---|---|---|---|\n"
            .to_owned();
    for (permission, text) in Permission::ALL {
        let cells: Vec<_> = columns.iter().map(|rights| cell(*rights, *permission)).collect();
        table += &format!("| {text} | {} |\n", cells.join(" | "));
    }
    let page = Tree::repository().with_suffix("docs/reference/permissions.md").next().expect("the page");
    assert!(page.text.contains(&format!("{table}\n")), "{} must have this table:\n{table}", page.path);
}

fn bypasses(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in
        tree.server_files().filter(|file| STAFF_HANDLER_PATHS.iter().any(|path| file.path.starts_with(path)))
    {
        let code: String = file.code_lines().flat_map(|(_, line)| line.split_whitespace()).collect();
        let found = POLICY_BYPASSES.iter().filter(|word| code.contains(**word));
        findings
            .extend(found.map(|word| format!("{}: `{word}` belongs in crates/api/src/policy", file.path)));
    }
    findings
}

#[test]
fn staff_handlers_do_not_bypass_the_policy() {
    expect_none(&Tree::repository().unmatched_paths(STAFF_HANDLER_PATHS));
    expect_none(&bypasses(Tree::repository()));
    let forged = [("crates/api/src/routes/staff/a.rs", "let who = Principal {\n    by: Actor::System,\n")];
    assert_eq!(bypasses(&Tree::from_files(&forged)).len(), 1);
}
