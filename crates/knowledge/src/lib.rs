//! Imports and searches Holdfast's help articles, and checks the answers that a model generates from them.
//! This crate does not depend on the configuration, the store or a model server.
//!
//! Its dependencies in this workspace are `spreadsheet` and `text`. Start reading at `index.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `article`, `passages` | An article, its limits and its parts |
//! | [`catalog`] | One version of all articles, and the changes that produce the next version |
//! | [`html`], `hidden`, [`import`], `tables` | Read articles from imported files |
//! | `audience`, `markup` | Decide who may read an article; remove HTML and the markup of site generators |
//! | [`index`], `keywords`, `question`, `terms`, [`vectors`] | Rank articles by keywords and embeddings |
//! | [`answer`], [`placeholders`] | Check the text that a language model generated |
//! | [`texts`] | The bot's built-in messages |
//! | [`eval`] | Measures retrieval and answers against labelled questions |

pub mod answer;
mod article;
mod audience;
pub mod catalog;
pub mod eval;
mod hidden;
pub mod html;
pub mod import;
pub mod index;
mod keywords;
mod markup;
mod passages;
pub mod placeholders;
mod question;
mod tables;
mod terms;
pub mod texts;
pub mod vectors;

pub use article::{Article, ArticleError, Hash};
pub use audience::Concern;
