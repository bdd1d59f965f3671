//! Checks a flow as a whole: its jumps, the position of its steps, and names that can never match.

use std::collections::BTreeSet;

use super::file::Placed;
use super::steps::{ANSWERED, CLOSED, Flow, OTHER, Pause, Step, StepAction};
use super::templates::{arguments_of, is_template};
use crate::center::Center;
use crate::center::fields::SourceLocation;
use crate::center::problem::Problem;
use crate::text::normalize::hint;

fn problem(at: &SourceLocation, key: &str, message: String) -> Problem {
    SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message)
}

/// Errors in how the steps follow each other.
pub(in crate::center) fn errors(steps: &[Placed]) -> Vec<Problem> {
    let flow = Flow { steps: steps.iter().map(|placed| placed.step.clone()).collect() };
    let mut problems = Vec::new();
    for (place, Placed { step, at }) in steps.iter().enumerate() {
        let mut note = |key: &str, message: String| problems.push(problem(at, key, message));
        if flow.find(&step.name) != Some(place) && !step.name.is_empty() {
            note("step", format!("there is another step `{}` above; step names must be unique", step.name));
        }
        let names = steps.iter().map(|placed| placed.step.name.as_str());
        for to in step.on.values().chain(&step.next) {
            match flow.find(to) {
                None => note("next", format!("there is no step `{to}`{}", hint(to, names.clone()))),
                Some(target) if flow.is_after(place) && target <= place => {
                    note(
                        "next",
                        format!("`{to}` is an earlier step; after the chat a flow can only jump forward"),
                    );
                }
                Some(target) if !flow.is_after(place) && flow.is_after(target) && to != CLOSED => {
                    note(
                        "next",
                        format!("`{to}` runs after the chat; use `next = \"{CLOSED}\"` to end the chat"),
                    );
                }
                Some(_) => {}
            }
        }
        let is_misplaced = if flow.is_after(place) {
            matches!(step.verb, StepAction::Bot(_) | StepAction::Close(_))
        } else {
            step.verb == StepAction::Wait(Pause::WrapUp)
        };
        if is_misplaced {
            let side = if flow.is_after(place) { "before" } else { "after" };
            note("step", format!("is allowed only {side} the step `{CLOSED}`"));
        }
        let talks = matches!(&step.verb, StepAction::Queue(line) if line.bot.is_some() || !line.announce.0.is_empty());
        if talks && flow.is_after(place) {
            note("queue", "`announce` and `bot` are not allowed after the chat".into());
        }
        if loops_without_waiting(&flow, place) {
            note("step", "loops back to itself without waiting; add a `wait` step".into());
        }
    }
    problems
}

/// Whether a step can reach itself through steps that may all end immediately.
fn loops_without_waiting(flow: &Flow, from: usize) -> bool {
    let (mut to_see, mut seen) = (vec![from], BTreeSet::new());
    while let Some(place) = to_see.pop() {
        let step = &flow.steps[place];
        let below = Some(place + 1).filter(|next| *next < flow.steps.len());
        // A full queue ends its step immediately.
        let passes = step.verb.is_instant() || matches!(step.verb, StepAction::Queue(_));
        let mut next: Vec<usize> = below.filter(|_| step.condition.is_some()).into_iter().collect();
        if passes && !matches!(step.verb, StepAction::Close(_)) {
            next.extend(step.on.values().chain(&step.next).filter_map(|name| flow.find(name)));
            next.extend(below.filter(|_| step.next.is_none()));
        }
        if next.contains(&from) {
            return true;
        }
        to_see.extend(next.into_iter().filter(|place| seen.insert(*place)));
    }
    false
}

/// Names that are probably misspelled. Earlier releases accepted them, and the flow still runs.
pub(in crate::center) fn warnings(steps: &[Placed], center: &Center) -> Vec<Problem> {
    let mut warnings = Vec::new();
    for Placed { step, at } in steps {
        warnings.extend(unreachable_branches(step).into_iter().map(|message| problem(at, "on", message)));
        if matches!(&step.verb, StepAction::Ask(ask) if ask.choices.iter().any(|choice| is_template(choice)))
        {
            warnings.push(problem(at, "choices", "placeholders in choices are not filled in".into()));
        }
        for source in step.templates() {
            let hours =
                arguments_of("open", source).into_iter().filter(|name| !center.hours.contains_key(name));
            let queues =
                arguments_of("queue", source).into_iter().filter(|name| !center.queues.contains_key(name));
            let unknown =
                hours.map(|name| format!("hours.{name}")).chain(queues.map(|name| format!("queue.{name}")));
            warnings.extend(
                unknown.map(|table| at.problem(format!("refers to [{table}], which is not defined"))),
            );
        }
    }
    warnings
}

fn unreachable_branches(step: &Step) -> Vec<String> {
    let StepAction::Ask(ask) = &step.verb else { return Vec::new() };
    let answers = ask.choices.iter().map(String::as_str).chain(ask.choices.is_empty().then_some(ANSWERED));
    let results: Vec<&str> = answers.chain([OTHER, "timeout", "left"]).collect();
    let unknown = step.on.keys().filter(|result| !results.contains(&result.as_str()));
    unknown
        .map(|result| {
            format!("`{result}` is never a result of this step{}", hint(result, results.iter().copied()))
        })
        .collect()
}
