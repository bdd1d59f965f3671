//! Derives statistics from journals, stores them and answers reports.

pub mod rows;
