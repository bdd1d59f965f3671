//! The baseline (the "floor") against which `cargo xtask bench floor` measures a node on Cassandra. The
//! baseline uses the node's HTTP stack and Cassandra driver, but runs only one prepared insert for each
//! message. The baseline has no journal, fence check or shard owner, gives no guarantees, and never reads its
//! rows.
//!
//! | Command | Purpose |
//! |---|---|
//! | `serve DIR POINTS PUBLIC OPS` | Runs the real listeners, with one insert for each message |
//! | `send URL SESSIONS SECONDS BYTES` | Generates load; prints the rate and latencies as JSON |
//! | `bare POINTS AT_ONCE SECONDS BYTES` | Measures inserts and fence checks without an HTTP server |

mod bare;
mod client;
mod insert;
mod router;
mod serve;
mod spread;

use anyhow::{Result, bail};

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let words: Vec<&str> = args.iter().map(String::as_str).collect();
    // An error means that a TLS crypto provider is already installed, which is fine.
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    match words[..] {
        ["serve", directory, points, public, ops] => {
            runtime.block_on(serve::serve(directory, points, public.parse()?, ops.parse()?))
        }
        ["send", url, sessions, seconds, bytes] => {
            let sessions = sessions.parse()?;
            let seconds = seconds.parse()?;
            runtime.block_on(client::run(url, sessions, seconds, bytes.parse()?))
        }
        ["bare", points, concurrency, seconds, bytes] => {
            let concurrency = concurrency.parse()?;
            let seconds = seconds.parse()?;
            runtime.block_on(bare::run(points, concurrency, seconds, bytes.parse()?))
        }
        [] => {
            println!(
                "serve DIR POINTS PUBLIC OPS | send URL SESSIONS SECONDS BYTES | bare POINTS AT_ONCE SECONDS BYTES"
            );
            Ok(())
        }
        _ => bail!("unknown command {words:?}"),
    }
}
