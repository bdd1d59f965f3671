//! The contact center's configuration, as one versioned value. Pure: it is parsed from text, never read from
//! a file or the store.
//!
//! Each module uses only those above it:
//!
//! | Module | Purpose |
//! |---|---|
//! | `values`, `templates` | Durations, sizes, names, secrets and other values; the template language |
//! | `reader` | Reads, writes and describes any table; documents `#[derive(Section)]` |
//! | `sections` | [`Center`], and one file for each table of `center.toml` |
//! | `lookup`, `consistency`, `rule_checks`, `advice`, `secrets` | Queries, checks and warnings that span sections; resolves secrets |
//! | `parse`, `export`, `diff` | Text to configuration and back; differences |
//! | `level`, `catalog` | Which releases can read a configuration; the description of all keys |
//! | `version` | The row of a stored version: author, time and the hash of its text |
//! | `grants` | The access that a configuration grants |

mod advice;
mod brands;
mod catalog;
mod consistency;
mod defaults;
mod diff;
mod encoding;
mod export;
mod grants;
pub mod level;
mod lookup;
mod parse;
mod reader;
mod rule_checks;
mod secrets;
mod sections;
pub mod templates;
#[cfg(test)]
mod tests;
mod values;
pub mod version;

pub use catalog::keys;
pub use defaults::{PINNED_COMMENT, pin_defaults};
pub use diff::{Change, Difference, diff, discarded_changes};
pub use export::export;
pub use grants::Grant;
pub use lookup::find_by_typed_name;
pub use parse::{ParsedConfig, Source, parse, read};
pub use reader::{
    FormGroup, FormPlacement, KeyInfo, Origin, Problem, Shape, TableInfo, VariantInfo, built_in_names,
    toml_key,
};
pub use sections::contacts::{Contacts, IdentifyBy};
pub use sections::crm_link::CrmLink;
pub use sections::integrations::gms::{DuplicatePolicy, Gms, Upstream};
pub use sections::privacy::RETENTION_DELAY_DEFAULT_MS;
pub use sections::reports::{Reports, SURVEY_SCORES_MAX, Survey};
pub use sections::routing::Routing;
pub use sections::routing::deadlines::{OnMissedDeadline, ReplyDeadlines};
pub use sections::routing::hours::Hours;
pub use sections::routing::queue::{Overflow, Queue};
pub use sections::routing::skill::{SKILL_LEVEL_MAX, Skill, SkillLevels};
pub use sections::routing::workbin::Workbin;
pub use sections::rule::{AssigneeCondition, RULES_PER_SERVICE_MAX, Rule, Rules, SenderKind, Trigger};
pub use sections::service::appearance::{Appearance, Side};
pub use sections::service::asynchronous::{Asynchronous, PARK_FOR_MAX_MS};
pub use sections::service::features::{FeatureKeys, Features};
pub use sections::service::files::{FileRejection, FileRules, Files, FilesSent, ScanPolicy};
pub use sections::service::form::{FIELD_KINDS, FieldKind, FormField};
pub use sections::service::texts::{ServiceText, Texts};
pub use sections::service::timers::{OnUnanswered, Timers};
pub use sections::service::{AtClosing, Rate, Service};
pub use sections::staff::accounts::{AccountRules, SecondFactorRule};
pub use sections::staff::agent::Agent;
pub use sections::staff::api_key::ApiKey;
pub use sections::staff::roles::StaffRole;
pub use sections::staff::sign_in::{self, Group, PasswordAccess, SignIn, SsoUser};
pub use sections::staff::unit::{Monitoring, Unit};
pub use sections::tag::Tag;
pub use sections::{Center, flow, integrations, messaging};
pub use values::{
    AGENT_NAME_RULE, Secret, SecretFiles, TranslatedText, check_nesting, explain_errors, format_duration_ms,
    format_size, is_secret_file_name, parse_duration_ms, parse_size,
};
