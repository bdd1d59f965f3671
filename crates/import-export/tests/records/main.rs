//! Tests of `holdfast-records`, through its public interface.

#[cfg(test)]
mod archive;
#[cfg(test)]
mod chats;
#[cfg(test)]
mod resume;
#[cfg(test)]
mod ucs;
