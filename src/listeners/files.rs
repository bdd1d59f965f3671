//! Fits the connection limits to the process's open-file limit, because each connection takes a file
//! descriptor. The node first raises the open-file limit to what the settings need. If the system's hard
//! limit is too low, the node lowers the connection limits, so that descriptors remain for the store and for
//! the ops listener.

use std::fmt;

use rustix::process::{Resource, getrlimit, setrlimit};

use crate::settings::{Role, Settings};

/// File descriptors that are reserved for the store, peer links and libraries.
const RESERVED_DESCRIPTORS: u64 = 512;

/// The open-file limit, and the number of descriptors that the settings need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OpenFileLimit {
    /// `None` means unlimited.
    max_open: Option<u64>,
    needed: u64,
}

impl OpenFileLimit {
    /// Reads the system's hard limit on open files, without changing any limit.
    pub(crate) fn from_system(settings: &Settings) -> Self {
        Self { max_open: getrlimit(Resource::Nofile).maximum, needed: needed_descriptors(settings) }
    }

    /// Raises this process's open-file limit to what the settings need, or as far as the system allows.
    /// Lowers the connection limits in `settings` if the resulting limit is too low.
    pub(crate) fn raise(settings: &mut Settings) -> Self {
        let mut limit = getrlimit(Resource::Nofile);
        let needed = needed_descriptors(settings);
        if limit.current.is_some_and(|current| current < needed) {
            limit.current = Some(limit.maximum.map_or(needed, |max| max.min(needed)));
            // The effective limit is read back below, so a failure needs no handling.
            let _ = setrlimit(Resource::Nofile, limit);
        }
        let files = Self { max_open: getrlimit(Resource::Nofile).current, needed };
        files.scale_connection_limits(settings);
        files
    }

    pub(crate) fn is_sufficient(&self) -> bool {
        self.max_open.is_none_or(|max_open| max_open >= self.needed)
    }

    /// Divides the available descriptors among the listeners, in proportion to their configured limits. First
    /// sets aside [`RESERVED_DESCRIPTORS`] descriptors or a quarter of the open-file limit, whichever is less.
    fn scale_connection_limits(&self, settings: &mut Settings) {
        let Some(max_open) = self.max_open.filter(|_| !self.is_sufficient()) else { return };
        let ops = (settings.listen.ops.connections as u64).min(max_open / 8);
        let left = max_open - RESERVED_DESCRIPTORS.min(max_open / 4) - ops;
        settings.listen.ops.connections = ops.max(1) as usize;
        let listeners = if settings.node.role == Role::Node {
            vec![&mut settings.listen.public, &mut settings.listen.staff]
        } else {
            vec![&mut settings.listen.public]
        };
        let wanted: u64 = listeners.iter().map(|listener| listener.connections as u64).sum();
        for listener in listeners {
            let share = u128::from(left) * listener.connections as u128 / u128::from(wanted.max(1));
            listener.connections = listener.connections.min(share.max(1) as usize);
        }
    }
}

fn needed_descriptors(settings: &Settings) -> u64 {
    let listen = &settings.listen;
    let staff = if settings.node.role == Role::Node { listen.staff.connections } else { 0 };
    let clients = [listen.public.connections, staff, listen.ops.connections];
    clients.into_iter().fold(RESERVED_DESCRIPTORS, |sum, listener| sum.saturating_add(listener as u64))
}

impl fmt::Display for OpenFileLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.max_open {
            None => f.write_str("there is no limit on open files")?,
            Some(max_open) => write!(f, "the open-file limit is {max_open}")?,
        }
        write!(f, "; {} are needed at full load", self.needed)?;
        if !self.is_sufficient() {
            f.write_str(": accepting fewer connections")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_low_open_file_limit_scales_the_connection_limits_down() {
        let mut settings = Settings::default();
        let few = OpenFileLimit { max_open: Some(1_024), needed: needed_descriptors(&settings) };
        few.scale_connection_limits(&mut settings);
        let listen = &settings.listen;
        let [public, staff, ops] =
            [&listen.public, &listen.staff, &listen.ops].map(|listener| listener.connections);
        assert_eq!((public, staff, ops), (512, 128, 128));
        assert_eq!(
            few.to_string(),
            "the open-file limit is 1024; 25712 are needed at full load: accepting fewer connections"
        );
        OpenFileLimit { max_open: Some(3), needed: 1 << 40 }.scale_connection_limits(&mut settings);
        assert!(settings.listen.all().iter().all(|(_, listener)| listener.connections >= 1));
    }

    #[test]
    fn a_sufficient_open_file_limit_changes_nothing() {
        let mut settings = Settings::default();
        for max_open in [None, Some(needed_descriptors(&settings))] {
            let files = OpenFileLimit { max_open, needed: needed_descriptors(&settings) };
            files.scale_connection_limits(&mut settings);
            assert!(files.is_sufficient());
            assert_eq!(settings.listen.public.connections, 20_000);
        }
    }
}
