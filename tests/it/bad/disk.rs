//! Tests a node whose disk is full. Sending a message must fail with `store_full`, and reading must still
//! work. Once space is free, the node must recover without a restart and without losing an acknowledged
//! message. The disk is a small tmpfs, which only root can mount.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use super::input::expect_problem;
use crate::admin::privacy::{open_chat, request_erasure, stopped_chat, wait_for_status};
use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};

/// The disk's size in MiB: enough for the store's files, the space that the store keeps free
/// (`store.reserve`), and some spare space.
const DISK_MIB: u64 = 160;

/// A private tmpfs, which is unmounted on drop.
struct Disk(PathBuf);

impl Disk {
    /// Mounts the disk. If mounting is not permitted, prints a warning that the test is skipped, and returns
    /// `None`.
    fn mount() -> Option<Self> {
        let at = tempfile::tempdir().expect("a directory").keep();
        let options = format!("size={DISK_MIB}m");
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", &options, "none"]).arg(&at).status();
        if mounted.is_ok_and(|status| status.success()) {
            return Some(Self(at));
        }
        let _ = std::fs::remove_dir(&at);
        eprintln!("SKIPPED: only root can mount the small disk that this test fills");
        None
    }

    /// Fills the disk until only `bytes_left` bytes are free.
    fn fill(&self, bytes_left: u64) {
        let free = free_bytes(&self.0);
        let filler = std::fs::File::create(self.0.join("filler")).expect("a file");
        let take = free.saturating_sub(bytes_left);
        if rustix::fs::fallocate(&filler, rustix::fs::FallocateFlags::empty(), 0, take).is_err() {
            eprintln!("could not allocate the full size of the filler file");
        }
    }

    fn remove_filler(&self) {
        std::fs::remove_file(self.0.join("filler")).expect("cannot remove the filler file");
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.0).status();
        let _ = std::fs::remove_dir(&self.0);
    }
}

fn free_bytes(at: &Path) -> u64 {
    let stat = rustix::fs::statvfs(at).expect("file system statistics");
    stat.f_bavail * stat.f_frsize
}

async fn start_on_disk(disk: &Disk, more: &str) -> Node {
    let unlimited = "[service.support.limits]\nevents_per_second = 0\nburst = 0\n";
    let plan = NodePlan::new().center(&format!("{}\n{unlimited}{more}", center()));
    let plan = plan.env("HOLDFAST_STORE__RESERVE", "32MiB");
    let store = disk.0.join("data");
    std::fs::create_dir(&store).expect("a directory");
    std::os::unix::fs::symlink(store, plan.data_dir()).expect("a link");
    plan.start().await
}

/// A conversation's acknowledged texts, and the number of attempted sends.
struct Acknowledged(Vec<String>, u32);

impl Acknowledged {
    /// Sends a new message. Returns the error response, or `None` on success. Failed messages are not
    /// retried.
    async fn send(&mut self, customer: &Customer, text: &str) -> Option<HttpResponse> {
        self.1 += 1;
        let id = format!("m{}", self.1);
        let text = format!("{id} {text}");
        let response = customer.send(&id, &text).await;
        if response.status == 200 {
            self.0.push(text);
            return None;
        }
        Some(response)
    }

    /// Retries the first message, and asserts that the node recognizes the duplicate.
    async fn retry_first(&self, customer: &Customer) {
        let text = self.0.first().expect("expected an acknowledged message");
        let response = customer.send("m1", text).await.ok_json();
        assert_eq!(response["repeated"], true, "{response}");
    }

    async fn assert_stored(&self, customer: &Customer) {
        let seen = texts(&customer.events().await);
        let kept: Vec<&String> = seen.iter().filter(|text| self.0.contains(text)).collect();
        assert_eq!(kept, self.0.iter().collect::<Vec<_>>());
    }
}

const SENDS_IN_FLIGHT: usize = 48;

fn burst_text(number: usize) -> String {
    format!("burst {number} {}", "y".repeat(30 * 1024))
}

/// Sends `SENDS_IN_FLIGHT` large messages without waiting for the responses. The messages may not all fit on the
/// disk.
async fn begin_burst(customer: &Customer) -> Socket {
    let mut page = customer.socket(0).await.expect("a socket");
    for number in 0..SENDS_IN_FLIGHT {
        let frame = json!({"op": "send", "id": format!("b{number}"), "text": burst_text(number)});
        assert!(page.send(&frame).await);
    }
    page
}

/// Reads the responses to the messages that `begin_burst` sent, and returns the texts that were acknowledged.
async fn end_burst(page: &mut Socket) -> Vec<String> {
    let mut acknowledged = Vec::new();
    for _ in 0..SENDS_IN_FLIGHT {
        let response = |frame: &Value| ["ack", "refused"].iter().find_map(|kind| frame.get(*kind).cloned());
        let response = page.find(response).await;
        if response["seq"].is_u64() {
            let number = response["id"].as_str().and_then(|id| id.strip_prefix('b')?.parse().ok());
            acknowledged.push(burst_text(number.expect("expected a message id from `begin_burst`")));
        } else {
            assert!(
                ["store_full", "unknown"].contains(&response["code"].as_str().unwrap_or_default()),
                "{response}"
            );
        }
    }
    acknowledged
}

async fn assert_stored_once(burst: &[String], customer: &Customer) {
    let seen = texts(&customer.events().await);
    for text in burst {
        assert_eq!(seen.iter().filter(|seen| *seen == text).count(), 1, "{}", &text[..9]);
    }
}

/// Fills the disk until `bytes_left` bytes are free, checks the responses, frees the space, and checks the
/// recovery.
async fn fill_and_recover(bytes_left: u64) {
    let Some(disk) = Disk::mount() else { return };
    let mut node = start_on_disk(&disk, "").await;
    let customer = Customer::create(&node, "support").await;
    let mut sent = Acknowledged(Vec::new(), 0);
    for _ in 0..5 {
        assert!(sent.send(&customer, "before").await.is_none());
    }
    let mut in_flight = begin_burst(&customer).await;
    disk.fill(bytes_left);
    let mut last = None;
    for _ in 0..2_000 {
        last = sent.send(&customer, &"x".repeat(16 * 1024)).await;
        if last.is_some() {
            break;
        }
    }
    let rejection = last.expect("sending must fail on a full disk");
    expect_problem(&rejection, 503, "store_full");
    assert!(rejection.retry_after_secs.is_some());
    expect_problem(&sent.send(&customer, "again").await.expect("a rejection"), 503, "store_full");
    let create = json!({"service": "support"});
    let create =
        http_request("POST", &format!("{}/v1/sessions", node.public_url())).json(&create).send().await;
    expect_problem(&create, 503, "store_full");

    // A retry of a stored message still succeeds, because the retry needs no space.
    sent.retry_first(&customer).await;
    sent.assert_stored(&customer).await;
    let page = customer.request("GET", "/events?from=0").send().await.ok_json();
    assert!(page["events"].as_array().is_some_and(|events| events.len() > 5), "reads must still work");
    assert_eq!(http_request("GET", &format!("{}/readyz", node.ops_url())).send().await.status, 200);
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(bytes_left == 0 || metrics.contains("holdfast_store_full 1"), "{metrics}");

    disk.remove_filler();
    until("sends to be accepted again", || async {
        customer.send("room", "room again").await.json()["seq"].is_u64().then_some(())
    })
    .await;
    assert!(sent.send(&customer, "after").await.is_none());
    let burst = end_burst(&mut in_flight).await;
    sent.assert_stored(&customer).await;
    node.kill();
    node.start_and_wait().await;
    sent.assert_stored(&customer).await;
    assert_stored_once(&burst, &customer).await;
    assert!(sent.send(&customer, "after the kill").await.is_none());
    sent.assert_stored(&customer).await;
    let failed = node.log().lines().filter(|line| line.contains("store.access failed")).count();
    println!(
        "{bytes_left} bytes left: acknowledged and stored {} sequential sends and {} of {SENDS_IN_FLIGHT} concurrent \
         sends; {failed} writes failed",
        sent.0.len(),
        burst.len()
    );
    assert!(node.stop().await.success());
}

#[tokio::test]
async fn below_the_reserve_sends_are_rejected_and_nothing_is_lost() {
    fill_and_recover(16 << 20).await;
}

#[tokio::test]
async fn with_no_byte_left_sends_are_rejected_and_nothing_is_lost() {
    fill_and_recover(0).await;
}

/// Starts a node and indexes two conversations: an archived conversation, and a parked conversation (open,
/// but without an agent). Then fills the disk until `bytes_left` bytes are free. Returns the node and the two
/// session ids.
async fn full_node_with_sessions(disk: &Disk, bytes_left: u64) -> (Node, [String; 2]) {
    let inbox = "[privacy]\n[service.inbox]\nunit = \"demo\"\nqueue = \"support\"\nasync = true\n";
    let node = start_on_disk(disk, inbox).await;
    let (archived, _) = stopped_chat(&node, "support", "quokka").await;
    let ((parked, _), sue) = (open_chat(&node, "inbox", "quokka").await, Agent::sign_in(&node, "sue").await);
    let act = |name: &str| sue.request("POST", &format!("/v1/sessions/{}/{name}", parked.session));
    let after = act("pull").json(&json!({})).send().await.ok_json()["seq"].clone();
    act("park").json(&json!({"after": after})).send().await.ok_json();
    until("the search and the erasure preview to be ready", || async {
        let found = sue.request("GET", "/v1/records?q=quokka").send().await.json();
        let preview =
            sue.request("POST", "/v1/admin/erasures?dry_run=true").json(&json!({"session": archived}));
        (found["total"] == 2 && preview.send().await.status == 200).then_some(())
    })
    .await;
    let other = Customer::create(&node, "support").await;
    disk.fill(bytes_left);
    until("a full store", || async {
        let sent = other.request("POST", "/messages").json(&json!({"text": "Hello"})).send().await;
        (sent.error_code() == "store_full").then_some(())
    })
    .await;
    (node, [archived, parked.session.clone()])
}

#[tokio::test]
async fn consecutive_erasures_complete_when_free_space_is_below_the_reserve() {
    let Some(disk) = Disk::mount() else { return };
    let (node, sessions) = full_node_with_sessions(&disk, 16 << 20).await;
    for session in sessions {
        let done =
            wait_for_status(&node, &request_erasure(&node, json!({"session": session})).await, "complete")
                .await;
        assert_eq!((&done["erased"], &done["last_error"]), (&json!(1), &Value::Null));
    }
    assert!(node.log().contains("deleted text is purged from the search index"));
}

#[tokio::test]
async fn an_erasure_on_a_full_disk_reports_the_cause_and_completes_later() {
    let Some(disk) = Disk::mount() else { return };
    let (node, [_, parked]) = full_node_with_sessions(&disk, 1 << 20).await;
    let request = request_erasure(&node, json!({"session": parked})).await;
    for path in [request.as_str(), "/v1/admin/erasures"] {
        until("the erasure to report the full store", || async {
            node.ops_request("GET", path).send().await.text.contains("the store is full").then_some(())
        })
        .await;
    }
    disk.remove_filler();
    assert_eq!(wait_for_status(&node, &request, "complete").await["last_error"], Value::Null);
}
