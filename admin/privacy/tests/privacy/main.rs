//! Tests of `holdfast-privacy`, through its public interface.
