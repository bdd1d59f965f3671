//! `[unit.NAME]`: a part of the company.

use crate::center::reader::Section;
use crate::center::reader::formats::{Choice, CodeList, List, Reference, TITLE};

/// A part of the company.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Unit {
    /// Display name.
    #[key(TITLE, required)]
    pub title: String,
    /// Suggested reasons for an agent who is not ready, such as `break`. Agents may also enter another.
    #[key(CodeList)]
    pub reasons: Vec<String>,
    /// With `shown`, agents see that a supervisor is monitoring a chat, but not who it is.
    #[key(Choice(&[("silent", Monitoring::Silent), ("shown", Monitoring::Shown)]))]
    pub monitoring: Monitoring,
    /// Other units whose contacts and contact history this unit's staff may also read.
    #[key(List(Reference("unit")))]
    pub reads: Vec<String>,
}

/// Whether agents see that a supervisor is monitoring a chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Monitoring {
    #[default]
    Silent,
    /// They do, but not who it is.
    Shown,
}
