//! Consults and conferences.
