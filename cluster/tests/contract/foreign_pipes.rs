//! Misaddressed and malformed pipes are closed without affecting the member.

use bytes::Bytes;
use holdfast_cluster::contract::{TIMEOUT, join_command, propose_until_ok};
use holdfast_cluster::transport::local::Network;
use holdfast_cluster::transport::{Lane, Pipe};
use tokio::time::timeout;

use crate::fixture::{Members, TransportKind};

/// Encodes a pipe's first frame, the greeting: version, cluster, member, purpose (0 entries, 1 snapshot, 2
/// calls).
fn greeting(cluster: Option<u128>, to: Option<u64>, purpose: u8) -> Bytes {
    postcard::to_vec(&(1_u8, cluster, to, purpose)).unwrap().into()
}

async fn pipe(network: &Network, members: &Members) -> Box<dyn Pipe> {
    network.transport("stranger").connect(&members.peer(0), Lane::Ask).await.unwrap()
}

/// Whether the member closes the pipe after these frames, without responding.
async fn closes_pipe_after(network: &Network, members: &Members, frames: &[Bytes]) -> bool {
    let mut pipe = pipe(network, members).await;
    for frame in frames {
        if pipe.send(frame.clone()).await.is_err() {
            return true;
        }
    }
    timeout(TIMEOUT, pipe.recv()).await.expect("the member should respond or close the pipe").is_err()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn misaddressed_and_malformed_pipes_are_closed() {
    let network = Network::default();
    let members = Members::new(TransportKind::Local(network.clone()), 1).bootstrapped_alone(16).await;
    let me = members.cluster(0).status().member_id;
    let (newer, empty) = (Bytes::from_static(&[2, 0, 0, 2]), Bytes::new());
    let vote = Bytes::from_static(&[1, 7, 1]);
    let garbage = Bytes::from(vec![0xa5; 500]);
    for frames in [
        vec![garbage.clone()],
        vec![empty],
        vec![newer],
        vec![greeting(None, Some(me ^ 1), 2)],
        vec![greeting(Some(99), None, 2)],
        vec![greeting(Some(99), Some(me), 0)],
        vec![greeting(None, Some(me), 0)],
        vec![greeting(None, Some(me), 1)],
        vec![greeting(None, None, 2), garbage],
        vec![greeting(None, None, 2), vote],
    ] {
        assert!(closes_pipe_after(&network, &members, &frames).await, "{frames:?}");
    }
    propose_until_ok(&members, 0, &join_command(0, 1)).await;
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_member_rejects_pipes_addressed_to_another() {
    let network = Network::default();
    let members = Members::new(TransportKind::Local(network.clone()), 1);
    members.start_member(0).await;
    let me = members.cluster(0).status().member_id;
    for purpose in [0, 1] {
        let stranger = greeting(Some(99), Some(me ^ 1), purpose);
        assert!(closes_pipe_after(&network, &members, &[stranger]).await, "purpose {purpose}");
    }
    members.cluster(0).bootstrap(7, 16, TIMEOUT).await.unwrap();
    members.stop_all().await;
}
