//! Edits Holdfast's configuration text, redacts its secrets and compares versions.
