//! Tests of the pure rules of contacts.
