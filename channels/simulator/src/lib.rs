//! Simulates messaging and push providers on loopback.
