//! Checks a template when it is saved: syntax, names, and a trial run against the limits.

use std::collections::BTreeSet;

use holdfast_text::normalize::did_you_mean;
use minijinja::machinery::Instruction;
use minijinja::tests::{is_filter, is_test};

use super::program::{Environments, Program};
use super::{FUEL_MAX, FuelBudget, TemplateContext, TemplateError, is_template};

pub(super) const BUILT_IN_NAMES: [&str; 4] = ["range", "dict", "namespace", "loop"];
/// The function of conditions that tests the customer's language: `speaks('fr')` also holds for `fr-FR`.
pub const SPEAKS_FUNCTION: &str = "speaks";
/// Variables whose keys are free.
const MAP_VARIABLES: [&str; 4] = ["contact", "customer", "staff", "system"];
const LOOKUP_FUNCTIONS: [&str; 2] = ["open", "queue"];
const NOW_FIELDS: [&str; 3] = ["hour", "weekday", "date"];
const QUEUE_FIELDS: [&str; 4] = ["waiting", "staffed", "free", "wait_s"];
const PREVIOUS_FIELDS: [&str; 3] = ["agent", "nick", "at"];

/// The variables that a kind of template may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateKind {
    /// Flow steps and service texts.
    Flow,
    StandardResponse,
    /// Rules. They lack the live figures of queues, which a backtest could not reproduce.
    Rule,
}

impl TemplateKind {
    fn variable_names(self) -> impl Iterator<Item = &'static str> + Clone {
        let own = match self {
            Self::Flow => {
                "nick identity service language disposition last_agent last_nick why result now open queue \
                 session contact_id previous tags contact_tags position wait_minutes"
            }
            Self::Rule => {
                "nick identity service language disposition last_agent last_nick now open session contact_id \
                 previous tags contact_tags channel assignee bulk first_name"
            }
            Self::StandardResponse => "nick first_name agent identity service",
        };
        own.split(' ').chain(MAP_VARIABLES)
    }

    /// Values for a trial run.
    fn sample_context(self) -> TemplateContext {
        let mut context = TemplateContext::default();
        self.variable_names().for_each(|name| context.put(name, "x"));
        MAP_VARIABLES.iter().for_each(|name| context.put_map::<String>(name, []));
        LOOKUP_FUNCTIONS.iter().for_each(|name| context.put_lookup(name, Default::default()));
        context
    }
}

/// Checks a text that may be a template.
///
/// # Errors
/// The first mistake.
pub fn check_text(text: &str, kind: TemplateKind, budget: &mut FuelBudget) -> Result<(), TemplateError> {
    if is_template(text) { check(&Program::template(text)?, kind, &[], budget) } else { Ok(()) }
}

/// Checks the condition of a flow step.
///
/// # Errors
/// The first mistake.
pub fn check_condition(condition: &str, budget: &mut FuelBudget) -> Result<(), TemplateError> {
    check(&Program::condition(condition)?, TemplateKind::Flow, &[SPEAKS_FUNCTION], budget)
}

/// Checks the condition of a rule.
///
/// # Errors
/// The first mistake.
pub fn check_rule_condition(condition: &str, budget: &mut FuelBudget) -> Result<(), TemplateError> {
    check(&Program::condition(condition)?, TemplateKind::Rule, &[SPEAKS_FUNCTION], budget)
}

/// The literal names that a template or condition passes to a function, such as `office` in `open('office')`.
#[must_use]
pub fn literal_arguments(function: &str, source: &str) -> Vec<String> {
    if !source.contains(function) {
        return Vec::new();
    }
    let program = if is_template(source) { Program::template(source) } else { Program::condition(source) };
    let instructions = program.map(|program| program.instructions).unwrap_or_default();
    let argument = |pair: &[Instruction<'_>]| match pair {
        [Instruction::LoadConst(value), Instruction::CallFunction(name, Some(1))] if *name == function => {
            value.as_str().map(str::to_owned)
        }
        _ => None,
    };
    instructions.windows(2).filter_map(argument).collect()
}

/// The variables and functions that a condition reads, and their fields in the form `customer.tier`.
#[must_use]
pub fn names_read(condition: &str) -> BTreeSet<String> {
    let Ok(program) = Program::condition(condition) else { return BTreeSet::new() };
    let fields = program.instructions.windows(2).filter_map(|pair| match pair {
        [Instruction::Lookup(name), Instruction::GetAttr(field)] => Some(format!("{name}.{field}")),
        [Instruction::Lookup(name), Instruction::LoadConst(key)] => Some(format!("{name}.{key}")),
        _ => None,
    });
    program.free_variables().into_iter().map(str::to_owned).chain(fields).collect()
}

fn check(
    program: &Program<'_>,
    kind: TemplateKind,
    functions: &[&str],
    budget: &mut FuelBudget,
) -> Result<(), TemplateError> {
    let used = program.free_variables();
    let is_known = |name: &str| {
        functions.contains(&name) || kind.variable_names().chain(BUILT_IN_NAMES).any(|known| known == name)
    };
    if let Some(name) = used.iter().find(|name| !is_known(name)) {
        let hint = did_you_mean(name, kind.variable_names());
        let all = kind.variable_names().collect::<Vec<_>>().join(", ");
        return Err(TemplateError::UnknownName(format!(
            "unknown variable `{name}`{hint} (available: {all})"
        )));
    }
    if let Some(message) = unknown_operation(program).or_else(|| unknown_field(program, &used)) {
        return Err(TemplateError::UnknownName(message));
    }
    let has_all_fuel = budget.available() == FUEL_MAX;
    let before = *budget;
    match program.run(&Environments::get().text, &kind.sample_context(), budget) {
        Err(error @ (TemplateError::LimitExceeded(_) | TemplateError::Unsupported(_))) => Err(error),
        Err(error @ TemplateError::OutOfFuel) if has_all_fuel => Err(error),
        // The sample lacks a value that a conversation may have. That must not use up the other trials.
        Err(TemplateError::Failed(_)) => {
            *budget = before;
            budget.spend(before.available() / 10);
            Ok(())
        }
        Ok(_) | Err(_) => Ok(()),
    }
}

pub(super) fn unknown_operation(program: &Program<'_>) -> Option<String> {
    let state = Environments::get().text.empty_state();
    program.instructions.iter().find_map(|instruction| match instruction {
        Instruction::ApplyFilter(name, ..) if !is_filter(&state, name) => {
            Some(format!("unknown filter `{name}`"))
        }
        Instruction::PerformTest(name, ..) if !is_test(&state, name) => {
            Some(format!("unknown test `{name}`"))
        }
        Instruction::CallMethod(name, _) if *name != "cycle" => {
            Some(format!("unknown method `{name}`; use a filter, as in `nick | upper`"))
        }
        _ => None,
    })
}

/// Finds a field that can never have a value, such as `agent.name` or `now.hours`.
fn unknown_field(program: &Program<'_>, used: &BTreeSet<&str>) -> Option<String> {
    let is_free =
        |name: &str| !used.contains(name) || MAP_VARIABLES.contains(&name) || BUILT_IN_NAMES.contains(&name);
    program.instructions.windows(2).find_map(|pair| {
        let (name, field, fields): (_, _, &[&str]) = match pair {
            [Instruction::Lookup(name), Instruction::GetAttr(_)] if is_free(name) => return None,
            [Instruction::Lookup("now"), Instruction::GetAttr(field)] => ("now", field, &NOW_FIELDS),
            [Instruction::Lookup("previous"), Instruction::GetAttr(field)] => {
                ("previous", field, &PREVIOUS_FIELDS)
            }
            [Instruction::Lookup(name), Instruction::GetAttr(field)] => (*name, field, &[]),
            [Instruction::CallFunction("queue", _), Instruction::GetAttr(field)] => {
                ("queue(…)", field, &QUEUE_FIELDS)
            }
            _ => return None,
        };
        let available = match fields {
            [] => format!("`{name}` has no fields"),
            _ => format!("available: {}", fields.join(", ")),
        };
        (!fields.contains(field)).then(|| format!("unknown field `{name}.{field}` ({available})"))
    })
}
