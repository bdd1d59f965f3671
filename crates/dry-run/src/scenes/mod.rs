//! Runs the conversation's state machine on a simulated clock, without a store or network. `holdfast flow test`
//! plays written scenes with it, and the console its trial chat.

pub mod play;
pub mod scene;
