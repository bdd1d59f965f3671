//! Checks a flow as a whole: its jumps, the position of its steps, and names that can never match.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_text::normalize::did_you_mean;

use super::steps::{ANSWERED_RESULT, CLOSED_STEP, Flow, OTHER_RESULT, Step, StepAction, WaitFor};
use crate::center::reader::{Findings, Problem, SourceLocation};
use crate::center::templates::{is_template, literal_arguments};

/// The template functions that take the name of a table, with its section.
const LOOKUP_FUNCTIONS: [(&str, &str); 2] = [("open", "hours"), ("queue", "queue")];

/// Checks all flows, after the last file is read.
pub(in crate::center) fn check(flows: &BTreeMap<String, Flow>, findings: &mut Findings) {
    for (name, locations) in std::mem::take(&mut findings.step_locations) {
        findings.errors.extend(order_errors(&flows[&name], &locations));
        let warnings = misspelling_warnings(&flows[&name], &locations, findings);
        findings.warnings.extend(warnings);
    }
}

fn problem(at: &SourceLocation, key: &str, message: String) -> Problem {
    SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message)
}

fn order_errors(flow: &Flow, locations: &[SourceLocation]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (index, (step, at)) in flow.steps.iter().zip(locations).enumerate() {
        let mut report = |key: &str, message: String| problems.push(problem(at, key, message));
        if flow.step_index(&step.name) != Some(index) && !step.name.is_empty() {
            report("step", format!("there is another step `{}` above; step names must be unique", step.name));
        }
        let names = flow.steps.iter().map(|step| step.name.as_str());
        for to in step.on.values().chain(&step.next) {
            match flow.step_index(to) {
                None => report("next", format!("there is no step `{to}`{}", did_you_mean(to, names.clone()))),
                Some(target) if flow.is_after_chat(index) && target <= index => {
                    report(
                        "next",
                        format!("`{to}` is an earlier step; after the chat a flow can only jump forward"),
                    );
                }
                Some(target)
                    if !flow.is_after_chat(index) && flow.is_after_chat(target) && to != CLOSED_STEP =>
                {
                    report(
                        "next",
                        format!("`{to}` runs after the chat; use `next = \"{CLOSED_STEP}\"` to end the chat"),
                    );
                }
                Some(_) => {}
            }
        }
        let is_misplaced = if flow.is_after_chat(index) {
            matches!(step.verb, StepAction::Bot(_) | StepAction::Close(_))
        } else {
            step.verb == StepAction::Wait(WaitFor::WrapUp)
        };
        if is_misplaced {
            let side = if flow.is_after_chat(index) { "before" } else { "after" };
            report("step", format!("is allowed only {side} the step `{CLOSED_STEP}`"));
        }
        if step.title.is_some() && flow.is_after_chat(index) {
            report("title", "is not allowed after the chat, where no customer can be transferred".into());
        }
        let talks = matches!(&step.verb, StepAction::Queue(queue) if queue.bot.is_some() || !queue.announce.0.is_empty());
        if talks && flow.is_after_chat(index) {
            report("queue", "`announce` and `bot` are not allowed after the chat".into());
        }
        if loops_without_waiting(flow, index) {
            report("step", "loops back to itself without waiting; add a `wait` step".into());
        }
    }
    problems
}

/// Whether a step can reach itself through steps that may all end immediately.
fn loops_without_waiting(flow: &Flow, from: usize) -> bool {
    let (mut pending, mut seen) = (vec![from], BTreeSet::new());
    while let Some(index) = pending.pop() {
        let step = &flow.steps[index];
        let below = Some(index + 1).filter(|next| *next < flow.steps.len());
        // A full queue ends its step immediately.
        let passes = step.verb.is_instant() || matches!(step.verb, StepAction::Queue(_));
        let mut next: Vec<usize> = below.filter(|_| step.condition.is_some()).into_iter().collect();
        if passes && !matches!(step.verb, StepAction::Close(_)) {
            next.extend(step.on.values().chain(&step.next).filter_map(|name| flow.step_index(name)));
            next.extend(below.filter(|_| step.next.is_none()));
        }
        if next.contains(&from) {
            return true;
        }
        pending.extend(next.into_iter().filter(|index| seen.insert(*index)));
    }
    false
}

/// Names that are probably misspelled. Earlier releases accepted them, and the flow still runs.
fn misspelling_warnings(flow: &Flow, locations: &[SourceLocation], findings: &Findings) -> Vec<Problem> {
    let mut warnings = Vec::new();
    for (step, at) in flow.steps.iter().zip(locations) {
        warnings.extend(unreachable_branches(step).into_iter().map(|message| problem(at, "on", message)));
        if matches!(&step.verb, StepAction::Ask(ask) if ask.choices.iter().any(|choice| is_template(choice)))
        {
            warnings.push(problem(at, "choices", "placeholders in choices are not filled in".into()));
        }
        if matches!(&step.verb, StepAction::Say(say) if say.url.as_deref().is_some_and(has_variable_in_path))
        {
            let message = "a `/` in a variable is encoded as %2F; add `| safe` to insert a trusted path, or \
                           `| urlencode` to confirm that it is one segment";
            warnings.push(problem(at, "url", message.into()));
        }
        for (source, (function, section)) in
            step.templates().flat_map(|source| LOOKUP_FUNCTIONS.map(|lookup| (source, lookup)))
        {
            let mut names = literal_arguments(function, source);
            names.retain(|name| !findings.references.is_defined(section, name));
            warnings.extend(
                names
                    .iter()
                    .map(|name| at.problem(format!("refers to [{section}.{name}], which is not defined"))),
            );
        }
    }
    warnings
}

/// Whether a URL prints a value between its start and its query, without saying how it is encoded.
fn has_variable_in_path(url: &str) -> bool {
    let mut before = String::new();
    for (at, part) in url.split("{{").enumerate() {
        let (expression, text) =
            if at == 0 { ("", part) } else { part.split_once("}}").unwrap_or((part, "")) };
        let is_explicit = expression.split('|').any(|filter| ["safe", "urlencode"].contains(&filter.trim()));
        if at > 0 && before.contains('/') && !before.contains(['?', '#']) && !is_explicit {
            return true;
        }
        before.push_str(text);
    }
    false
}

fn unreachable_branches(step: &Step) -> Vec<String> {
    let StepAction::Ask(ask) = &step.verb else { return Vec::new() };
    let answers =
        ask.choices.iter().map(String::as_str).chain(ask.choices.is_empty().then_some(ANSWERED_RESULT));
    let results: Vec<&str> = answers.chain([OTHER_RESULT, "timeout", "left"]).collect();
    let unknown = step.on.keys().filter(|result| !results.contains(&result.as_str()));
    unknown
        .map(|result| {
            format!(
                "`{result}` is never a result of this step{}",
                did_you_mean(result, results.iter().copied())
            )
        })
        .collect()
}
