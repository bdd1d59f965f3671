//! The connection to an SMS center over SMPP.
