//! Converts between Holdfast's messages and what a channel can display.

mod cards;
mod choices;
pub mod html;
pub mod markdown;
mod parts;
pub mod payload;
pub mod readable;
mod split;
pub mod text;

pub use split::split;
