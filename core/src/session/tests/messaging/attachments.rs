//! Tests of files that are still at the provider.
