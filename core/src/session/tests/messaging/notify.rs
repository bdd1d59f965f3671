//! Tests of push notifications and resume email.
