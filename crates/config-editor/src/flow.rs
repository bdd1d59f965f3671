//! Converts between the text of a flow and its steps as values, which forms edit. The steps need not be valid.

use holdfast_config::center::toml_key;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::document::Document;
use crate::edit::{Finding, check_value};
use crate::outline::ParsedToml;
use crate::schema::entry_path;
use crate::values::{self, ConfigTable};

/// The key with which a renamed step states its name in the text. It is not written.
const RENAMED_FROM_KEY: &str = "renamed_from";

/// One flow in both forms.
#[derive(Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct FlowText {
    pub toml: String,
    #[schema(value_type = Vec<ConfigTable>)]
    pub steps: Value,
}

impl FlowText {
    /// Reads a text that defines only the named flow.
    ///
    /// # Errors
    /// It is not TOML, or defines something else.
    pub fn parse(name: &str, text: &str) -> Result<Self, Finding> {
        let path = entry_path("flow", name);
        let flow = ParsedToml::parse(text)
            .map_err(|(line, reason)| Finding { line: Some(line), ..Finding::new(reason) })?;
        let is_alone =
            |table: Option<&Value>| table.and_then(Value::as_object).is_some_and(|table| table.len() == 1);
        let document = Document::parse(&flow.text);
        let steps = values::get(&flow.values, &path)
            .filter(|steps| steps.is_array() && document.tables_text(&path).is_some());
        let is_flow = is_alone(Some(&flow.values))
            && is_alone(flow.values.get(&path[0]))
            && document.tables_text(&path[..1]).is_none();
        let Some(steps) = steps.filter(|_| is_flow).cloned() else {
            let header = format!("[[flow.{}]]", toml_key(name));
            return Err(Finding::new(format!("must consist of steps that each start with {header}")));
        };
        check_value(&steps, 0).map_err(Finding::new)?;
        Ok(Self { toml: flow.text, steps })
    }

    /// Writes steps into a flow's text, which may be empty. A step that remains keeps its comments, also if it
    /// is moved or renamed. Without `steps`, it is [`Self::parse`].
    ///
    /// # Errors
    /// The text is not that of the flow, or the steps are not a list of tables.
    pub fn merge(name: &str, text: &str, steps: Option<&Value>) -> Result<Self, Finding> {
        let Some(steps) = steps else { return Self::parse(name, text) };
        check_value(steps, 0).map_err(Finding::new)?;
        let tables = steps.as_array().filter(|all| !all.is_empty() && all.iter().all(Value::is_object));
        let mut new =
            tables.ok_or_else(|| Finding::new("`steps` must be a list of one or more tables"))?.clone();
        let empty = Self { toml: String::new(), steps: Value::Null };
        let old = if text.is_empty() { empty } else { Self::parse(name, text)? };
        if old.steps == *steps {
            return Ok(old);
        }
        let old_steps = old.steps.as_array().map(Vec::as_slice).unwrap_or_default();
        let pairs = pair_steps(old_steps, &mut new);
        let mut document = Document::parse(&old.toml);
        document.assign_steps(&entry_path("flow", name), old_steps, new.as_slice(), pairs);
        Self::parse(name, &document.into_text())
    }
}

/// For each new step, the old one that it continues. Renamed steps choose first, because another step may have
/// taken their name.
fn pair_steps(old: &[Value], new: &mut [Value]) -> Vec<Option<usize>> {
    let mut unused: Vec<usize> = (0..old.len()).collect();
    let mut take = |name: &Value| {
        let position = unused.iter().position(|index| old[*index]["step"] == *name)?;
        Some(unused.remove(position))
    };
    let renamed: Vec<Option<usize>> =
        new.iter_mut().map(|step| take(&step.as_object_mut()?.remove(RENAMED_FROM_KEY)?)).collect();
    renamed.into_iter().zip(new.iter()).map(|(index, step)| index.or_else(|| take(&step["step"]))).collect()
}
