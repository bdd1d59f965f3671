//! The contact-center features, one module each.

mod asynchronous;
mod capacity;
mod changes;
mod collaboration;
mod contacts;
mod devices;
mod edge_rights;
mod embedding;
mod fairness;
mod inbox;
mod replay;
mod routing;
mod scenes;
mod tags;
