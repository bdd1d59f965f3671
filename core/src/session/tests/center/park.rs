//! Parking and waking.
