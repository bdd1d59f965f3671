//! The systems that Holdfast is compared with in the same run, so that its figures are ratios: the disk,
//! PostgreSQL, Redis and ejabberd. Each server is a private instance on loopback that lives for one round.

mod daemon;
pub mod ejabberd;
pub mod fsync;
pub mod postgres;
pub mod redis;
pub mod round;
mod xmpp;
