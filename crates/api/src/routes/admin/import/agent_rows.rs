//! Turns rows into edits of `[agent.NAME]`. Pure. The configuration's reader validates the result, but reports
//! only its first errors, so the mistakes that affect many rows are also checked here.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::limits::{AGENT_CAPACITY_MAX, RESUME_ALLOWANCE_MAX, TITLE_CHARS_MAX};
use holdfast_base::types::AgentId;
use holdfast_config::center::{AGENT_NAME_RULE, Agent, Center, SKILL_LEVEL_MAX, StaffRole};
use holdfast_config_editor::Edit;
use holdfast_spreadsheet::{Cause, Row, RowProblem};
use holdfast_text::normalize::fold_name;
use serde_json::{Map, Value, json};

use super::json::ImportPasswords;
use super::plan::{PlannedRow, ReferenceChecker, reject_duplicate_names};

const ROLES: [&str; 4] = ["agent", "supervisor", "admin", "bot"];
const GROUP_USER_ERROR: &str = "the agent signs in through a group, and a change would replace their groups; \
    state both `roles` and `units`, or change the user at the identity provider";

/// The keys of an agent that a row can set.
#[derive(Clone, Default)]
struct AgentKeys {
    nick: Option<String>,
    units: Vec<String>,
    roles: BTreeSet<String>,
    queues: BTreeSet<String>,
    skills: BTreeMap<String, u32>,
    capacity: Option<u32>,
    resume_allowance: Option<u32>,
    disabled: bool,
}

impl AgentKeys {
    fn from_agent(agent: &Agent) -> Self {
        let role = |role: &StaffRole| if agent.is_bot { "bot" } else { role.name() };
        Self {
            nick: Some(agent.nick.clone()),
            units: agent.units.clone(),
            roles: agent.roles.iter().map(role).map(str::to_owned).collect(),
            queues: agent.queues.iter().cloned().collect(),
            skills: agent.skills.iter().map(|(skill, level)| (skill.clone(), u32::from(*level))).collect(),
            capacity: Some(agent.capacity),
            resume_allowance: Some(agent.resume_allowance),
            disabled: agent.disabled,
        }
    }

    /// A list replaces the old one, and a column such as `queue.sales` then adds or removes one entry.
    fn with_row(mut self, row: &Row) -> Self {
        let number = |field| row.get(field).and_then(|text| text.parse().ok());
        self.nick = row.get("nick").map(str::to_owned).or(self.nick);
        self.units = row.list("units").unwrap_or(self.units);
        self.capacity = number("capacity").or(self.capacity);
        self.resume_allowance = number("resume_allowance").or(self.resume_allowance);
        // A list may be outdated, so it never enables an account.
        self.disabled |= row.is_inactive();
        for (names, list, family) in
            [(&mut self.roles, "roles", "role."), (&mut self.queues, "queues", "queue.")]
        {
            if let Some(listed) = row.list(list) {
                *names = listed.into_iter().collect();
            }
            names.extend(row.family(family).map(|(name, _)| name.to_owned()));
            names.retain(|name| row.get(&format!("{family}{name}")) != Some("false"));
        }
        let listed = row.list("skills");
        if listed.is_some() {
            self.skills.clear();
        }
        let levels =
            listed.iter().flatten().filter_map(|skill| skill.split_once(':')).chain(row.family("skill."));
        self.skills.extend(levels.filter_map(|(skill, level)| Some((skill.to_owned(), level.parse().ok()?))));
        self.skills.retain(|_, level| *level > 0);
        self
    }

    fn values(&self) -> [(&'static str, Value); 8] {
        [
            ("nick", json!(self.nick)),
            ("units", json!(self.units)),
            ("roles", json!(self.roles)),
            ("queues", json!(self.queues)),
            ("capacity", json!(self.capacity)),
            ("skills", json!(self.skills)),
            ("resume_allowance", json!(self.resume_allowance)),
            ("disabled", json!(self.disabled)),
        ]
    }

    fn changes_from(&self, old: &Self) -> Map<String, Value> {
        let differing = self.values().into_iter().zip(old.values()).filter(|(new, old)| new != old);
        differing.map(|((key, value), _)| (key.to_owned(), value)).collect()
    }

    fn check(&self, planned: &mut PlannedRow, center: &Center, references: &mut ReferenceChecker) {
        let row = &mut planned.row;
        let field = |row: &Row, noun: &str, name: &str| {
            Some(format!("{noun}.{name}")).filter(|own| row.get(own).is_some()).unwrap_or(format!("{noun}s"))
        };
        self.units.iter().for_each(|unit| references.check(row, "units", "unit", unit, &center.units));
        for queue in &self.queues {
            references.check(row, field(row, "queue", queue).as_str(), "queue", queue, &center.queues);
        }
        for (skill, level) in &self.skills {
            let field = field(row, "skill", skill);
            references.check(row, &field, "skill", skill, &center.skills);
            if *level > u32::from(SKILL_LEVEL_MAX) {
                let message = format!("the level must be from 1 to {SKILL_LEVEL_MAX}, or 0 for none");
                row.add_problem(RowProblem::invalid(Some(&field), &level.to_string(), message));
            }
        }
        for role in self.roles.iter().filter(|role| !ROLES.contains(&role.as_str())) {
            let problem = RowProblem::new(Some(&field(row, "role", role)), Cause::UnknownName, role);
            let message = format!("unknown role `{}`; expected {}", problem.value, ROLES.join(", "));
            row.add_problem(RowProblem { message, ..problem });
        }
        if self.roles.contains("bot") && self.roles.len() > 1 {
            row.add_problem(RowProblem::invalid(
                Some("roles"),
                "bot",
                "cannot combine `bot` with other roles".to_owned(),
            ));
        }
        match &self.nick {
            None if row.get("nick").is_none() => {
                row.add_problem(RowProblem::new(Some("nick"), Cause::Required, ""))
            }
            Some(nick) if nick.chars().count() > TITLE_CHARS_MAX => {
                planned.reject(Some("nick"), format!("must have at most {TITLE_CHARS_MAX} characters"));
            }
            Some(_) | None => {}
        }
        if self.resume_allowance.is_some_and(|allowance| allowance > RESUME_ALLOWANCE_MAX) {
            planned.reject(Some("resume_allowance"), format!("must be at most {RESUME_ALLOWANCE_MAX}"));
        }
        if self.capacity.is_some_and(|capacity| capacity > AGENT_CAPACITY_MAX) {
            planned.reject(Some("capacity"), format!("must be at most {AGENT_CAPACITY_MAX}"));
        }
    }
}

impl ImportPasswords {
    /// Whether an existing agent, or a new one, gets a temporary password.
    pub(super) fn applies_to(self, existing: Option<&Agent>) -> bool {
        existing
            .map_or(self != Self::SingleSignOn, |agent| self == Self::Reset && agent.must_change_password())
    }
}

/// Plans the rows, and returns an edit for each that changes something, with the row's index. `hash` gives the
/// hash of an agent's temporary password.
pub(super) fn plan_edits(
    center: &Center,
    rows: &mut [PlannedRow],
    passwords: ImportPasswords,
    is_sso_user: impl Fn(&AgentId) -> bool,
    hash: impl Fn(&str) -> String,
) -> Vec<(usize, Edit)> {
    reject_duplicate_names(rows);
    let mut references = ReferenceChecker::default();
    let mut edits = Vec::new();
    for (index, planned) in rows.iter_mut().enumerate() {
        let Some(usable) = planned.row.valid_part() else { continue };
        let name = fold_name(planned.row.get("name").unwrap_or_default());
        if AGENT_NAME_RULE.allows(&name) {
            planned.row.values.insert("name".to_owned(), name.clone());
        } else if usable.get("name").is_some() {
            planned
                .reject(Some("name"), AGENT_NAME_RULE.error_message(&holdfast_spreadsheet::shorten(&name)));
        }
        let id = AgentId(name.clone());
        let existing = center.agents.get(&id);
        let old = existing.map(AgentKeys::from_agent).unwrap_or_default();
        let new = old.clone().with_row(&usable);
        new.check(planned, center, &mut references);
        if !planned.row.is_valid() {
            continue;
        }
        let mut set = new.changes_from(&old);
        planned.is_new = existing.is_none();
        let create = planned.is_new || is_sso_user(&id);
        // The access of the last sign-in may be outdated, so it must not become permanent.
        let states_access = usable.get("roles").is_some() && usable.get("units").is_some();
        if create && !planned.is_new && !set.is_empty() && !new.disabled && !states_access {
            planned.reject(None, GROUP_USER_ERROR.to_owned());
            continue;
        }
        planned.changed_fields = set.keys().filter(|_| existing.is_some()).cloned().collect();
        if create {
            set = new.changes_from(&AgentKeys::default());
        }
        let hash = passwords.applies_to(existing).then(|| hash(&name));
        if let Some(hash) = hash.filter(|hash| existing.is_none_or(|agent| agent.password != *hash)) {
            set.extend([
                ("password_hash".to_owned(), json!(hash)),
                ("temporary_password".to_owned(), json!(true)),
            ]);
            planned.changed_fields.extend(existing.map(|_| "password".to_owned()));
        }
        if planned.is_write() {
            let edit = Edit { section: "agent".to_owned(), name, create, set, ..Edit::default() };
            edits.push((index, edit));
        }
    }
    edits
}
