//! Derive macros of `holdfast-core`. The generated code refers to that crate as `crate`.
