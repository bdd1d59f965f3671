//! Holdfast's help articles: import, retrieval and the checks of generated answers.
