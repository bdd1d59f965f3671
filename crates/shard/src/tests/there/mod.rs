//! People who are there already when something is changed: the configuration, or the clock.

mod center;
mod clock;
mod former;
