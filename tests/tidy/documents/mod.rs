//! Checks of the documentation.

mod cited_tests;
mod commands;
pub mod generated;
mod links;
mod markdown;
mod openapi;
mod openapi_rules;
mod protocol;
mod shell;
mod style;
mod typed;
