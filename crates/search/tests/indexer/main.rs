//! Tests of the crate's public interface.

#[cfg(test)]
mod conversation;
#[cfg(test)]
mod copying;
#[cfg(test)]
mod documents;
#[cfg(test)]
mod following;
#[cfg(test)]
mod hidden_text;
#[cfg(test)]
mod node;
#[cfg(test)]
mod rebuilding;
