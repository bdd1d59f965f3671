//! Checks the node's machine: data directory, free space, running process, ports, certificates, secrets and
//! the open-file limit. The checks change nothing, although the port check binds each port briefly.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use holdfast_cassandra::preflight::{Finding, Severity};

use crate::addresses::{self, Addresses};
use crate::listeners::{MutualTls, OpenFileLimit, Tls, bind_socket};
use crate::settings::{ByteSize, FilesLocation, Settings, StoreKind};

/// The code of every check, in the order in which the findings are reported. Each code is a heading in the
/// runbook.
#[cfg(test)]
pub(super) const CHECK_CODES: [&str; 8] =
    ["directory", "space", "process", "ports", "certificates", "secrets", "open_files", "files"];

pub(super) const RUNBOOK_PAGE: &str = "docs/runbook/node.md";

/// Runs the checks that need no store.
pub(super) fn inspect(settings: &Settings) -> Vec<Finding> {
    let running = running_node(&settings.store.directory);
    let findings = [
        check_directory(settings),
        check_space(settings),
        check_process(settings, running.as_ref()),
        check_ports(settings, running.is_some()),
        check_certificates(settings),
        check_secrets(settings),
        check_open_file_limit(settings),
        check_file_store(settings),
    ];
    findings.into_iter().map(|finding| finding.with_runbook_page(RUNBOOK_PAGE)).collect()
}

fn check_directory(settings: &Settings) -> Finding {
    let directory = &settings.store.directory;
    let shown = directory.display();
    let Ok(found) = std::fs::metadata(directory) else {
        return Finding::ok("directory", format!("{shown} does not exist yet; the first start creates it"));
    };
    if !found.is_dir() {
        return Finding::refuse("directory", format!("{shown} is not a directory"));
    }
    let owned = rustix::fs::access(directory, rustix::fs::Access::WRITE_OK | rustix::fs::Access::EXEC_OK);
    if owned.is_err() {
        return Finding::refuse("directory", format!("{shown} is not writable by this user"));
    }
    let files = ["store.redb", "store.log"].map(|name| directory.join(name).exists());
    match files {
        [true, false] | [false, true] if settings.store.kind == StoreKind::Embedded => Finding::refuse(
            "directory",
            format!(
                "{shown} contains only one of store.redb and store.log: restore both from the same backup"
            ),
        ),
        _ if found.permissions().mode() & 0o077 != 0 => {
            Finding::warn("directory", format!("{shown} is accessible to other users of this machine"))
        }
        _ => Finding::ok("directory", format!("{shown} is writable and private")),
    }
}

fn check_space(settings: &Settings) -> Finding {
    let reserve = settings.store.reserve;
    if settings.store.kind != StoreKind::Embedded {
        return Finding::ok("space", "no conversations are stored on this machine");
    }
    // A directory that does not exist yet will be on the file system of its nearest ancestor.
    let ancestor =
        settings.store.directory.ancestors().find(|ancestor| ancestor.exists()).unwrap_or(Path::new("."));
    let ancestor = if ancestor.as_os_str().is_empty() { Path::new(".") } else { ancestor };
    let Ok(found) = rustix::fs::statvfs(ancestor) else {
        return Finding::warn("space", "cannot read the free space");
    };
    let free = found.f_bavail.saturating_mul(found.f_frsize);
    let shown = ByteSize(free >> 20 << 20);
    if free < reserve.0 {
        return Finding::warn("space", format!("{shown} free, less than store.reserve: sends are rejected"));
    }
    if free < reserve.0.saturating_mul(4) {
        return Finding::warn("space", format!("{shown} free; sends will be rejected below {reserve}"));
    }
    Finding::ok("space", format!("{shown} free"))
}

/// Returns the addresses of the node that is running in this data directory, or `None` if no node is running
/// there.
pub(super) fn running_node(directory: &Path) -> Option<Addresses> {
    addresses::read(directory).filter(|found| is_alive(found.pid))
}

fn is_alive(pid: u32) -> bool {
    let pid = i32::try_from(pid).ok().and_then(rustix::process::Pid::from_raw);
    pid.is_some_and(|pid| rustix::process::test_kill_process(pid).is_ok())
}

fn check_process(settings: &Settings, running: Option<&Addresses>) -> Finding {
    match (running, addresses::read(&settings.store.directory)) {
        (Some(found), _) => {
            Finding::ok("process", format!("a node is running here as process {}: {}", found.pid, found.ops))
        }
        (None, Some(left)) => Finding::ok(
            "process",
            format!(
                "no node is running here; process {} was killed, and the next start will clean up",
                left.pid
            ),
        ),
        (None, None) => Finding::ok("process", "no node is running here"),
    }
}

fn check_ports(settings: &Settings, running: bool) -> Finding {
    if running {
        return Finding::ok("ports", "in use by the running node");
    }
    let taken: Vec<String> = settings
        .listen
        .all()
        .iter()
        .filter_map(|(name, listener)| {
            let error = bind_socket(listener.address).err()?;
            Some(format!("{name} {} ({error})", listener.address))
        })
        .collect();
    if taken.is_empty() {
        return Finding::ok("ports", "all four listen addresses are available");
    }
    Finding::refuse("ports", format!("cannot listen on: {}", taken.join(", ")))
}

fn check_file_store(settings: &Settings) -> Finding {
    match settings.files_location() {
        FilesLocation::Disabled => Finding::warn("files", "file sharing is disabled: files.url is off"),
        FilesLocation::Store => Finding::ok("files", "files of up to 100 MiB are kept in the store"),
        FilesLocation::Bucket(name) => Finding::ok("files", format!("files are stored in the bucket {name}")),
        FilesLocation::Directory(path) => {
            let shown = path.display();
            // A missing directory will be created under its nearest existing ancestor.
            let ancestor = path.ancestors().find(|ancestor| ancestor.exists()).unwrap_or(Path::new("."));
            let ancestor = if ancestor.as_os_str().is_empty() { Path::new(".") } else { ancestor };
            let writable = rustix::fs::access(ancestor, rustix::fs::Access::WRITE_OK).is_ok();
            if !writable || !ancestor.is_dir() {
                return Finding::refuse("files", format!("cannot write files to {shown}"));
            }
            if settings.store.kind == StoreKind::Cassandra {
                return Finding::warn(
                    "files",
                    format!("all nodes must share {shown}, or each file is available on only one node"),
                );
            }
            Finding::ok("files", format!("files are stored in {shown}"))
        }
    }
}

fn check_certificates(settings: &Settings) -> Finding {
    let mut errors = Vec::new();
    let mut good = 0;
    for (name, listener) in settings.listen.all() {
        let (Some(certificate), Some(key)) = (&listener.tls_certificate, &listener.tls_key) else { continue };
        let opened = match settings.listen.peer_tls() {
            Some(files) if name == "peer" => MutualTls::open(files).map(drop),
            _ => Tls::open(name, certificate, key).map(drop),
        };
        match opened {
            Ok(()) => good += 1,
            Err(error) => errors.push(format!("{name}: {error}")),
        }
    }
    if errors.is_empty() {
        return Finding::ok("certificates", format!("{good} of 4 listeners have TLS"));
    }
    Finding::refuse("certificates", errors.join(", "))
}

fn check_secrets(settings: &Settings) -> Finding {
    let cassandra = &settings.store.cassandra;
    let key = &settings.encryption.key_file;
    let token = settings.encryption.vault.clone().map(|vault| vault.token_file);
    let files = [&settings.cluster.secret_file, &cassandra.password_file, &cassandra.tls_key, key, &token];
    let tls_keys = settings.listen.all().map(|(_, listener)| listener.tls_key.clone());
    let files = files.into_iter().flatten().cloned().chain(tls_keys.into_iter().flatten());
    let open = |file: &std::path::PathBuf| {
        std::fs::metadata(file).is_ok_and(|found| found.permissions().mode() & 0o007 != 0)
    };
    let open: Vec<String> = files.filter(open).map(|file| file.display().to_string()).collect();
    if open.is_empty() {
        return Finding::ok("secrets", "no secret file is world-readable");
    }
    Finding::warn("secrets", format!("world-readable: {}", open.join(", ")))
}

/// Checks the limit on open files. Each connection needs a file descriptor, and the store and libraries need
/// additional descriptors.
fn check_open_file_limit(settings: &Settings) -> Finding {
    let files = OpenFileLimit::from_system(settings);
    let severity = if files.is_sufficient() { Severity::Ok } else { Severity::Warn };
    Finding::new("open_files", severity, files.to_string())
}
