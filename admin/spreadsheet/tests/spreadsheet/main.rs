//! Tests of `holdfast-spreadsheet`, through its public interface.
