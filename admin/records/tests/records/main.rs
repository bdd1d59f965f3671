//! Tests of `holdfast-records`, through its public interface.

mod ucs;
mod archive;
mod resume;
