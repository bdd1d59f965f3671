//! The dashboards, each in a file that reads as it looks: rows from top to bottom, panels from left to right. A panel is a name
//! with its unit, what it tells, and its queries with the names of their lines. Labels of the cluster are put in later.

mod cassandra;
mod messaging;
mod node;
mod overview;
mod ownership;
mod records;
mod routing;
mod sends;

use super::panel::Board;

/// All of them, in the order of the documentation.
pub const ALL: [Board; 8] = [
    overview::BOARD,
    sends::BOARD,
    ownership::BOARD,
    routing::BOARD,
    messaging::BOARD,
    records::BOARD,
    cassandra::BOARD,
    node::BOARD,
];
