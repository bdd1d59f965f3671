//! Tests of delivery targets and their progress.
