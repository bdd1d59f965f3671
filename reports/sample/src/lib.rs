//! Generates sample history by running the state machines on a virtual clock.
