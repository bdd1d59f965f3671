//! Tests of `holdfast-audit`, through its public interface.
