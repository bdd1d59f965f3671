//! Runs a short test of the chart on a real Kubernetes cluster. On a machine that cannot start a cluster, the
//! test is skipped with a notice. `cargo xtask k8s test` runs the full test.

use holdfast_testkit::step;

use super::summary::Summary;
use crate::k8s;

/// The test's command. The test uses a debug build, so the limits on failover pauses are not checked. The
/// message rate is half the default. The default rate would saturate two cores, and requests would then time
/// out whenever a process starts.
const TEST_COMMAND: &str = "xtask k8s test --debug --rate 25 --step upgrade,rollback,scale-up,scale-down,delete-pod,kill-leader,kill-edge,freeze,cut,\
                    power-off,drain,lose-first";

/// Tests the chart on a cluster. Starts the cluster first if none is running.
pub fn test(summary: &mut Summary) -> anyhow::Result<()> {
    let run =
        |name, arguments: &str| step::run(name, &mut step::cargo(&arguments.split(' ').collect::<Vec<_>>()));
    let was_running = k8s::is_running();
    let started = run("start Kubernetes", "xtask k8s up");
    let tested = started.is_ok().then(|| run("on Kubernetes", TEST_COMMAND));
    if !was_running {
        // Stop the cluster even after a failed start, because a partly created cluster would block the next
        // start.
        run("stop Kubernetes", "xtask k8s down")?;
    }
    if let Err(error) = &started {
        // The start can fail for lack of a kernel feature, so a failed start does not count as a test
        // failure.
        summary.skip(format!("tests on Kubernetes: no cluster can be started here: {error:#}"));
    }
    tested.transpose().map(drop)
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    #[test]
    fn the_test_command_parses() {
        assert!(crate::Task::try_parse_from(super::TEST_COMMAND.split(' ')).is_ok());
    }
}
