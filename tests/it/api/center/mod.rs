//! The contact-center features, one module each.

mod collaboration;
mod contacts;
mod embedding;
mod tags;
