//! Rotation of the keys that sign tokens.

use holdfast_api::auth::token::{Claim, Purpose, Signer};
use holdfast_base::types::{PartyId, SessionId, Time};
use holdfast_mail::credentials::Credential;
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::status::{KeyRing, LostPeriod, StatusCell, StoreStatus};

use super::expect_command;
use crate::support::{Agent, Customer, Node};

async fn sign_in(node: &Node) -> (Agent, Customer) {
    (Agent::sign_in(node, "sue").await, Customer::create(node, "support").await)
}

async fn statuses((agent, customer): &(Agent, Customer)) -> [u16; 2] {
    [
        agent.request("GET", "/v1/records").send().await.status,
        customer.request("GET", "/events").send().await.status,
    ]
}

#[tokio::test]
async fn tokens_are_valid_during_the_overlap_of_a_rotation_and_not_afterward() {
    let mut node = Node::start().await;
    let first = sign_in(&node).await;
    expect_command(&node, "store rotate-keys --overlap 400d", 1, "from 0s to 366d").await;
    expect_command(&node, "store rotate-keys", 0, "").await;
    assert_eq!(statuses(&first).await, [200, 200]);

    expect_command(&node, "store rotate-keys --overlap 0s", 0, "").await;
    let second = sign_in(&node).await;
    expect_command(&node, "store rotate-keys --overlap 12h", 0, "").await;
    node.kill();
    node.start_and_wait().await;
    assert_eq!((statuses(&first).await, statuses(&second).await), ([401, 401], [200, 200]));
}

#[test]
fn a_new_key_is_accepted_before_it_signs_and_the_old_one_after() {
    let mut ring = KeyRing::default();
    let new = Some([1; 32]);
    ring.rotate([1; 32], Time(0), 60_000);
    let at = |ms| {
        (ring.signing_secret(Time(ms)), [None, new].map(|key| ring.accepts(Time(ms), |known| known == key)))
    };
    assert_eq!(at(9_999), (None, [true, true]));
    assert_eq!(at(10_000), (new, [true, true]));
    assert_eq!(at(60_000), (new, [false, true]));
}

#[tokio::test]
async fn only_unsubscribe_links_outlive_their_key() {
    let directory = tempfile::tempdir().unwrap();
    let rows = embedded::open(Options::new(directory.path())).unwrap();
    let status = StatusCell::default();
    let runtime = SystemRuntime::start();
    let now = runtime.now();
    let signer = Signer::new(&[7; 32]).with_rotation(status.clone(), runtime);
    let session = SessionId([1; 16]);
    let party = PartyId(1);
    let emailed = |purpose| Claim::Emailed { session, party, address: 2, purpose };
    let claims = [
        Claim::Resume { session, party },
        Claim::Unsubscribe { session, party },
        emailed(Purpose::Resume),
        emailed(Purpose::Resumed),
        emailed(Purpose::Unsubscribe),
    ];
    let links = claims.map(|claim| signer.sign(&claim, now.plus(1)));
    let rotate = |status: &mut StoreStatus| status.customer_keys.rotate([8; 32], now, 0);
    status.update(&*rows, now, rotate).await.unwrap();
    assert_eq!(links.map(|link| signer.verify(&link, now).is_ok()), [false, true, false, false, true]);
    rows.close();
}

#[tokio::test]
async fn the_keys_of_invitation_links_survive_an_overlap_but_not_a_restore() {
    let directory = tempfile::tempdir().unwrap();
    let rows = embedded::open(Options::new(directory.path())).unwrap();
    let status = StatusCell::default();
    let runtime = SystemRuntime::start();
    let now = runtime.now();
    let signer = Signer::new(&[7; 32]).with_rotation(status.clone(), runtime);
    let sign = || signer.sign_detached(Credential::Account, &["ann"], now);
    let link = sign();
    let is_valid = || signer.verify_detached(&link, Credential::Account, &["ann"], now);
    let rotate =
        |status: &mut StoreStatus| status.staff_keys.rotate([8; 32], now.shifted(-60_000), 3_600_000);
    status.update(&*rows, now, rotate).await.unwrap();
    assert!(sign() != link && is_valid());
    let restore =
        |status: &mut StoreStatus| status.begin_restore([9; 32], LostPeriod { from: now, to: now }, true);
    status.update(&*rows, now, restore).await.unwrap();
    assert!(!is_valid());
    rows.close();
}
