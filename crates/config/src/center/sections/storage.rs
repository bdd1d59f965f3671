//! `[storage]`: raises the storage level of an upgraded installation.

use crate::center::level::NEWEST;
use crate::center::reader::formats::Integer;
use crate::center::reader::{Section, Table};

/// Files of earlier releases name levels from this one on.
const LOWEST_ACCEPTED: u32 = 4;

/// The storage level that the operator asks for.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Storage {
    /// The lowest storage level to use. It never falls, and older releases can no longer open the store.
    #[key(Integer(LOWEST_ACCEPTED..=NEWEST), default = LOWEST_ACCEPTED)]
    pub level: u32,
}

impl Storage {
    fn validate(&self, table: &mut Table<'_>) {
        table.input_at("level").require_level(self.level);
    }
}
