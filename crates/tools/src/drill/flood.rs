//! Connections that say nothing, to see whether they keep anybody from talking. Never sends a byte.

use std::time::Duration;

use anyhow::{Result, ensure};
use futures_util::future::join_all;
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::clock::Clock;
use holdfast_base::limits::{DRILL_ANSWER_WAIT, DRILL_FLOOD};

/// Opens them all and closes them after a while; ends when they are open.
pub async fn open(door: &str, lasts: Duration) -> Result<()> {
    let all = (0..DRILL_FLOOD).map(|_| timeout(DRILL_ANSWER_WAIT, TcpStream::connect(door)));
    let open: Vec<TcpStream> = join_all(all).await.into_iter().flatten().flatten().collect();
    ensure!(!open.is_empty(), "cannot connect to {door}");
    eprintln!("    {} connections are open", open.len());
    Clock::spawn(async move {
        Clock::sleep(lasts).await;
        drop(open);
    });
    Ok(())
}
