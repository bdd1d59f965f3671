//! Pipes: ordering, size limits and closing.

use bytes::Bytes;
use holdfast_cluster::link::{PipeError, PipeLane, limits};

use super::support::{Node, pipe_to, with_timeout};

#[tokio::test(flavor = "multi_thread")]
async fn frames_come_back_in_order_on_each_lane() {
    let b = Node::start("b").await;
    for lane in [PipeLane::Append, PipeLane::Heartbeat, PipeLane::Snapshot, PipeLane::Ask] {
        let mut pipe = pipe_to(&b, lane).await.unwrap();
        assert_eq!(pipe.peer().to_string(), "b#7");
        for number in 0..200_u32 {
            pipe.feed(number.to_string().into()).await.unwrap();
        }
        pipe.flush().await.unwrap();
        for number in 0..200_u32 {
            assert_eq!(with_timeout(pipe.recv()).await.unwrap(), format!("{lane:?} {number}"));
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_oversized_frame_is_rejected_without_breaking_the_pipe() {
    let b = Node::start("b").await;
    let mut pipe = pipe_to(&b, PipeLane::Snapshot).await.unwrap();
    let largest = Bytes::from(vec![1; limits::FRAME_BYTES_MAX - "Snapshot ".len()]);
    pipe.send(largest.clone()).await.unwrap();
    assert_eq!(with_timeout(pipe.recv()).await.unwrap()["Snapshot ".len()..], largest);
    let larger = Bytes::from(vec![1; limits::FRAME_BYTES_MAX + 1]);
    assert!(matches!(pipe.send(larger).await, Err(PipeError::TooLarge(_))));
    pipe.send("on".into()).await.unwrap();
    assert_eq!(with_timeout(pipe.recv()).await.unwrap(), "Snapshot on");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pipe_reports_a_close_or_failure_of_the_peer() {
    let b = Node::start("b").await;
    let mut pipe = pipe_to(&b, PipeLane::Ask).await.unwrap();
    pipe.send("close".into()).await.unwrap();
    assert!(matches!(with_timeout(pipe.recv()).await, Err(PipeError::Closed)));
    let mut pipe = pipe_to(&b, PipeLane::Ask).await.unwrap();
    b.port.stop().await;
    assert!(with_timeout(pipe.recv()).await.is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn receiving_is_cancel_safe() {
    let b = Node::start("b").await;
    let mut pipe = pipe_to(&b, PipeLane::Append).await.unwrap();
    for number in 0..50_u32 {
        // Polls once, and drops the future before a frame arrives.
        let early = tokio::select! {
            biased;
            frame = pipe.recv() => Some(frame.unwrap()),
            () = std::future::ready(()) => None,
        };
        assert_eq!(early, None);
        pipe.send(number.to_string().into()).await.unwrap();
        assert_eq!(with_timeout(pipe.recv()).await.unwrap(), format!("Append {number}"));
    }
}
