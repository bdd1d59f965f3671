//! Checks of the contact center configuration: its JSON Schema and its reference page.

mod reference;
mod schema;
