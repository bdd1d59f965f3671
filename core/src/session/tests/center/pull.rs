//! Pulls, warm transfers and transfers to a flow step.
