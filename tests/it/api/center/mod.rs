//! The contact-center features, one module each.

mod embedding;
mod tags;
