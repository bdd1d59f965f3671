//! Tests of `holdfast-editor`, through its public interface.
