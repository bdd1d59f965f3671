//! Waits for the cluster's readiness conditions, each with a timeout, and prints a line when a condition is
//! met.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::wait::Wait;

use super::machine::Machine;
use super::node::Node;
use super::place::{API_PORT, API_SERVICE_IP, kubeconfig, state_dir};

/// The timeout for one condition. On a busy two-core machine, a condition is met after about a tenth of this
/// time.
const TIMEOUT: Duration = Duration::from_secs(180);

pub fn kubectl(arguments: &[&str]) -> Command {
    let mut kubectl = Command::new(state_dir().join("bin/kubectl"));
    kubectl.arg("--kubeconfig").arg(kubeconfig()).args(arguments).stdin(Stdio::null());
    kubectl
}

/// Fetches a path from the API server with `curl`, which needs a quarter of `kubectl`'s CPU time. Use this
/// function for polling during a measurement.
pub fn api_get(path: &str, query: &[(&str, &str)], timeout: Duration) -> anyhow::Result<String> {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--show-error", "--fail", "--get", "--max-time", &timeout.as_secs().to_string()]);
    for (option, file) in [("--cacert", "ca.pem"), ("--cert", "admin.pem"), ("--key", "admin.key")] {
        curl.arg(option).arg(state_dir().join("pki").join(file));
    }
    curl.args(
        query.iter().flat_map(|(name, value)| ["--data-urlencode".to_owned(), format!("{name}={value}")]),
    );
    stdout_of(curl.arg(format!("https://127.0.0.1:{API_PORT}{path}")).stdin(Stdio::null()))
}

fn stdout_of(command: &mut Command) -> anyhow::Result<String> {
    let output = command.output().with_context(|| format!("cannot run {command:?}"))?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

fn wait_until(
    condition: &str,
    began: Instant,
    check: impl FnMut() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let waited = Wait::within(TIMEOUT).every(200).retry(&format!("\"{condition}\""), check);
    waited.with_context(|| format!("the logs are in {}", state_dir().join("log").display()))?;
    eprintln!("    {condition} after {:.1} s", began.elapsed().as_secs_f64());
    Ok(())
}

pub fn wait_for_api(began: Instant) -> anyhow::Result<()> {
    wait_until("the API server responds", began, || {
        stdout_of(&mut kubectl(&["get", "--raw", "/readyz"])).map(|_| ())
    })
}

/// Waits until every node is ready and can reach Services.
pub fn wait_for_nodes(began: Instant, nodes: &[Node]) -> anyhow::Result<()> {
    wait_until("all nodes are ready", began, || {
        let output = stdout_of(&mut kubectl(&["get", "nodes", "--no-headers"]))?;
        let pending = nodes.iter().map(|node| node.machine().0).find(|name| !is_ready(&output, name));
        pending.map_or(Ok(()), |name| bail!("{name} is not ready"))
    })?;
    // If a pod calls a Service before kube-proxy has installed the Service's rules, the call stalls for 30
    // seconds.
    let machines = nodes.iter().map(|node| node.machine()).chain([Machine("outside".to_owned())]);
    let mut pending: Vec<_> = machines.collect();
    wait_until("Services are reachable from every node", began, || {
        pending.retain(|machine| !reaches_services(machine));
        pending.first().map_or(Ok(()), |machine| bail!("{} cannot reach Services", machine.0))
    })
}

pub fn wait_for_dns(began: Instant) -> anyhow::Result<()> {
    wait_until("DNS resolves names", began, || {
        let ready = stdout_of(&mut kubectl(&[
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

fn reaches_services(machine: &Machine) -> bool {
    let mut curl = machine.command_in_network("curl");
    curl.args(["-sfk", "-m", "1", &format!("https://{API_SERVICE_IP}/readyz")]);
    curl.stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|end| end.success())
}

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
    fn readiness_is_read_from_the_node_list() {
        let list = "n1   Ready                      <none>   1m   v1.37.2\nn2   NotReady   <none>   1m   v1.37.2\nn3   \
                    Ready,SchedulingDisabled   <none>   1m   v1.37.2\n";
        assert_eq!(["n1", "n2", "n3", "n4"].map(|name| is_ready(list, name)), [true, false, true, false]);
    }
}
