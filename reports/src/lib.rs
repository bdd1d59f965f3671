//! Report arithmetic. It has no chat logic and does no I/O.

pub mod table;
