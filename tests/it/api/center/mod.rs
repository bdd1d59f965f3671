//! The contact-center features, one module each.

mod collaboration;
mod embedding;
mod tags;
