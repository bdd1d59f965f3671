//! Holds many idle connections open, to test whether they block other clients.

use std::time::Duration;

use anyhow::{Result, ensure};
use futures_util::future::join_all;
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::clock::Clock;
use holdfast_base::limits::{DRILL_FLOOD_CONNECTIONS, DRILL_REQUEST_TIMEOUT};

/// Opens the connections and returns. A background task closes the connections after the duration `duration`.
pub async fn open(address: &str, duration: Duration) -> Result<()> {
    let all =
        (0..DRILL_FLOOD_CONNECTIONS).map(|_| timeout(DRILL_REQUEST_TIMEOUT, TcpStream::connect(address)));
    let open: Vec<TcpStream> = join_all(all).await.into_iter().flatten().flatten().collect();
    ensure!(!open.is_empty(), "cannot connect to {address}");
    eprintln!("    {} connections are open", open.len());
    Clock::spawn(async move {
        Clock::sleep(duration).await;
        drop(open);
    });
    Ok(())
}
