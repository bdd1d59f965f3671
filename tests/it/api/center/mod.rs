//! The contact-center features, one module each.

mod asynchronous;
mod capacity;
mod collaboration;
mod contacts;
mod embedding;
mod replay;
mod routing;
mod scenes;
mod tags;
