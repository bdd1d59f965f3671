//! Tests of the crate's public interface.

#[cfg(test)]
mod files;
#[cfg(test)]
mod matching;
#[cfg(test)]
mod paging;
#[cfg(test)]
mod properties;
#[cfg(test)]
mod snippets;
#[cfg(test)]
mod support;
#[cfg(test)]
mod xquad;
