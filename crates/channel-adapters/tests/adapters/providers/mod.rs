//! The open, Twilio, Apple, WeChat and X adapters, and SMS text.

mod apple;
mod open;
mod oracles;
mod properties;
mod rendering;
mod samples;
mod sms;
mod support;
mod twilio;
mod wechat;
mod x;
