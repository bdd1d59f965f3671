//! Light traffic beside the load: in each round, every node owns one conversation in a bot flow, one parked
//! chat and one channel conversation. Each is verified after the fault.

pub mod bot;
mod channel;
mod flow;
mod parked;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU32};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::pause;
use serde_json::json;

use super::round::Measurement;
use crate::drill::observe::owners::{Owners, session_shard};
use crate::drill::reports::traffic;
use crate::providers::Simulator;
use crate::report::Bound;
use bot::Bot;

/// The maximum number of conversations to create while trying to get one on each node. With eight nodes, the
/// probability that this is not enough is 1 in 10^10.
const CREATE_ATTEMPTS_MAX: usize = 200;

#[derive(Debug, Clone, Copy)]
enum Kind {
    Flow,
    Parked,
    Channel,
}

impl Kind {
    fn label(self) -> &'static str {
        match self {
            Self::Flow => "bot flows",
            Self::Parked => "parked chats",
            Self::Channel => "channel conversations",
        }
    }
}

/// The configuration and external systems of the side traffic.
pub struct SideTraffic {
    /// The tables to add to `center.toml`.
    pub configuration: String,
    /// What is skipped, and why.
    pub skipped: Vec<String>,
    kinds: Vec<Kind>,
    supervisor_key: String,
    bot: Bot,
    simulator: Option<Simulator>,
    /// Makes idempotency keys and phone numbers unique.
    id_counter: AtomicU32,
}

impl SideTraffic {
    /// Starts the bot and the provider simulator. A kind of conversation that an older `binary` cannot
    /// configure is skipped.
    pub fn start(simulator: &Path, binary: &Path, folder: &Path) -> anyhow::Result<Self> {
        let (key, hash) = key::generate(binary)?;
        let bot = Bot::start()?;
        let configuration = Config::for_unit("side")
            .unit("Side traffic")
            .queue("side", "")
            .key("side", &["supervisor"], &hash)
            .text();
        let mut tables = vec![
            (Kind::Flow, bot.configuration() + flow::CONFIGURATION),
            (Kind::Parked, parked::CONFIGURATION.to_owned()),
        ];
        let missing = format!("SKIPPED {}: {} is missing", Kind::Channel.label(), simulator.display());
        let simulator = simulator.is_file().then(|| Simulator::start(simulator, 0, 1)).transpose()?;
        let skipped = simulator.is_none().then_some(missing).into_iter().collect();
        if let Some(simulator) = &simulator {
            tables.push((Kind::Channel, channel::configuration(simulator)?));
        }
        let (kinds, created) = Default::default();
        let mut side =
            Self { configuration, skipped, kinds, supervisor_key: key, bot, simulator, id_counter: created };
        for (kind, tables) in tables {
            side.enable(kind, &tables, binary, &folder.join("side.toml"))?;
        }
        Ok(side)
    }

    /// The ports of 127.0.0.1 that the nodes must reach.
    pub fn ports(&self) -> impl Iterator<Item = u16> {
        self.simulator.iter().map(|simulator| simulator.address.port()).chain([self
            .bot
            .server
            .address
            .port()])
    }

    fn enable(&mut self, kind: Kind, tables: &str, binary: &Path, file: &Path) -> anyhow::Result<()> {
        let configuration = format!("{}{tables}", self.configuration);
        std::fs::write(file, &configuration)?;
        let check = Command::new(binary).args(["config", "check"]).arg(file).output()?;
        if check.status.success() {
            self.configuration = configuration;
            self.kinds.push(kind);
            return Ok(());
        }
        let version = String::from_utf8(Command::new(binary).arg("--version").output()?.stdout)?;
        ensure!(
            !version.split_whitespace().any(|word| word == env!("CARGO_PKG_VERSION")),
            "the configuration for {} is invalid: {}",
            kind.label(),
            String::from_utf8_lossy(&[check.stdout, check.stderr].concat())
        );
        self.skipped.push(format!("SKIPPED {}: this release does not support them", kind.label()));
        Ok(())
    }

    /// Keeps the conversations open while `fault` runs. Returns the result of `fault`, and for each kind of
    /// conversation the number that passed verification.
    pub fn run_during<T>(
        &self,
        plan: &Plan,
        owners: &Owners,
        fault: impl FnOnce() -> anyhow::Result<T>,
    ) -> anyhow::Result<(T, Vec<Measurement>)> {
        let public: Vec<_> = plan.nodes.iter().map(|node| node.public()).collect();
        if let Some(simulator) = &self.simulator {
            simulator.set_webhook_targets(public.iter().copied())?;
        }
        let staff = Api::staff(plan, &self.supervisor_key);
        let clients = &Clients { side: self, public, staff, has_recovered: AtomicBool::new(false) };
        let open = |kind: &Kind| {
            let opened = clients.open_on_each_node(*kind, owners);
            opened.with_context(|| format!("cannot start the {}", kind.label()))
        };
        let opened: Vec<_> = self.kinds.iter().map(open).collect::<Result<_, _>>()?;
        std::thread::scope(|scope| {
            let spawn = |(kind, chats): (&Kind, Vec<Chat>)| -> (Kind, Vec<_>) {
                let kind = *kind;
                (kind, chats.into_iter().map(|chat| scope.spawn(move || clients.run(kind, &chat))).collect())
            };
            let threads: Vec<_> = self.kinds.iter().zip(opened).map(spawn).collect();
            let result = fault();
            clients.has_recovered.store(true, Relaxed);
            let result = result?;
            let mut measurements = Vec::new();
            for (kind, threads) in threads {
                let all = Bound::AtLeast(threads.len() as f64);
                let correct =
                    threads.into_iter().filter_map(|thread| thread.join().ok()?.then_some(())).count();
                let name = format!("{} verified in the worst round", kind.label());
                measurements.push(Measurement { name, value: correct as f64, unit: "chats", bound: all });
            }
            Ok((result, measurements))
        })
    }
}

struct Chat {
    session: String,
    /// The customer's token, or on a channel the simulator's `CHANNEL/NUMBER`.
    customer: String,
}

struct Clients<'a> {
    side: &'a SideTraffic,
    public: Vec<SocketAddr>,
    staff: Api,
    has_recovered: AtomicBool,
}

impl Clients<'_> {
    /// Creates conversations until each owner has one, and closes the surplus.
    fn open_on_each_node(&self, kind: Kind, owners: &Owners) -> anyhow::Result<Vec<Chat>> {
        let mut missing: BTreeSet<u8> = owners.by_shard().iter().flatten().copied().collect();
        let mut chats = Vec::new();
        for _ in 0..CREATE_ATTEMPTS_MAX {
            let chat = match kind {
                Kind::Flow => self.create(flow::SERVICE)?,
                Kind::Parked => parked::open(self)?,
                Kind::Channel => channel::open(self)?,
            };
            let owner = session_shard(&chat.session).and_then(|shard| owners.owner(shard));
            if owner.is_some_and(|owner| missing.remove(&owner)) {
                chats.push(chat);
            } else {
                self.close(&chat)?;
            }
            if missing.is_empty() {
                return Ok(chats);
            }
        }
        bail!("none of {CREATE_ATTEMPTS_MAX} conversations is owned by nodes {missing:?}")
    }

    /// Takes a conversation through the fault to its end. Returns whether it was correct.
    fn run(&self, kind: Kind, chat: &Chat) -> bool {
        let result = match kind {
            Kind::Flow => flow::run(self, chat),
            Kind::Parked => parked::run(self, chat),
            Kind::Channel => channel::run(self, chat),
        };
        result.inspect_err(|error| eprintln!("    {}: {}: {error:#}", kind.label(), chat.session)).is_ok()
    }

    /// Waits until the cluster has recovered. This needs no timeout, because `has_recovered` is set when the fault
    /// injection returns.
    fn wait_for_recovery(&self) {
        while !self.has_recovered.load(Relaxed) {
            pause(Duration::from_millis(250));
        }
    }

    fn next_number(&self) -> u32 {
        self.side.id_counter.fetch_add(1, Relaxed) + 1
    }

    fn create(&self, service: &str) -> anyhow::Result<Chat> {
        let body = json!({"service": service, "nick": "Customer"});
        let created = traffic::create_session(&Api::new(self.public.clone(), ""), self.next_number(), &body)?;
        Ok(Chat { session: created.session, customer: created.token })
    }

    fn as_customer(&self, chat: &Chat) -> Api {
        Api::new(self.public.clone(), &chat.customer)
    }

    fn close(&self, chat: &Chat) -> anyhow::Result<()> {
        self.staff.act(&chat.session, "close", &json!({"id": "close"}))
    }
}
