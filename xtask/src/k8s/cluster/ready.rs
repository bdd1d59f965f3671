//! Waiting for a cluster: for conditions, with a line for each that is reached, and never without an end.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::wait::Wait;

use super::machine::Machine;
use super::node::Node;
use super::place::{DOOR, KUBERNETES, folder, kubeconfig};

/// Longest wait for one condition; a busy machine of two cores takes a tenth.
const PATIENCE: Duration = Duration::from_secs(180);

/// Asks the API server.
pub fn kubectl(arguments: &[&str]) -> Command {
    let mut kubectl = Command::new(folder().join("bin/kubectl"));
    kubectl.arg("--kubeconfig").arg(kubeconfig()).args(arguments).stdin(Stdio::null());
    kubectl
}

/// Reads one thing of the API server, a path of its API, at a quarter of what a kubectl costs: for those who ask again and again while
/// something is measured.
pub fn read(path: &str, query: &[(&str, &str)], within: Duration) -> anyhow::Result<String> {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--show-error", "--fail", "--get", "--max-time", &within.as_secs().to_string()]);
    for (option, file) in [("--cacert", "ca.pem"), ("--cert", "admin.pem"), ("--key", "admin.key")] {
        curl.arg(option).arg(folder().join("pki").join(file));
    }
    curl.args(
        query.iter().flat_map(|(name, value)| ["--data-urlencode".to_owned(), format!("{name}={value}")]),
    );
    answer(curl.arg(format!("https://127.0.0.1:{DOOR}{path}")).stdin(Stdio::null()))
}

fn answer(command: &mut Command) -> anyhow::Result<String> {
    let said = command.output().with_context(|| format!("cannot run {command:?}"))?;
    ensure!(said.status.success(), "{}", String::from_utf8_lossy(&said.stderr).trim());
    Ok(String::from_utf8_lossy(&said.stdout).into_owned())
}

fn until(what: &str, began: Instant, check: impl FnMut() -> anyhow::Result<()>) -> anyhow::Result<()> {
    let waited = Wait::within(PATIENCE).every(200).retry(&format!("\"{what}\""), check);
    waited.with_context(|| format!("the logs are in {}", folder().join("log").display()))?;
    eprintln!("    {what} after {:.1} s", began.elapsed().as_secs_f64());
    Ok(())
}

/// Waits until the API server answers.
pub fn server(began: Instant) -> anyhow::Result<()> {
    until("the API server responds", began, || answer(&mut kubectl(&["get", "--raw", "/readyz"])).map(|_| ()))
}

/// Waits until each of the nodes is ready, and Services can be reached from it.
pub fn nodes(began: Instant, nodes: &[Node]) -> anyhow::Result<()> {
    until("all nodes are ready", began, || {
        let said = answer(&mut kubectl(&["get", "nodes", "--no-headers"]))?;
        let waited = nodes.iter().map(|node| node.machine().0).find(|name| !is_ready(&said, name));
        waited.map_or(Ok(()), |name| bail!("{name} is not ready"))
    })?;
    // A pod that calls a Service before the rules are in loses half a minute.
    let machines = nodes.iter().map(|node| node.machine()).chain([Machine("outside".to_owned())]);
    let mut waited: Vec<_> = machines.collect();
    until("Services are reachable from every node", began, || {
        waited.retain(|machine| !reaches(machine));
        waited.first().map_or(Ok(()), |machine| bail!("not from {}", machine.0))
    })
}

/// Waits until names are answered.
pub fn names(began: Instant) -> anyhow::Result<()> {
    until("DNS resolves names", began, || {
        let ready = answer(&mut kubectl(&[
            "-n",
            "kube-system",
            "get",
            "deployment",
            "coredns",
            "-o",
            "jsonpath={.status.readyReplicas}",
        ]))?;
        ensure!(!ready.is_empty(), "CoreDNS is not ready");
        Ok(())
    })
}

fn reaches(machine: &Machine) -> bool {
    let mut curl = machine.in_network("curl");
    curl.args(["-sfk", "-m", "1", &format!("https://{KUBERNETES}/readyz")]);
    curl.stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|end| end.success())
}

/// Whether the list of nodes says so of one.
fn is_ready(list: &str, name: &str) -> bool {
    list.lines().any(|line| {
        let mut words = line.split_whitespace();
        words.next() == Some(name)
            && words.next().is_some_and(|state| state.split(',').next() == Some("Ready"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_is_ready_when_the_list_says_so() {
        let list = "n1   Ready                      <none>   1m   v1.37.2\nn2   NotReady   <none>   1m   v1.37.2\nn3   \
                    Ready,SchedulingDisabled   <none>   1m   v1.37.2\n";
        assert_eq!(["n1", "n2", "n3", "n4"].map(|name| is_ready(list, name)), [true, false, true, false]);
    }
}
