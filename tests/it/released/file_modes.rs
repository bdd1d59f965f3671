//! Files with customer data are private, also in a directory that an earlier release left readable.

use std::future::ready;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::story::{plan, releases};
use super::unpack;
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

/// `None` if the file was deleted meanwhile.
fn mode(path: &Path) -> Option<u32> {
    Some(path.metadata().ok()?.permissions().mode() & 0o777)
}

/// The names of the files, except locks, whose own mode admits other users.
fn readable_files(directory: &Path) -> Vec<String> {
    let (mut names, mut pending) = (Vec::new(), vec![PathBuf::from(directory)]);
    while let Some(path) = pending.pop() {
        if let Ok(entries) = path.read_dir() {
            pending.extend(entries.flatten().map(|entry| entry.path()));
        } else if mode(&path).is_some_and(|mode| mode & 0o077 != 0) {
            names.extend(path.file_name().map(|name| name.to_string_lossy().into_owned()));
        }
    }
    names.retain(|name| !name.ends_with("lock") && name != "addresses.json");
    names
}

#[tokio::test]
async fn old_and_new_files_with_customer_data_are_private() {
    let folder = releases().pop().expect("a release");
    let plan = plan(&folder);
    let data = plan.data_dir();
    let export = plan.data_dir().with_file_name("export");
    unpack(&folder, &data);
    std::fs::write(data.join("search/unrelated.txt"), "").unwrap();
    assert!(Command::new("chmod").args(["-R", "go+rX"]).arg(&data).status().unwrap().success());
    let node = plan.env("HOLDFAST_EXPORT__URL", export.to_str().unwrap()).start().await;

    let customer = Customer::create(&node, "support").await;
    let staff = Agent::with_token(&node, API_KEY);
    customer.request("POST", "/files?name=passport.txt").text("A passport").send().await.ok_json();
    customer.send("m1", "marzipan").await.ok_json();
    // An open conversation is indexed again only after a delay.
    customer.request("POST", "/close").json(&serde_json::json!({})).send().await.ok_json();
    until("a new index segment", || async {
        staff
            .request("GET", "/v1/records?q=marzipan")
            .send()
            .await
            .text
            .contains(&customer.session)
            .then_some(())
    })
    .await;
    until("private files", || ready((readable_files(&data) == ["unrelated.txt"]).then_some(()))).await;

    let archive = node.scratch_dir().join("archive");
    std::fs::create_dir(&archive).unwrap();
    assert_eq!(mode(&export), mode(&archive), "analysts read the nightly export");
    assert_eq!(mode(&data.join("addresses.json")), mode(&node.scratch_dir().join("center.toml")));
    let output = node.run_cli(&["records", "export", "archive"]).await;
    assert!(output.status.success(), "{output:?}");
    assert_eq!(readable_files(&archive), [""; 0]);
}
