//! Retention, legal holds, erasure requests and certificates of Holdfast.

pub mod api;
