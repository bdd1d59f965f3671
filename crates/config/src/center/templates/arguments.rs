//! The templates and conditions of actions. Their only variable is `args`.

use std::sync::LazyLock;

use holdfast_base::limits;
use minijinja::UndefinedBehavior;
use minijinja::machinery::Instruction;
use regex::Regex;
use serde_json::{Map, Value as Json};

use super::check::{BUILT_IN_NAMES, unknown_operation};
use super::program::{Environments, Program};
use super::{FuelBudget, TemplateContext, TemplateError, Value, map_value};

const ARGS: &str = "args";

/// Checks a template or condition, and returns the arguments that it names.
pub fn check(
    source: &str,
    is_condition: bool,
    budget: &mut FuelBudget,
) -> Result<Vec<String>, TemplateError> {
    let program = if is_condition { Program::condition(source)? } else { Program::template(source)? };
    let unknown =
        program.free_variables().into_iter().find(|name| *name != ARGS && !BUILT_IN_NAMES.contains(name));
    let unknown = unknown.map(|name| format!("unknown variable `{name}` (available: {ARGS})"));
    if let Some(message) = unknown.or_else(|| unknown_operation(&program)) {
        return Err(TemplateError::UnknownName(message));
    }
    if let Err(error @ (TemplateError::LimitExceeded(_) | TemplateError::Unsupported(_))) =
        program.run(&Environments::get().text, &context(&Map::new()), budget)
    {
        return Err(error);
    }
    let named = program.instructions.windows(2).filter_map(|pair| match pair {
        [Instruction::Lookup(ARGS), Instruction::GetAttr(name)] => Some((*name).to_owned()),
        _ => None,
    });
    Ok(named.collect())
}

/// Renders a message to the customer. A value cannot add lines or Markdown to it.
pub fn render(template: &str, arguments: &Map<String, Json>) -> Result<String, TemplateError> {
    let text = context(arguments).render_markdown(template, &mut FuelBudget::default())?;
    if text.trim().is_empty() || text.len() > limits::TEXT_BYTES / 2 {
        return Err(TemplateError::LimitExceeded("the message is empty or too long".to_owned()));
    }
    Ok(pad_cents(&text))
}

/// JSON does not tell 89.90 from 89.9, so an amount next to a currency gets its second decimal back.
fn pad_cents(text: &str) -> String {
    static AMOUNT: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"((?:\p{Sc}|\b[A-Z]{3}\s)\s?\d+\.\d)\b|(\b\d+\.\d)(\s?(?:\p{Sc}|[A-Z]{3}\b))")
            .expect("the pattern is valid")
    });
    AMOUNT.replace_all(text, "${1}${2}0${3}").into_owned()
}

/// Evaluates a condition. Comparing an absent argument is an error, so that omitting an optional amount does
/// not avoid a limit on it.
pub fn evaluate(condition: &str, arguments: &Map<String, Json>) -> Result<bool, TemplateError> {
    let mut environment = Environments::get().text.clone();
    environment.set_undefined_behavior(UndefinedBehavior::SemiStrict);
    let context = context(arguments);
    Ok(Program::condition(condition)?.run(&environment, &context, &mut FuelBudget::default())?.is_true)
}

fn context(arguments: &Map<String, Json>) -> TemplateContext {
    let mut context = TemplateContext::default();
    context.put(ARGS, object_value(arguments));
    context
}

/// A member that is `null` counts as absent.
fn object_value(members: &Map<String, Json>) -> Value {
    map_value(
        members
            .iter()
            .filter(|(_, json)| !json.is_null())
            .map(|(key, json)| (key.clone(), template_value(json))),
    )
}

fn template_value(json: &Json) -> Value {
    match json {
        Json::Null => Value::UNDEFINED,
        Json::Bool(flag) => (*flag).into(),
        Json::Number(number) => {
            number.as_i128().map_or_else(|| number.as_f64().unwrap_or_default().into(), Value::from)
        }
        Json::String(string) => string.as_str().into(),
        Json::Array(items) => items.iter().map(template_value).collect::<Vec<_>>().into(),
        Json::Object(members) => object_value(members),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_next_to_a_currency_has_two_decimals() {
        let arguments = Map::from_iter([("amount".to_owned(), 89.9.into())]);
        let template = "€{{ args.amount }}, {{ args.amount }} EUR, {{ args.amount }} kg or $4.95?";
        assert_eq!(render(template, &arguments).unwrap(), "€89.90, 89.90 EUR, 89.9 kg or $4.95?");
    }
}
