//! The embedded full-text index. It has no chat logic.
