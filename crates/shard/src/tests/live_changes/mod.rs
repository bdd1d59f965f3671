//! Tests of changes to the configuration or the clock while conversations are open and agents are signed in.

mod center;
mod clock;
mod former;
