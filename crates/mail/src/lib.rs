//! Parses and classifies the email that Holdfast receives.
