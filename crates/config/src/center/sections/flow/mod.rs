//! Custom flows: their steps as data, and the checks of a flow as a whole.

mod actions;
pub mod answers;
mod check;
pub(in crate::center) mod formats;
pub mod steps;
pub mod survey;

use std::collections::BTreeMap;

pub(in crate::center) use self::check::check;
use self::steps::{Flow, Step};
use crate::center::reader::formats::{read_items, read_named};
use crate::center::reader::{ExportedValue, Format, Input, SecretVisitor, Section as _, Shape};
pub use crate::center::templates;
use crate::center::values::TABLE_NAME_RULE;

const STEPS_MAX: usize = 500;

pub(super) struct FlowsFormat;

impl Format for FlowsFormat {
    type Value = BTreeMap<String, Flow>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        let is_flow = |value: &toml::de::DeValue<'_>| {
            value.as_array().is_some_and(|steps| (1..=STEPS_MAX).contains(&steps.len()))
        };
        read_named(input, "lists such as [[flow.name]]", Some(TABLE_NAME_RULE), is_flow, |flow| {
            if !is_flow(flow.value) {
                return flow.wrong_type(format!("1 to {STEPS_MAX} tables such as [[flow.name]]"));
            }
            let mut locations = Vec::new();
            let steps = read_items(flow, |_, _, step| locations.push(step.input.location()));
            flow.findings.step_locations.insert(flow.name.to_owned(), locations);
            Some(Flow { steps })
        })
    }

    /// The form that a diff compares: the order of each flow's steps, and each step by name.
    fn write(&self, flows: &Self::Value) -> ExportedValue {
        let mut tables = Vec::new();
        for (name, Flow { steps }) in flows {
            let order = ExportedValue::list(steps.iter().map(|step| ExportedValue::text(&step.name)));
            tables.push((name.clone(), vec![("order", Some(order))]));
            tables.extend(steps.iter().map(|step| (format!("{name}.{}", step.name), step.keys())));
        }
        ExportedValue::Tables(tables)
    }

    fn shape(&self) -> Shape {
        Shape::NamedTables(
            Box::new(Shape::TableList(Step::info(), STEPS_MAX)),
            Some(TABLE_NAME_RULE.pattern()),
        )
    }

    fn merge(&self, old: &mut Self::Value, new: Self::Value) {
        old.extend(new);
    }

    fn visit_secrets(&self, flows: &mut Self::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        flows.retain(|name, flow| {
            visitor.within(name, |visitor| visitor.each(&mut flow.steps, Step::visit_secrets))
        });
        true
    }
}
