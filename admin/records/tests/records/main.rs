//! Tests of `holdfast-records`, through its public interface.

mod archive;
mod resume;
mod ucs;
