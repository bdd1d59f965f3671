//! Tests of what the channel has reported.
