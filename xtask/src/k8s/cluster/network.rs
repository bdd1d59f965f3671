//! The cluster's network: a bridge with a veth pair to each machine. Each machine has its own network
//! namespace. The host's interfaces, addresses and routes are never changed.

use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

use super::place::{CONTROL_PLANE_IP, OUTSIDE_MACHINE_IP, namespace, node_address, node_name, pod_cidr};

/// The `ip` commands that create a network of `nodes` nodes.
fn setup_commands(nodes: u8) -> Vec<String> {
    let control = namespace("control");
    let mut lines = vec![
        format!("netns add {control}"),
        format!("-n {control} link set lo up"),
        format!("-n {control} link add nodes type bridge"),
        format!("-n {control} addr add {CONTROL_PLANE_IP}/24 dev nodes"),
        format!("-n {control} link set nodes up"),
    ];
    lines.extend(attach_commands("outside", OUTSIDE_MACHINE_IP));
    lines.extend((1..=nodes).flat_map(|node| attach_commands(&node_name(node), &node_address(node))));
    let names = ["control".to_owned(), "outside".to_owned()].into_iter().chain((1..=nodes).map(node_name));
    for from in names {
        let others = (1..=nodes).filter(|to| node_name(*to) != from);
        lines.extend(others.map(|to| {
            format!("-n {} route add {} via {}", namespace(&from), pod_cidr(to), node_address(to))
        }));
    }
    lines
}

/// The commands that connect a machine to the bridge. The bridge's end of the link is named after the
/// machine.
fn attach_commands(name: &str, address: &str) -> [String; 7] {
    let control = namespace("control");
    let own = namespace(name);
    [
        format!("netns add {own}"),
        format!("link add {name} netns {control} type veth peer name eth0 netns {own}"),
        format!("-n {control} link set {name} master nodes up"),
        format!("-n {own} link set lo up"),
        format!("-n {own} addr add {address}/24 dev eth0"),
        format!("-n {own} link set eth0 up"),
        format!("-n {own} route add default via {CONTROL_PLANE_IP}"),
    ]
}

fn run_ip(line: &str) -> anyhow::Result<()> {
    let output =
        Command::new("ip").args(line.split(' ')).stdin(Stdio::null()).output().context("ip cannot be run")?;
    ensure!(output.status.success(), "ip {line}: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}

pub fn create(nodes: u8) -> anyhow::Result<()> {
    setup_commands(nodes).iter().try_for_each(|line| run_ip(line))
}

pub fn set_link(node: u8, is_up: bool) -> anyhow::Result<()> {
    run_ip(&format!(
        "-n {} link set {} {}",
        namespace("control"),
        node_name(node),
        if is_up { "up" } else { "down" }
    ))
}

pub fn is_up(node: u8) -> bool {
    let mut ip = Command::new("ip");
    let output =
        ip.args(["-n", &namespace("control"), "-o", "link", "show", "up", "dev", &node_name(node)]).output();
    output.is_ok_and(|output| !output.stdout.is_empty())
}

/// Removes all of the cluster's namespaces, even if the cluster was only partly created.
pub fn remove() -> anyhow::Result<()> {
    let output = Command::new("ip").args(["netns", "list"]).output().context("ip cannot be run")?;
    let list = String::from_utf8_lossy(&output.stdout).into_owned();
    cluster_namespaces(&list).try_for_each(|name| run_ip(&format!("netns delete {name}")))
}

/// The cluster's namespaces in the output of `ip netns list`.
fn cluster_namespaces(list: &str) -> impl Iterator<Item = &str> {
    let begin = "holdfast-";
    let is_ours = move |name: &&str| {
        name.strip_prefix(begin).is_some_and(|machine| {
            ["control", "outside"].contains(&machine)
                || machine.strip_prefix('n').is_some_and(|number| number.parse::<u8>().is_ok())
        })
    };
    list.lines().filter_map(|line| line.split(' ').next()).filter(is_ours)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_machine_has_routes_to_the_other_nodes_pods() {
        let plan = setup_commands(3);
        let routes = |machine: &str| {
            let begin = format!("-n holdfast-{machine} route add 10.244.");
            plan.iter().filter(|line| line.starts_with(&begin)).count()
        };
        assert_eq!(["control", "outside", "n1", "n3"].map(routes), [3, 3, 2, 2]);
        assert!(plan.contains(&"-n holdfast-n1 route add 10.244.2.0/24 via 10.89.0.12".to_owned()));
    }

    #[test]
    fn every_command_stays_within_our_namespaces() {
        let inside =
            |line: &&String| line.starts_with("-n holdfast-") || line.starts_with("netns add holdfast-");
        let others: Vec<_> = setup_commands(2).into_iter().filter(|line| !inside(&line)).collect();
        // A veth pair is created from the host, with both ends in our namespaces.
        assert!(others.iter().all(|line| line.matches(" netns holdfast-").count() == 2), "{others:?}");
    }

    #[test]
    fn only_our_namespaces_are_removed() {
        let list = "holdfast-n2 (id: 3)\nholdfast-control\nholdfast-nice\nholdfast-drill\nother\n";
        assert_eq!(cluster_namespaces(list).collect::<Vec<_>>(), ["holdfast-n2", "holdfast-control"]);
    }
}
