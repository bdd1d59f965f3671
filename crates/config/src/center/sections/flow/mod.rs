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
use crate::center::reader::{Format, Input, SecretVisitor, Section as _, Shape, Written};
pub use crate::center::templates;
use crate::center::values::NAME;

const STEPS_MAX: usize = 500;

/// The format of the section `flow`: lists of steps by name.
pub(super) struct Flows;

impl Format for Flows {
    type Value = BTreeMap<String, Flow>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        let is_flow = |value: &toml::de::DeValue<'_>| {
            value.as_array().is_some_and(|steps| (1..=STEPS_MAX).contains(&steps.len()))
        };
        read_named(input, "lists such as [[flow.name]]", Some(NAME), is_flow, |flow| {
            if !is_flow(flow.value) {
                return flow.expected(format!("1 to {STEPS_MAX} tables such as [[flow.name]]"));
            }
            let mut locations = Vec::new();
            let steps = read_items(flow, |_, _, step| locations.push(step.input.location()));
            flow.findings.steps.insert(flow.name.to_owned(), locations);
            Some(Flow { steps })
        })
    }

    /// The form that a diff compares: the order of each flow's steps, and each step by name.
    fn write(&self, flows: &Self::Value) -> Written {
        let mut tables = Vec::new();
        for (name, Flow { steps }) in flows {
            let order = Written::list(steps.iter().map(|step| Written::text(&step.name)));
            tables.push((name.clone(), vec![("order", Some(order))]));
            tables.extend(steps.iter().map(|step| (format!("{name}.{}", step.name), step.keys())));
        }
        Written::Tables(tables)
    }

    fn shape(&self) -> Shape {
        Shape::Named(Box::new(Shape::Items(Step::info(), STEPS_MAX)), Some(NAME.pattern()))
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
