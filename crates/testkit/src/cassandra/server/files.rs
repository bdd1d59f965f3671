//! Generates a Cassandra server's configuration files from templates.

use std::path::{Path, PathBuf};

use anyhow::Context as _;

use crate::cassandra::settings::{ClusterLayout, CommitLog, Compilers, Settings, Switch, Version, write};
use crate::cassandra::{artifacts, tls};
use crate::sites;

const YAML: &str = include_str!("../templates/cassandra.yaml");
const LOGBACK: &str = include_str!("../templates/logback.xml");
const MODULE_ARGS: &str = include_str!("../templates/modules.args");
const SERVER_ARGS: &str = include_str!("../templates/server.args");
const NODETOOL_ARGS: &str = include_str!("../templates/nodetool.args");

const CONTAINER_JMX_PORT: u16 = 7199;

/// Writes all configuration files of a node. The node's data is not changed.
pub fn write_all(layout: ClusterLayout, node: u8, settings: &Settings, jar_dir: &Path) -> anyhow::Result<()> {
    let folder = std::path::absolute(layout.node_folder(node))?;
    std::fs::create_dir_all(folder.join("tmp"))
        .with_context(|| format!("cannot create {}", folder.display()))?;
    let mut yaml = yaml(layout, node, settings);
    if layout == sites::CASSANDRA_LAYOUT {
        yaml = yaml.replace("SimpleSnitch", "GossipingPropertyFileSnitch") + "paxos_variant: v2\n";
        write(&folder.join("rack.properties"), &format!("dc=datacenter1\nrack={}\n", sites::name(node)))?;
    }
    write(&folder.join("cassandra.yaml"), &yaml)?;
    write(&folder.join("logback.xml"), &logback("System.out", "INFO"))?;
    write(&folder.join("nodetool.xml"), &logback("System.err", "WARN"))?;
    let jars = artifacts::jars(jar_dir)?;
    let jmx_port = layout.jmx(node).port();
    let render = |template: &str| {
        jvm_arguments(template, &folder, &jars, jmx_port, &settings.heap, settings.compilers)
    };
    write(&folder.join("server.args"), &render(SERVER_ARGS))?;
    write(&folder.join("nodetool.args"), &render(NODETOOL_ARGS))
}

fn jvm_arguments(
    template: &str,
    folder: &Path,
    jars: &[PathBuf],
    jmx_port: u16,
    heap: &str,
    compilers: Compilers,
) -> String {
    let filled = template
        .replace("%FOLDER%", &folder.to_string_lossy())
        .replace("%CLASSPATH%", &classpath(jars))
        .replace("%JAMM%", &jamm_path(jars))
        .replace("%JMX%", &jmx_port.to_string())
        .replace("%HEAP%", heap)
        .replace("%LEVEL%", compilers.tiered_stop_level());
    format!("{MODULE_ARGS}{filled}")
}

/// Generates the files for one server in a cluster of containers. `node` is the server's number, and
/// `node_count` is the cluster's size. Returns each file's path (relative to `folder`) and content. Hosts are
/// named `cassandra-0` and so on, like the pods of a StatefulSet, and each server listens on its host's
/// address.
pub fn container_files(
    folder: &Path,
    jars: &[PathBuf],
    heap: &str,
    (node, node_count): (u8, u8),
) -> [(String, String); 3] {
    let own = format!("cassandra-{}", node - 1);
    // The server's own name is the first seed, because that name resolves immediately. The other hosts' names
    // resolve only once those hosts exist.
    let others = (0..node_count).map(|other| format!("cassandra-{other}.cassandra"));
    let seeds: Vec<_> = std::iter::once(own.clone()).chain(others).collect();
    let yaml = render_yaml("packed", "", &seeds, node, &Settings::with_nodes(node_count, Version::V5_0))
        .replace("%TLS%", "");
    let file = format!("of-{node_count}/{own}");
    let server = jvm_arguments(SERVER_ARGS, folder, jars, CONTAINER_JMX_PORT, heap, Compilers::First)
        .replace("/cassandra.yaml", &format!("/{file}.yaml"));
    [
        (format!("{file}.yaml"), yaml),
        (format!("{file}.args"), server),
        ("logback.xml".to_owned(), logback("System.out", "INFO")),
    ]
}

fn classpath(jars: &[PathBuf]) -> String {
    jars.iter().map(|jar| jar.to_string_lossy()).collect::<Vec<_>>().join(":")
}

/// The path of jamm, the Java agent with which Cassandra measures its memtables.
fn jamm_path(jars: &[PathBuf]) -> String {
    let named =
        |jar: &&PathBuf| jar.file_name().is_some_and(|name| name.to_string_lossy().starts_with("jamm-"));
    jars.iter().find(named).map_or(String::new(), |jar| jar.to_string_lossy().into_owned())
}

fn logback(target: &str, level: &str) -> String {
    LOGBACK.replace("%TARGET%", target).replace("%LEVEL%", level)
}

fn yaml(layout: ClusterLayout, node: u8, settings: &Settings) -> String {
    let seeds: Vec<String> = (1..=settings.nodes).map(|node| layout.ip(node).to_string()).collect();
    let tls = if settings.tls { tls::yaml(layout) } else { String::new() };
    render_yaml(&layout.first_octet.to_string(), &layout.ip(node).to_string(), &seeds, node, settings)
        .replace("%TLS%", &tls)
}

fn render_yaml(name: &str, address: &str, seeds: &[String], node: u8, settings: &Settings) -> String {
    YAML.replace("%FIRST%", name)
        .replace("%TOKEN%", &initial_token(node, settings.nodes).to_string())
        .replace("%ADDRESS%", address)
        .replace("%SEEDS%", &seeds.join(","))
        .replace("%HINTS%", if settings.hints == Switch::On { "true" } else { "false" })
        .replace(
            "%AUTHENTICATOR%",
            if settings.auth { "PasswordAuthenticator" } else { "AllowAllAuthenticator" },
        )
        .replace("%TOMBSTONES_WARN%", &(settings.tombstones / 100).to_string())
        .replace("%TOMBSTONES_FAIL%", &settings.tombstones.to_string())
        .replace("%COMMITLOG%", commitlog(settings.commitlog))
}

fn commitlog(mode: CommitLog) -> &'static str {
    match mode {
        CommitLog::Periodic => "commitlog_sync: periodic\ncommitlog_sync_period: 10s",
        CommitLog::Group => "commitlog_sync: group\ncommitlog_sync_group_window: 5ms",
    }
}

/// A node's initial token. The tokens divide the ring evenly.
fn initial_token(node: u8, node_count: u8) -> i128 {
    let ring = 1_i128 << 64;
    i128::from(i64::MIN) + i128::from(node - 1) * (ring / i128::from(node_count))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_tokens_divide_the_ring_evenly() {
        let tokens = [1, 2, 3].map(|node| initial_token(node, 3));
        assert_eq!(tokens, [-9223372036854775808, -3074457345618258603, 3074457345618258602]);
        assert_eq!(initial_token(1, 1), i128::from(i64::MIN));
    }

    #[test]
    fn a_server_in_a_container_lists_itself_as_the_first_seed() {
        let jars = [PathBuf::from("/cassandra/jars/jamm-0.4.0.jar")];
        let [(name, yaml), (_, server), _] = container_files(Path::new("/cassandra"), &jars, "384m", (2, 3));
        assert!(!yaml.contains('%') && !server.contains('%'), "{yaml}\n{server}");
        assert!(yaml.contains("seeds: \"cassandra-1,cassandra-0.cassandra,"), "{yaml}");
        assert!(yaml.contains("listen_address: \n"), "{yaml}");
        assert!(server.contains(&format!("file:///cassandra/{name}\"")), "{server}");
    }

    #[test]
    fn no_placeholder_is_left() {
        for (auth, tls) in [(false, false), (true, true)] {
            let settings = Settings { auth, tls, ..Settings::with_nodes(3, Version::V5_0) };
            let text = yaml(ClusterLayout { first_octet: 4 }, 2, &settings);
            assert!(!text.contains('%'), "{text}");
            assert!(text.contains("listen_address: 127.0.0.5\n"), "{text}");
            assert!(text.contains("\"127.0.0.4,127.0.0.5,127.0.0.6\""), "{text}");
            assert_eq!(text.contains("PasswordAuthenticator"), auth);
            assert_eq!(text.contains("client_encryption_options"), tls);
        }
    }
}
