//! The JSON Schema of an action's arguments, and their canonical form.

use boon::{Compiler, ErrorKind, SchemaIndex, Schemas, SchemeUrlLoader, ValidationError};
use serde_json::{Map, Value};

use super::schema_cost::{check_compile_cost, is_validation_affordable};
use crate::center::reader::formats::Text;
use crate::center::reader::{ExportedValue, Format, Input, Shape};

/// The size of a proposer's arguments, as JSON text.
pub const ARGUMENTS_BYTES_MAX: usize = 8 * 1024;
const SCHEMA_BYTES_MAX: usize = 16 * 1024;
const PROBLEM_BYTES_MAX: usize = 512;
/// Up to here, a floating-point number represents every integer.
const EXACT_INTEGER_MAX: f64 = (1u64 << 53) as f64;
const SCHEMA_URL: &str = "holdfast:///parameters";

/// The schema of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameters {
    text: String,
    json: Value,
    /// Why a stored schema is not compiled. It then accepts no arguments.
    over_limit_reason: Option<String>,
}

pub(super) struct ParametersFormat;

impl Format for ParametersFormat {
    type Value = Parameters;

    fn read(&self, input: &mut Input<'_>) -> Option<Parameters> {
        let text = Text(SCHEMA_BYTES_MAX).read(input)?;
        let parameters =
            Parameters::parse(text).map_or_else(|problem| input.invalid(truncate_problem(problem)), Some)?;
        parameters.over_limit_reason.iter().for_each(|problem| input.reject_if_new(problem));
        Some(parameters)
    }

    fn write(&self, value: &Parameters) -> ExportedValue {
        ExportedValue::text(&value.text)
    }

    fn shape(&self) -> Shape {
        Text(SCHEMA_BYTES_MAX).shape()
    }
}

impl Default for Parameters {
    fn default() -> Self {
        let json = serde_json::json!({"properties": {}, "type": "object"});
        Self { text: json.to_string(), json, over_limit_reason: None }
    }
}

impl Parameters {
    fn parse(text: String) -> Result<Self, String> {
        let json: Value = serde_json::from_str(&text).map_err(|error| format!("is invalid JSON: {error}"))?;
        if json["type"] != "object" {
            return Err("must be a JSON Schema with \"type\": \"object\"".to_owned());
        }
        let over_limit_reason = check_compile_cost(&json).err();
        if over_limit_reason.is_none() {
            compile(&json)?;
        }
        Ok(Self { text, json, over_limit_reason })
    }

    /// The schema as it is configured.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The schema without the bound arguments.
    #[must_use]
    pub const fn json(&self) -> &Value {
        &self.json
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.json["properties"].as_object().into_iter().flatten().map(|(name, _)| name.as_str())
    }

    pub(super) fn remove(&mut self, name: &str) {
        if let Some(Value::Object(properties)) = self.json.get_mut("properties") {
            properties.retain(|own, _| own != name);
        }
        if let Some(Value::Array(required)) = self.json.get_mut("required") {
            required.retain(|own| own != name);
        }
    }

    /// An undeclared argument is always rejected, because nobody would be asked to confirm it.
    pub(super) fn check(&self, arguments: &Map<String, Value>) -> Result<(), String> {
        if !arguments.keys().all(|name| self.names().any(|known| known == name)) {
            let names: Vec<_> = self.names().collect();
            return Err(truncate_problem(format!("unknown argument; expected only [{}]", names.join(", "))));
        }
        let compiled = self.over_limit_reason.clone().map_or_else(|| compile(&self.json), Err);
        let (schemas, index) = compiled.map_err(|problem| format!("the schema {problem}"))?;
        let instance = Value::Object(arguments.clone());
        if !is_validation_affordable(&self.json, &instance) {
            return Err(
                "the arguments take too many steps to validate; send fewer or flatter values".to_owned()
            );
        }
        schemas.validate(&instance, index).map_err(|error| {
            let mut problems = Vec::new();
            collect_problems(&error, &mut problems);
            // The validator's order is random.
            problems.sort();
            problems.dedup();
            truncate_problem(problems.join("; "))
        })
    }
}

fn compile(schema: &Value) -> Result<(Schemas, SchemaIndex), String> {
    let mut compiler = Compiler::new();
    // The default loader would read the files that a `$ref` names.
    compiler.use_loader(Box::new(SchemeUrlLoader::new()));
    let mut schemas = Schemas::new();
    let explain = |error: boon::CompileError| {
        let detail = format!("{error:#}").split_whitespace().collect::<Vec<_>>().join(" ");
        format!("must be a valid JSON Schema without external references: {detail}")
    };
    compiler.add_resource(SCHEMA_URL, schema.clone()).map_err(explain)?;
    let index = compiler.compile(SCHEMA_URL, &mut schemas).map_err(explain)?;
    Ok((schemas, index))
}

/// Lists the innermost errors. The validator's own message is used only where it quotes no value.
fn collect_problems(error: &ValidationError<'_, '_>, problems: &mut Vec<String>) {
    if !error.causes.is_empty() {
        return error.causes.iter().for_each(|cause| collect_problems(cause, problems));
    }
    let problem = match &error.kind {
        ErrorKind::Required { .. } | ErrorKind::Type { .. } | ErrorKind::Enum { .. } => {
            error.kind.to_string()
        }
        ErrorKind::Minimum { want, .. } => format!("must be at least {want}"),
        ErrorKind::Maximum { want, .. } => format!("must be at most {want}"),
        ErrorKind::ExclusiveMinimum { want, .. } => format!("must be more than {want}"),
        ErrorKind::ExclusiveMaximum { want, .. } => format!("must be less than {want}"),
        ErrorKind::MultipleOf { want, .. } => format!("must be a multiple of {want}"),
        ErrorKind::MinLength { want, .. } => format!("must have at least {want} characters"),
        ErrorKind::MaxLength { want, .. } => format!("must have at most {want} characters"),
        ErrorKind::MinItems { want, .. } => format!("must have at least {want} entries"),
        ErrorKind::MaxItems { want, .. } => format!("must have at most {want} entries"),
        ErrorKind::Pattern { want, .. } => format!("must have the form {want}"),
        other => match other.keyword_path() {
            Some(path) => format!("is not allowed by the parameter's `{}`", path.keyword),
            None => "is not allowed".to_owned(),
        },
    };
    problems.push(format!("arguments{}: {problem}", error.instance_location));
}

fn truncate_problem(mut problem: String) -> String {
    problem.truncate(problem.floor_char_boundary(PROBLEM_BYTES_MAX));
    problem
}

/// Parses arguments into their canonical form, in which equal values have the same text: keys are sorted and
/// unique, and `20.0` is `20`. A blank text has no arguments.
///
/// # Errors
/// If the text is too long, or is not a JSON object.
pub fn parse_arguments(json: &str) -> Result<Map<String, Value>, String> {
    if json.len() > ARGUMENTS_BYTES_MAX {
        return Err(format!("the arguments must be at most {ARGUMENTS_BYTES_MAX} bytes, not {}", json.len()));
    }
    let mut value =
        serde_json::from_str(if json.trim().is_empty() { "{}" } else { json }).unwrap_or_default();
    normalize(&mut value);
    match value {
        Value::Object(arguments) => Ok(arguments),
        _ => Err("the arguments must be a JSON object".to_owned()),
    }
}

fn normalize(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.sort_keys();
            members.values_mut().for_each(normalize);
        }
        Value::Array(items) => items.iter_mut().for_each(normalize),
        Value::Number(number) if number.is_f64() => {
            let whole = number.as_f64().filter(|it| it.fract() == 0.0 && it.abs() < EXACT_INTEGER_MAX);
            if let Some(whole) = whole {
                *number = (whole as i64).into();
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
