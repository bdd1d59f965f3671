//! Tests of the matchmaker. Most are scripts with one command per line. A line begins with the time in
//! seconds, and may end with `=>` and the expected output. An offer lasts 30 seconds.

mod fairness;
mod limits;
mod model;
mod rules;
mod skills;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Arc, LazyLock};

use holdfast_base::types::routing::{
    AgentPreference, Availability, RoutingRequest, RoutingRequestId, Skills, Tier, WaitEstimate,
};
use holdfast_base::types::{AgentId, ReservationId, Seq, SessionId, Time};
use holdfast_config::center::{Agent, Center, Source, parse};

use super::{Matchmaker, Proposal};

static CENTER: LazyLock<Center> = LazyLock::new(|| {
    let text = r#"
        unit = { shop = { title = "Shop" }, bank = { title = "Bank" } }
        routing = { balance_load = false }
        skill = { law = {}, tax = {} }
        queue = { q = { unit = "shop" }, r = { unit = "shop" }, s = { unit = "shop" } }

        [agent.template]
        nick = "Template"
        units = ["shop"]
        roles = ["agent"]
        password_hash = "$argon2id$v=19$m=19456,t=2,p=1$r9bjPMwyW5czC3YmBoN30Q$g03ZkrHZ+YRpjxChZ8mnf7QBBz1n/nFwhDTo/e5ECt8"
    "#;
    parse(&[Source { name: "center.toml", text }]).unwrap()
});

/// The configuration of an agent, which is added if it is missing.
fn profile<'a>(center: &'a mut Center, name: &str) -> &'a mut Agent {
    center.agents.entry(agent(name)).or_insert_with(|| CENTER.agents[&agent("template")].clone())
}

/// Runs a script, and compares the output of each line that has a `=>`.
#[track_caller]
fn check_script(script: &str) {
    let mut run = Run::new();
    let mut actual = String::new();
    let mut expected = String::new();
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (command, wanted) = line.split_once("=>").map_or((line, None), |(c, e)| (c, Some(e.trim())));
        let output = run.command(command.trim());
        if let Some(wanted) = wanted {
            let _ = writeln!(actual, "{} => {output}", command.trim());
            let _ = writeln!(expected, "{} => {wanted}", command.trim());
        }
    }
    assert_eq!(actual, expected);
}

struct Run {
    center: Center,
    matchmaker: Matchmaker,
    reservation_count: u128,
    last_proposals: BTreeMap<String, Proposal>,
}

impl Run {
    fn new() -> Self {
        let matchmaker = Matchmaker::new(Arc::new(CENTER.clone()));
        Self { center: CENTER.clone(), matchmaker, reservation_count: 0, last_proposals: BTreeMap::new() }
    }

    fn command(&mut self, command: &str) -> String {
        let words: Vec<&str> = command.split_whitespace().collect();
        let now = at(words[0]);
        let matchmaker = &mut self.matchmaker;
        match words[1..] {
            ["match"] => return self.make_matches(now),
            ["set", ref setting @ ..] => self.set(setting, now),
            [subject, "seeks", queue, ref options @ ..] => {
                let request = RoutingRequest {
                    consult_seq: parse_request_id(subject).consult_seq,
                    ..request(queue, options, now)
                };
                assert!(matchmaker.register(parse_request_id(subject).session, request, now));
            }
            [subject, "leaves"] => matchmaker.withdraw(parse_request_id(subject), now),
            [subject, "has", queues, "free", free, "idle", idle, ref rest @ ..] => {
                let is_ready = rest != ["away"];
                let announced = availability(queues, free.parse().unwrap(), at(idle));
                let free_consults = u32::from(is_ready);
                matchmaker.announce(&agent(subject), Availability { is_ready, free_consults, ..announced });
            }
            [subject, "uses", used_capacity, "of", capacity, "idle", idle] => {
                let used_capacity: u32 = used_capacity.parse().unwrap();
                let capacity: u32 = capacity.parse().unwrap();
                let announced = availability("q", capacity - used_capacity, at(idle));
                matchmaker.announce(&agent(subject), Availability { used_capacity, capacity, ..announced });
            }
            [subject, "gone"] => matchmaker.on_signed_out(&agent(subject)),
            [subject, "stored"] => matchmaker.on_reserved(self.last_proposals[subject].reservation),
            [subject, "rejected"] => matchmaker.on_denied(self.last_proposals[subject].reservation, now),
            ref query => return self.query(query, now),
        }
        String::new()
    }

    fn query(&mut self, query: &[&str], now: Time) -> String {
        let matchmaker = &mut self.matchmaker;
        match *query {
            ["unanswered"] => list(matchmaker.unanswered_proposals().map(describe)),
            ["wake"] => matchmaker.next_wake().map_or("never".into(), |wake| (wake.0 / 1_000).to_string()),
            ["place", subject] => {
                list(matchmaker.estimate(parse_request_id(subject).session, now).map(format_estimate))
            }
            ["changed"] => {
                let changed = matchmaker.changed_estimates(false, now).into_iter();
                list(
                    changed.map(|(session, estimate)| {
                        format!("s{} {}", session.0[15], format_estimate(estimate))
                    }),
                )
            }
            ["queue", queue] => {
                format!(
                    "{} waiting, staffed {}",
                    matchmaker.waiting_count(queue),
                    matchmaker.is_staffed(queue)
                )
            }
            ["outlook", queue] => {
                format!(
                    "{} free, {:?}",
                    matchmaker.free_agents(queue),
                    matchmaker.estimated_wait_secs(queue, now)
                )
            }
            ["ignored"] => format!("{:?}", matchmaker.take_ignored()),
            ["chose", subject] => format_reasons(&self.last_proposals[subject]),
            ["why", subject] => {
                let report = matchmaker.wait_report(parse_request_id(subject).session, now).unwrap();
                let prefer =
                    report.preference.map(|it| format!("{} for {}", it.agent.0, it.duration_ms / 1_000));
                let next = report.next_tier.map(|(tier, wait)| format!("{} in {}", tier.queue, wait / 1_000));
                let excluded =
                    report.excluded_by_cause.iter().map(|(cause, agents)| format!("{agents} {cause:?}"));
                list(prefer.into_iter().chain(next).chain(excluded))
            }
            _ => panic!("unknown command: {query:?}"),
        }
    }

    fn set(&mut self, setting: &[&str], now: Time) {
        let center = &mut self.center;
        match *setting {
            ["aging", seconds] => center.routing.get_or_insert_default().priority_aging = Some(at(seconds).0),
            ["balance_load"] => center.routing.get_or_insert_default().balance_load = Some(true),
            ["skill_weight", seconds] => center.queues.get_mut("q").unwrap().skill_weight = at(seconds).0,
            ["without", name] => {
                center.skills.remove(name);
                center.queues.remove(name);
            }
            [subject, "skills", levels] => profile(center, subject).skills = parse_skills(levels),
            [subject, "unit", unit] => profile(center, subject).units = vec![unit.to_owned()],
            [subject, "bot"] => profile(center, subject).is_bot = true,
            _ => panic!("unknown setting: {setting:?}"),
        }
        self.matchmaker.configure(Arc::new(center.clone()), now);
    }

    fn make_matches(&mut self, now: Time) -> String {
        let proposals = make_matches(&mut self.matchmaker, &mut self.reservation_count, now);
        for proposal in &proposals {
            assert_eq!(proposal.deadline, now.plus(30_000));
            self.last_proposals.insert(proposal.agent.0.clone(), proposal.clone());
        }
        list(proposals.iter().map(describe))
    }
}

fn make_matches(matchmaker: &mut Matchmaker, generated: &mut u128, now: Time) -> Vec<Proposal> {
    matchmaker.make_matches(now, &mut || {
        *generated += 1;
        ReservationId(*generated)
    })
}

fn list(items: impl IntoIterator<Item = String>) -> String {
    let items: Vec<String> = items.into_iter().collect();
    if items.is_empty() { "nothing".into() } else { items.join(", ") }
}

fn describe(proposal: &Proposal) -> String {
    let consult = proposal.consult_seq.map(|seq| format!("/{seq}")).unwrap_or_default();
    format!("s{}{consult} {}", proposal.session.0[15], proposal.agent.0)
}

fn format_estimate(WaitEstimate { position, wait_secs }: WaitEstimate) -> String {
    wait_secs.map_or_else(|| position.to_string(), |seconds| format!("{position} in {seconds}"))
}

fn format_reasons(Proposal { queue, reasons, .. }: &Proposal) -> String {
    let tier = reasons.tier;
    let ahead = reasons.sessions_ahead;
    let eligible = reasons.eligible_agents;
    let idle = reasons.idle_ms / 1_000;
    let levels = reasons.skill_levels.iter().map(|(skill, level)| format!("{skill}={level}"));
    let runner_up = reasons.runner_up.iter().map(|agent| format!("then {}", agent.0));
    let skipped = reasons.skipped.iter().map(|it| format!("{} {:?}", it.agent.0, it.cause));
    let summary = format!("tier {tier} in {queue}, {ahead} ahead, {eligible} eligible, idle {idle}");
    list([summary].into_iter().chain(levels).chain(runner_up).chain(skipped))
}

fn at(seconds: &str) -> Time {
    Time(seconds.parse::<u64>().unwrap() * 1_000)
}

fn session(number: u32) -> SessionId {
    SessionId(u128::from(number).to_be_bytes())
}

/// `s1`, or `s1/7` for its consult 7.
fn parse_request_id(name: &str) -> RoutingRequestId {
    let mut numbers = name[1..].split('/').map(|number| number.parse::<u32>().unwrap());
    RoutingRequestId {
        session: session(numbers.next().unwrap()),
        consult_seq: numbers.next().map(|seq| Seq(seq.into())),
    }
}

fn agent(name: &str) -> AgentId {
    AgentId(name.into())
}

/// `law=3,tax=1`, or an empty text.
fn parse_skills(text: &str) -> Skills {
    let pairs = text.split(',').filter_map(|pair| pair.split_once('='));
    pairs.map(|(skill, level)| (skill.to_owned(), level.parse().unwrap())).collect()
}

fn availability(queues: &str, free_capacity: u32, idle_since: Time) -> Availability {
    let queues = queues.split(',').map(str::to_owned).collect();
    Availability {
        queues,
        is_ready: true,
        free_capacity,
        free_consults: 1,
        idle_since,
        used_capacity: 0,
        capacity: free_capacity,
    }
}

/// A tier is written `AFTER:QUEUE:SKILLS`, and a `prefer_for` preference `last AGENT:SECONDS`.
fn request(queue: &str, options: &[&str], now: Time) -> RoutingRequest {
    let unit = Some("shop".to_owned());
    let mut request =
        RoutingRequest { queue: queue.into(), waiting_since: now, unit, ..RoutingRequest::default() };
    for option in options.chunks(2) {
        let value = option[1];
        let parts = option[1].split(':').collect::<Vec<_>>();
        match option[0] {
            "priority" => request.priority = value.parse().unwrap(),
            "since" => request.waiting_since = at(value),
            "queued" => request.queued_at = Some(at(value)),
            "prefer" => request.preferred_agent = Some(agent(value)),
            "avoid" => request.avoided_agents = value.split(',').map(agent).collect(),
            "exclude" => request.excluded_agents = value.split(',').map(agent).collect(),
            "weight" => request.requirements.weight = value.parse().unwrap(),
            "last" => {
                request.requirements.preference =
                    Some(AgentPreference { agent: agent(parts[0]), duration_ms: at(parts[1]).0 });
            }
            "tier" => {
                let tier = Tier {
                    opens_after_ms: at(parts[0]).0,
                    queue: parts[1].into(),
                    min_skills: parse_skills(parts[2]),
                };
                request.requirements.tiers.push(tier);
            }
            other => panic!("unknown option: {other}"),
        }
    }
    request
}
