//! The ownership and journal protocol as a model that is searched to its end, breadth first, so that a counterexample is the
//! shortest there is. It decides with the journal's own functions (`adopt`, `claim`, `Window`, `Ids`, `stamp`), so that model
//! and product cannot drift apart. Two models: the journal, with generations and the map, and the lists; and both together. A third
//! covers erasure. Each rule has a switch that
//! breaks it, and a test that demands that the model then fails. Never touches a store.
//!
//! `cargo test --release -p holdfast-core --test model` searches the bounds of the protocol; a debug build searches smaller ones and says so.
//! Bounds that cannot be searched to their end are walked at random.
//! `HOLDFAST_MODEL_TRACES=dir` writes every counterexample as text, in the form that [`search`] describes.

mod erasure;
mod journal;
mod list;
mod search;
mod together;
