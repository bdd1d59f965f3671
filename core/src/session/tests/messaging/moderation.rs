//! Tests of retractions and blocks.
