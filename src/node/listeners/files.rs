//! How many files this process may have open: every connection is one. The limit is raised as far as the system allows, and where that is
//! not enough, fewer connections are taken, so that operators and the store always find a file. Never goes beyond what the settings need.

use std::fmt;

use rustix::process::{Resource, getrlimit, setrlimit};

use super::super::config::{Role, Settings};

/// Files that are no client's: the store, other nodes, libraries.
const OTHERS: u64 = 512;

/// What may be open, and what the settings need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::node) struct Files {
    /// Without it any number.
    may: Option<u64>,
    needed: u64,
}

impl Files {
    /// As a process with these settings will find it once it has raised its own limit.
    pub(in crate::node) fn of(settings: &Settings) -> Self {
        Self { may: getrlimit(Resource::Nofile).maximum, needed: needed(settings) }
    }

    /// Raises the limit of this process to what the settings need, or as far as the system allows. Where that is not enough, the settings
    /// take fewer clients.
    pub(in crate::node) fn raise(settings: &mut Settings) -> Self {
        let mut limit = getrlimit(Resource::Nofile);
        let needed = needed(settings);
        if limit.current.is_some_and(|current| current < needed) {
            limit.current = Some(limit.maximum.map_or(needed, |most| most.min(needed)));
            // Whether it was done is seen below.
            let _ = setrlimit(Resource::Nofile, limit);
        }
        let files = Self { may: getrlimit(Resource::Nofile).current, needed };
        files.fit(settings);
        files
    }

    /// Whether there are enough of them.
    pub(in crate::node) fn suffice(&self) -> bool {
        self.may.is_none_or(|may| may >= self.needed)
    }

    /// Shares what there is among the clients, as the settings would; a quarter at least is left for everything else.
    fn fit(&self, settings: &mut Settings) {
        let Some(may) = self.may.filter(|_| !self.suffice()) else { return };
        let ops = (settings.listen.ops.connections as u64).min(may / 8);
        let left = may - OTHERS.min(may / 4) - ops;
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

fn needed(settings: &Settings) -> u64 {
    let listen = &settings.listen;
    let staff = if settings.node.role == Role::Node { listen.staff.connections } else { 0 };
    let clients = [listen.public.connections, staff, listen.ops.connections];
    clients.into_iter().fold(OTHERS, |sum, listener| sum.saturating_add(listener as u64))
}

impl fmt::Display for Files {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.may {
            None => f.write_str("there is no limit on open files")?,
            Some(may) => write!(f, "the open-file limit is {may}")?,
        }
        write!(f, "; {} are needed at full load", self.needed)?;
        if !self.suffice() {
            f.write_str(": accepting fewer connections")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn too_few_files_are_shared_and_some_are_kept() {
        let mut settings = Settings::default();
        let few = Files { may: Some(1_024), needed: needed(&settings) };
        few.fit(&mut settings);
        let listen = &settings.listen;
        let [public, staff, ops] =
            [&listen.public, &listen.staff, &listen.ops].map(|listener| listener.connections);
        assert_eq!((public, staff, ops), (512, 128, 128));
        assert_eq!(
            few.to_string(),
            "the open-file limit is 1024; 25712 are needed at full load: accepting fewer connections"
        );
        Files { may: Some(3), needed: 1 << 40 }.fit(&mut settings);
        assert!(settings.listen.all().iter().all(|(_, listener)| listener.connections >= 1));
    }

    #[test]
    fn enough_files_change_nothing() {
        let mut settings = Settings::default();
        for may in [None, Some(needed(&settings))] {
            let files = Files { may, needed: needed(&settings) };
            files.fit(&mut settings);
            assert!(files.suffice());
            assert_eq!(settings.listen.public.connections, 20_000);
        }
    }
}
