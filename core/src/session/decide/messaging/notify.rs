//! The rules of push notifications and resume email.
