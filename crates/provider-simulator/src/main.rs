//! Runs the provider simulator until it is stopped.

use clap::Parser;
use holdfast_provider_simulator::Simulator;

/// Simulates messaging providers, push services and a webhook consumer on loopback.
#[derive(Parser)]
#[command(version)]
struct Args {
    /// Port on 127.0.0.1; 0 chooses a free one
    #[arg(long, default_value_t = 7090)]
    port: u16,
    /// Public listeners of Holdfast, which receive the webhooks in turn
    #[arg(long, value_name = "URL", value_delimiter = ',', default_value = "http://127.0.0.1:7080")]
    holdfast: Vec<String>,
    /// Seed of the random faults
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Exit when standard input closes, so that the simulator ends with the program that started it
    #[arg(long)]
    until_stdin_closes: bool,
}

fn main() -> anyhow::Result<()> {
    let args = Args::parse();
    let runtime = tokio::runtime::Runtime::new()?;
    let simulator = runtime.block_on(Simulator::start(args.port, args.seed))?;
    simulator.set_nodes(&args.holdfast)?;
    // Programs that start the simulator read this line.
    println!("{}", simulator.url());
    if args.until_stdin_closes {
        std::io::copy(&mut std::io::stdin(), &mut std::io::sink())?;
    } else {
        runtime.block_on(tokio::signal::ctrl_c())?;
    }
    Ok(())
}
