//! Tests of the rules for sending on a channel.
