//! Turns a proposal into a new text, validates it, and describes it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::limits::{CENTER_CONFIG_BYTES, CONFIG_PROBLEMS_MAX};
use holdfast_config::center::flow::steps::StepAction;
use holdfast_config::center::version::text_hash;
use holdfast_config::center::{
    self, Center, Difference, Overflow, Problem, RETENTION_DELAY_DEFAULT_MS, Service, StaffRole,
    format_duration_ms,
};
use serde::Serialize;
use utoipa::ToSchema;

use crate::access::Caller;
use crate::changes::{Change, Changes, Delta, deltas};
use crate::diff::Diff;
use crate::edit::{Draft, Edit, EditedText, Finding};
use crate::graph::Graph;
use crate::outline::{ParsedToml, scrubber_for};
use crate::restore::{
    ConsoleOverwrite, roll_back, undo, withhold_access, withhold_group_access, withhold_secrets,
};
use crate::snapshot::Snapshot;
use crate::values;

/// What an admin wants to change.
#[derive(Clone)]
pub enum Proposal {
    Edits(Vec<Edit>),
    /// The text of an earlier version, with the current secrets.
    Rollback(Arc<Snapshot>),
    /// Reverts the changes from the first version to the second, and keeps later ones.
    Undo([Arc<Snapshot>; 2]),
    /// The console changes that an applied file overwrote.
    Reapply(ConsoleOverwrite),
}

/// The result of a proposal.
pub struct Review {
    pub report: Report,
    /// The new version; `None` if the report has errors.
    pub new_version: Option<Snapshot>,
}

/// What an admin sees before applying a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigReport)]
pub struct Report {
    /// Why the change cannot be applied.
    pub errors: Vec<Finding>,
    /// Those that the base version does not have.
    pub warnings: Vec<Finding>,
    #[serde(flatten)]
    pub changes: Changes,
    pub diff: Diff,
    /// The edited flows by name, if there are no errors.
    pub graphs: BTreeMap<String, Graph>,
    /// Whether the caller would no longer be an admin.
    pub removes_own_access: bool,
    /// Always empty, because no rollback restores access. Generated clients require the field.
    pub regained_access: Vec<RegainedAccess>,
}

/// An agent, key or sign-in provider with its roles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RegainedAccess {
    pub section: &'static str,
    pub name: String,
    pub roles: Vec<&'static str>,
}

impl Proposal {
    fn edits(&self) -> &[Edit] {
        match self {
            Self::Edits(edits) => edits,
            Self::Rollback(_) | Self::Undo(_) | Self::Reapply(_) => &[],
        }
    }

    /// A digest that tells proposals apart. It does not cover passwords, and must not be shown.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        match self {
            Self::Edits(edits) => text_hash(&serde_json::json!(edits).to_string()),
            Self::Undo([before, after]) => text_hash(before.text()) + &text_hash(after.text()),
            Self::Rollback(version) | Self::Reapply(ConsoleOverwrite { applied_file: version, .. }) => {
                text_hash(version.text())
            }
        }
    }

    /// Applies it to `base`. The text of the result is in the form in which it is stored.
    #[must_use]
    pub fn review(&self, base: &Snapshot, caller: &Caller) -> Review {
        self.try_review(base, caller).unwrap_or_else(|errors| Review {
            report: Report { errors, ..Report::default() },
            new_version: None,
        })
    }

    /// The new text, and a warning for each value that is left out.
    fn write(&self, base: &Snapshot) -> Result<(EditedText, Vec<Finding>), Vec<Finding>> {
        let (mut draft, mut warnings) = match self {
            Self::Edits(edits) => {
                let mut draft = Draft::new(base);
                draft.apply(edits)?;
                return Ok((draft.write(), Vec::new()));
            }
            Self::Rollback(old) => (roll_back(old, base), Vec::new()),
            Self::Undo([before, after]) => (undo([before, after], base)?, Vec::new()),
            Self::Reapply(overwrite) => overwrite.reapply(base),
        };
        let mut edited = draft.write();
        // A step returns a warning for each change of the draft.
        let mut run = |step: fn(&mut Draft<'_>, &EditedText, &Snapshot) -> Vec<Finding>| {
            let withheld = step(&mut draft, &edited, base);
            if !withheld.is_empty() {
                edited = draft.write();
            }
            warnings.extend(withheld);
        };
        run(withhold_access);
        run(withhold_group_access);
        if matches!(self, Self::Undo(_)) {
            run(|draft, _, current| withhold_secrets(draft, current));
        }
        warnings.truncate(CONFIG_PROBLEMS_MAX);
        Ok((edited, warnings))
    }

    fn try_review(&self, base: &Snapshot, caller: &Caller) -> Result<Review, Vec<Finding>> {
        let (mut edited, mut warnings) = self.write(base)?;
        if edited.text.len() > CENTER_CONFIG_BYTES {
            return Err(vec![Finding::new(format!(
                "the configuration must be at most {CENTER_CONFIG_BYTES} bytes"
            ))]);
        }
        let parsed = edited.take_parsed();
        let stored = parsed.as_ref().ok().and_then(|parsed| parsed.texts.first()).unwrap_or(&edited.text);
        let outline = ParsedToml::parse(stored).map_err(|(line, reason)| {
            vec![Finding::new(format!("the edited text has an error on line {line}: {reason}"))]
        })?;
        let changes = Changes::between(&base.toml, &outline);
        let diff = Diff::between(&base.toml, &outline);
        let locate = |problems: Vec<&Problem>, outline: &ParsedToml| {
            self.locate(problems, &edited, &[&base.toml, outline])
        };
        let parsed = match parsed {
            Ok(parsed) => parsed,
            Err(errors) => {
                let errors = locate(errors.iter().collect(), &outline);
                return Ok(Review {
                    report: Report { errors, warnings, changes, diff, ..Report::default() },
                    new_version: None,
                });
            }
        };
        let known: BTreeSet<_> =
            base.warnings.iter().map(|warning| (&warning.key, &warning.message)).collect();
        let new = parsed.warnings.iter().filter(|warning| !known.contains(&(&warning.key, &warning.message)));
        warnings.extend(locate(new.collect(), &outline));
        let result = Snapshot::new(outline, parsed);
        let old = base.center();
        let new = result.center();
        warnings.extend(old.channels.keys().filter(|name| !new.channels.contains_key(*name)).filter_map(
            |name| {
                let change = center::Change { path: format!("channel.{name}"), kind: Difference::Removed };
                Some(Finding { path: change.path.clone(), ..Finding::new(change.warning()?) })
            },
        ));
        warnings.extend(self.attribute_to_edits(new_staffing_warnings(old, new).into_iter()));
        warnings.splice(0..0, retention_delay_warning(old, new));
        warnings.truncate(CONFIG_PROBLEMS_MAX);
        let flows = self.edits().iter().filter(|edit| edit.toml.is_some());
        let report = Report {
            errors: Vec::new(),
            warnings,
            changes,
            diff,
            graphs: flows.filter_map(|edit| Some((edit.name.clone(), result.graph(&edit.name)?))).collect(),
            removes_own_access: caller.loses_access(old, new),
            regained_access: Vec::new(),
        };
        Ok(Review { report, new_version: Some(result) })
    }

    fn locate(&self, problems: Vec<&Problem>, edited: &EditedText, texts: &[&ParsedToml]) -> Vec<Finding> {
        let scrubber = scrubber_for(texts);
        let findings = problems
            .iter()
            .map(|problem| (problem.key.clone(), scrubber.scrub(&problem.message).into_owned()));
        let mut findings = self.attribute_to_edits(findings);
        for (finding, problem) in findings.iter_mut().zip(problems) {
            let flow = finding.edit.map(|index| &self.edits()[index]).filter(|edit| edit.toml.is_some());
            let start = flow.and_then(|edit| edited.flow_lines.get(&edit.name));
            finding.line = start
                .and_then(|(first, cut)| Some(line_of(problem, &edited.text).checked_sub(*first)? + cut + 1));
        }
        findings
    }

    /// Assigns messages, each with its full key, to the last edit of their entry.
    pub fn attribute_to_edits(&self, messages: impl Iterator<Item = (String, String)>) -> Vec<Finding> {
        let edits: BTreeMap<String, usize> =
            self.edits().iter().map(|edit| edit.path().join(".")).zip(0..).collect();
        let assign = |(path, message): (String, String)| {
            let mut ends = [path.len()].into_iter().chain(path.rmatch_indices('.').map(|(at, _)| at));
            let found = ends.find_map(|end| Some((*edits.get(&path[..end])?, path.get(end + 1..))));
            let edit = found.map(|(edit, _)| edit);
            let key = found.and_then(|(_, key)| key).map(str::to_owned);
            Finding { path: path.clone(), message, edit, key, line: None }
        };
        messages.map(assign).collect()
    }

    /// The changes from `base` to `current` that this proposal would undo, if it were applied to `current`.
    #[must_use]
    pub fn conflicts(&self, base: &Snapshot, current: &Snapshot) -> Vec<Change> {
        let mut found = deltas(&base.toml.values, &current.toml.values);
        if let Self::Edits(edits) = self {
            let mut by_entry: BTreeMap<_, Vec<&Edit>> = BTreeMap::new();
            for edit in edits {
                by_entry.entry((edit.section.as_str(), edit.name.as_str())).or_default().push(edit);
            }
            found.retain(|delta| {
                by_entry
                    .get(&(delta.section, delta.name))
                    .into_iter()
                    .flatten()
                    .any(|edit| edit.collides_with(delta))
            });
            found.extend(edits.iter().filter_map(|edit| changed_comments(edit, base, current)));
        }
        Changes::of(found, &[&base.toml, &current.toml]).changes
    }
}

/// A flow that an edit replaces, if only its comments or its layout changed in the meantime.
fn changed_comments<'a>(edit: &'a Edit, base: &'a Snapshot, current: &'a Snapshot) -> Option<Delta<'a>> {
    let path = edit.toml.as_ref().map(|_| edit.path())?;
    let [from, to] = [base, current].map(|version| values::get(&version.toml.values, &path));
    let is_changed = from == to && base.entry_text(&path) != current.entry_text(&path);
    is_changed.then(|| Delta { section: "flow", name: &edit.name, key: Vec::new(), from, to })
}

/// A warning if `new` shortens the time in which a retention period can be corrected.
#[must_use]
pub fn retention_delay_warning(old: &Center, new: &Center) -> Option<Finding> {
    let [from, to] = [old, new].map(|center| {
        center.privacy.as_ref().map_or(RETENTION_DELAY_DEFAULT_MS, |privacy| privacy.retention_delay)
    });
    (to < from).then(|| Finding {
        path: "privacy.retention_delay".to_owned(),
        ..Finding::new(format!(
            "the shorter delay applies at once: new, shorter and pending retention periods start to delete \
             data after {} instead of {}",
            format_duration_ms(to),
            format_duration_ms(from)
        ))
    })
}

/// The line of a problem. The parser reports a wrong jump at the header of its step, so this looks for the
/// target among the step's `on` and `next` keys.
fn line_of(problem: &Problem, text: &str) -> usize {
    let is_about_jump = problem.key.rsplit('.').next() == Some("next");
    let Some(target) = problem.message.split('`').nth(1).filter(|_| is_about_jump) else {
        return problem.line;
    };
    let is_jump = |line: &str| line.split(['=', '.', ']']).any(|key| matches!(key.trim(), "on" | "next"));
    let quoted = [format!("\"{target}\""), format!("'{target}'")];
    text.lines()
        .map(str::trim_start)
        .zip(1..)
        .skip(problem.line)
        .take_while(|(line, _)| !line.starts_with("[["))
        .filter(|(line, _)| !line.starts_with('#'))
        .skip_while(|(line, _)| !is_jump(line))
        .find(|(line, _)| quoted.iter().any(|name| line.contains(name.as_str())))
        .map_or(problem.line, |(_, number)| number)
}

/// The warnings that `new` has and `old` has not, each with its full key.
pub(crate) fn new_staffing_warnings(old: &Center, new: &Center) -> Vec<(String, String)> {
    staffing_warnings(new).difference(&staffing_warnings(old)).cloned().collect()
}

fn staffing_warnings(center: &Center) -> BTreeSet<(String, String)> {
    let served = served_queues(center);
    let mut found = BTreeSet::new();
    for (name, service) in &center.services {
        let is_served = |queue: &str| served.contains(&(queue, service.unit.as_str()));
        for (queue, overflow) in queues_of(center, service) {
            let overflow = overflow.or_else(|| center.queues.get(queue).map(|own| own.overflow.as_slice()));
            if is_served(queue) || overflow.unwrap_or_default().iter().any(|tier| is_served(&tier.queue)) {
                continue;
            }
            found.insert(if served.iter().any(|(other, _)| *other == queue) {
                let message = format!(
                    "no agent of the queue `{queue}` belongs to this unit, so nobody is offered these customers"
                );
                (format!("service.{name}.unit"), message)
            } else {
                (format!("queue.{queue}"), "customers are sent to it, but it has no agents".to_owned())
            });
        }
    }
    found
}

/// The pairs of a queue and a unit that have an agent, or a sign-in group that provides agents.
fn served_queues(center: &Center) -> BTreeSet<(&str, &str)> {
    let agents = center.agents.values().map(|agent| (agent.served_queues(), &agent.units));
    let groups = center.sign_in.values().flat_map(|provider| provider.group.values());
    let groups = groups.filter(|group| group.roles.contains(&StaffRole::Agent));
    let mut served = BTreeSet::new();
    for (queues, units) in agents.chain(groups.map(|group| (group.queues.as_slice(), &group.units))) {
        for queue in queues {
            served.extend(units.iter().map(|unit| (queue.as_str(), unit.as_str())));
        }
    }
    served
}

/// Where a service's customers wait, each with the overflow that its step sets.
fn queues_of<'a>(center: &'a Center, service: &'a Service) -> Vec<(&'a str, Option<&'a [Overflow]>)> {
    let Some((_, flow)) = center.flow_of(service).filter(|(_, flow)| !flow.is_after_chat(0)) else {
        return vec![(service.queue.as_str(), None)];
    };
    let queues = flow.steps.iter().filter_map(|step| match &step.verb {
        StepAction::Queue(action) => Some((action.queue.as_str(), action.overflow.as_deref())),
        _ => None,
    });
    queues.collect()
}
