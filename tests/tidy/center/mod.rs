//! Checks of the contact center configuration: its module structure, its JSON Schema and its reference page.

mod cycles;
mod reference;
mod schema;
