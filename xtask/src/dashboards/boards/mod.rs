//! The dashboards, one per file. Each file lists its rows from top to bottom, and each row's panels from left
//! to right. A panel has a title, a unit, a description and queries. Each query has a legend. The queries
//! here omit the label filters that select a cluster, because the JSON generator adds those filters.

mod cassandra;
mod messaging;
mod node;
mod overview;
mod ownership;
mod records;
mod routing;
mod sends;

use super::panel::Board;

/// All dashboards, in the order in which the documentation lists them.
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
