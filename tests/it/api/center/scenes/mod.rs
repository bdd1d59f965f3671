//! `holdfast flow test` has a line for every contact-center act.

use std::process::Output;

use crate::support::node::{holdfast, run};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/api/center/scenes");

async fn flow_test(scenes: &str) -> Output {
    let mut command = holdfast();
    command.args(["flow", "test", &format!("{FOLDER}/center.toml"), "--scenes", scenes]);
    run(command).await
}

#[tokio::test]
async fn the_scenes_run_as_written() {
    let output = flow_test(FOLDER).await;
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(printed.contains(" 0 differ; steps not covered: 0"), "{output:?}");
}

#[tokio::test]
async fn an_invalid_line_is_reported_with_its_number() {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("invalid.scene");
    for (line, error) in [
        ("ann tags unknown", "there is no such tag"),
        ("ann parks due=soon", "expected workbin=NAME"),
        ("ann transfers return=perhaps", "expected step=NAME"),
        ("ann cancels", "no consult is open"),
        ("contact identified previous=nobody", "there is no agent `nobody`"),
    ] {
        let scene = format!("scene  Invalid\nbegin  service=shop\n0:01 ann accepts\n0:02 {line}\n");
        std::fs::write(&file, scene).expect("written");
        let output = flow_test(&file.to_string_lossy()).await;
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(printed.contains(&format!("invalid.scene:4: {error}")), "{printed}");
    }
}
