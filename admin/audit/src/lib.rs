//! Holdfast's stored audit log.
