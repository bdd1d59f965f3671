//! Tokens that expire.

use holdfast_api::auth::token::{Claim, Signer};
use holdfast_base::types::{PartyId, SessionId, Time};
use holdfast_store::cluster_rows::ClusterRow;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Rows as _, Slice, Table};
use serde_json::json;

use super::input::expect_problem;
use crate::support::http::http_request;
use crate::support::{Customer, Node, Socket};

/// Returns a token signer that uses the secret from the node's store. The node must be stopped.
pub async fn signer(node: &Node) -> Signer {
    let store = embedded::open(Options::new(node.data_dir())).expect("the store opens");
    let slice = Slice {
        table: Table::Cluster,
        partition: "cluster".into(),
        from: bytes::Bytes::new(),
        to: None,
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = store.read(slice).await.expect("a page");
    let cluster = ClusterRow::read(&page.rows.first().expect("the cluster's row").value)
        .expect("the read should succeed");
    store.close();
    Signer::new(&cluster.secret)
}

#[expect(clippy::disallowed_methods, reason = "the node's clock is the machine's")]
fn in_millis(millis: u64) -> Time {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).expect("after 1970");
    Time(u64::try_from(now.as_millis()).expect("it fits") + millis)
}

#[tokio::test]
async fn an_expired_token_closes_its_socket_and_a_renewed_one_keeps_it_open() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before").await.ok_json();
    assert!(node.stop().await.success());
    let signer = signer(&node).await;
    node.start_and_wait().await;

    let session = SessionId::parse(&customer.session).expect("a session id");
    let party = PartyId(u32::try_from(customer.party).expect("a small number"));
    let sign = |expires| signer.sign(&Claim::Customer { session, party }, expires);
    let url = format!("{}/v1/sessions/{}", node.public_url(), customer.session);
    let old = sign(in_millis(0));
    expect_problem(&http_request("GET", &url).bearer(&old).send().await, 401, "token_expired");
    assert!(Socket::open(&format!("{url}/ws"), &old).await.is_none());

    let expires = in_millis(3_000);
    let short = sign(expires);
    let mut page = Socket::open(&format!("{url}/ws"), &short).await.expect("a socket");
    let renewed = http_request("POST", &format!("{url}/token")).bearer(&short).send().await.ok_json();
    let stream =
        http_request("GET", &format!("{url}/events")).bearer(&short).header("accept", "text/event-stream");
    let next =
        http_request("GET", &format!("{url}/events")).bearer(&short).send().await.ok_json()["next"].clone();
    let poll = http_request("GET", &format!("{url}/events?from={next}&wait=60")).bearer(&short);
    let (stream, poll, _) = tokio::join!(stream.send(), poll.send(), page.wait_message("before"));
    expect_problem(&poll, 401, "token_expired");
    assert!(stream.text.contains("before") && stream.text.contains("event: refused"), "{}", stream.text);
    assert!(stream.text.contains("token_expired"), "{}", stream.text);
    assert_eq!(page.close_code().await, 4001);
    assert!(
        in_millis(0) >= expires && in_millis(0) < expires.plus(5_000),
        "when it expired, not when a ping was due"
    );
    expect_problem(&http_request("GET", &url).bearer(&short).send().await, 401, "token_expired");
    let renewed = renewed["token"].as_str().expect("a token");
    let mut page = Socket::open(&format!("{url}/ws"), renewed).await.expect("a socket");
    assert!(page.send(&json!({"op": "send", "id": "m2", "text": "after"})).await);
    page.wait_ack("m2").await;
}

/// Release 0.4.0 stored account links that were quoted in email replies, where agents could read them.
#[tokio::test]
async fn an_account_link_of_release_0_4_0_is_invalid() {
    let mut node = Node::start().await;
    assert!(node.stop().await.success());
    let center = crate::support::node::center();
    let ann = center.split_once("[agent.ann]").unwrap().1;
    let hash = ann.split('"').find(|value| value.starts_with("$argon2")).unwrap();
    let expires = in_millis(3_600_000).0;
    let key = signer(&node).await.derive("account link", &["ann", hash, "", &format!("0/{expires}")]);
    node.start_and_wait().await;
    let link = json!({"account": "ann", "expires": expires, "key": format!("{key:032x}")});
    let response =
        http_request("POST", &format!("{}/v1/sign-in/link", node.staff_url())).json(&link).send().await;
    expect_problem(&response, 403, "link_invalid");
}
