//! The chart on a real Kubernetes, as far as it fits between other tests: `cargo xtask k8s test` does everything. A machine that
//! can have no cluster leaves it out, and says so.

use super::summary::Summary;
use crate::{k8s, step};

/// What happens to the release. Its program is not optimised, so no pause is judged, and half as much is said: with all of it two cores
/// are busy to the brim, and whatever starts a process makes requests time out.
const TEST: &str = "xtask k8s test --debug --rate 25 --step upgrade,rollback,scale-up,scale-down,delete-pod,kill-leader,kill-edge,freeze,cut,\
                    power-off,drain,lose-first";

/// Starts a cluster if none is running, and tests the chart on it.
pub fn test(summary: &mut Summary) -> anyhow::Result<()> {
    let run =
        |name, arguments: &str| step::run(name, &mut step::cargo(&arguments.split(' ').collect::<Vec<_>>()));
    let was_there = k8s::is_there();
    let begun = run("start Kubernetes", "xtask k8s up");
    let tested = begun.is_ok().then(|| run("on Kubernetes", TEST));
    if !was_there {
        // Half a cluster is in the way of the next one, too.
        run("stop Kubernetes", "xtask k8s down")?;
    }
    if let Err(trouble) = &begun {
        // What a kernel lacks is not the fault of a change.
        summary.skip(format!("tests on Kubernetes: no cluster can be started here: {trouble:#}"));
    }
    tested.transpose().map(drop)
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    #[test]
    fn the_test_is_a_task() {
        assert!(crate::Task::try_parse_from(super::TEST.split(' ')).is_ok());
    }
}
