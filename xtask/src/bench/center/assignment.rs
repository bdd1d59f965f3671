//! `bench center --open N`: what the assignment job adds to a node. All agents serve one queue and start at its
//! limit, and the other open conversations are unassigned.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::ensure;
use holdfast_testkit::api::Api;
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{Wait, now, pause};
use serde_json::json;

use super::desks::{self, Desks, TIMEOUTS, agent_name};
use super::work::Actor;
use super::{ROUND, Run, measure_cores, run_at_interval};
use crate::bench::bench_dir;
use crate::bench::calls::in_parallel;
use crate::bench::server::{Center, Server};

const ASSIGN_UP_TO: usize = 5;
/// The pause between two completions, which equals 864,000 conversations a day.
const COMPLETION_INTERVAL: Duration = Duration::from_millis(100);
const SETUP_WAIT: Wait = Wait::within(Duration::from_secs(120));

fn configure(agents: usize) -> anyhow::Result<Center> {
    let center = Center::write("assignment", 0, 0)?;
    let text = std::fs::read_to_string(&center.file)?
        .replace("[queue.load]", &format!("[queue.load]\nassign_up_to = {ASSIGN_UP_TO}"))
        + "[service.mail]\nunit = 'load'\nqueue = 'load'\nasync = true\ninbox = true\n\
           timers = { absent_after = '1s', leave_after = '2s' }\n"
        + &desks::configuration(agents, "load", |_| "load".to_owned());
    std::fs::write(&center.file, text)?;
    Ok(center)
}

/// Fills the inbox, and returns the assigned conversations, by agent.
fn fill_inbox(server: &Server, key: &str, agents: usize, open: usize) -> anyhow::Result<Vec<String>> {
    let body = json!({"service": "mail", "nick": "Kim", "text": "Where is my order?"});
    let connect = |listener: SocketAddr, key: &str| Api::retrying_busy(Client::new(listener), key);
    let create = |public: &Api, _| public.create_session(&body, None).map(|customer| customer.session);
    let mut sessions = in_parallel(open - 1, || connect(server.public, ""), create)?;
    let last = format!("/v1/sessions/{}", create(&connect(server.public, ""), 0)?);
    let staff = connect(server.staff, key);
    SETUP_WAIT.until("the last conversation in the inbox", || {
        Ok(staff.get(&last)?["head"].get("inbox").map(drop))
    })?;
    sessions.truncate(agents * ASSIGN_UP_TO);
    let assign = |staff: &Api, number: usize| {
        staff.act(&sessions[number], "transfer", &json!({"agent": agent_name(number / ASSIGN_UP_TO)}))
    };
    in_parallel(sessions.len(), || connect(server.staff, key), assign)?;
    Ok(sessions)
}

/// Waits until the statistics have caught up, which shows in a steady use of the CPU.
fn wait_for_statistics(server: &Server) -> anyhow::Result<()> {
    let mut before = f64::INFINITY;
    SETUP_WAIT.until("a steady use of the CPU", || {
        let used = measure_cores(server, ROUND)?;
        let change = std::mem::replace(&mut before, used) - used;
        Ok((used < 0.5 && change.abs() < 0.1).then_some(()))
    })
}

impl Run<'_> {
    pub(super) fn measure_assignment(&mut self, open: usize) -> anyhow::Result<()> {
        ensure!(open > self.agents * ASSIGN_UP_TO, "--open must be more than {ASSIGN_UP_TO} times --agents");
        let center = configure(self.agents)?;
        let connections = (self.agents + 500).to_string();
        let settings = [
            ("HOLDFAST_CREATE__PER_NODE", "0"),
            ("HOLDFAST_SEARCH__INDEX", "false"),
            ("HOLDFAST_LISTEN__PUBLIC__CONNECTIONS", "500"),
            ("HOLDFAST_LISTEN__STAFF__CONNECTIONS", connections.as_str()),
        ];
        let server = Server::start_with(&bench_dir().join("assignment"), &center, (true, &settings[..]))?;
        let key = center.api_key.as_str();
        eprintln!("--- {open} open conversations");
        let assigned = fill_inbox(&server, key, self.agents, open)?;
        eprintln!("--- {} agents", self.agents);
        let measure = |desks: &Desks| self.compare_with_off(&server, key, desks, &assigned);
        let agents = assigned.len() / ASSIGN_UP_TO;
        Desks::start_after(&[server.staff], agents, measure).map(drop)
    }

    fn compare_with_off(
        &mut self,
        server: &Server,
        key: &str,
        desks: &Desks,
        assigned: &[String],
    ) -> anyhow::Result<()> {
        in_parallel(
            self.agents,
            || Actor::new(server, key, desks),
            |actor, desk| actor.set_ready(desk, true),
        )?;
        wait_for_statistics(server)?;
        let (first, second) = assigned.split_at(assigned.len() / 2);
        let on = self.cores_while_completing(server, key, desks, first)?;
        let staff = Client::with_timeouts(server.staff, TIMEOUTS);
        let mine = Api::retrying_busy(staff.clone(), desks.token(0)).get("/v1/inbox?view=mine")?;
        let refilled = mine["entries"].as_array().map_or(0, Vec::len);
        ensure!(
            refilled == ASSIGN_UP_TO,
            "the first agent has {refilled} conversations instead of {ASSIGN_UP_TO}"
        );
        let edits =
            json!({"edits": [{"section": "queue", "name": "load", "set": {"assign_up_to": 0}}]}).to_string();
        let headers = [("authorization", &*format!("Bearer {key}")), ("if-match", "1")];
        let response = staff.send_with("POST", "/v1/admin/config/changes", (&headers, Some(&edits)))?;
        ensure!(response.status < 300, "cannot switch assignment off: {}", response.body);
        let off = self.cores_while_completing(server, key, desks, second)?;
        self.record_figure("CPU with assignment", on, "cores", None);
        self.record_figure("CPU without", off, "cores", None);
        self.record_figure("CPU that assignment adds", on - off, "cores", Some(0.1));
        self.record_figure("failed requests", desks.totals().failures as f64, "", Some(0.0));
        Ok(())
    }

    /// The cores that the node uses in one phase, while these conversations are completed one after another.
    fn cores_while_completing(
        &self,
        server: &Server,
        key: &str,
        desks: &Desks,
        sessions: &[String],
    ) -> anyhow::Result<f64> {
        let pace = (now(), COMPLETION_INTERVAL, now() + ROUND + self.phase);
        let complete = move || {
            let staff = Api::retrying_busy(Client::with_timeouts(server.staff, TIMEOUTS), key);
            let conclude = |session: &String| staff.act(session, "conclude", &json!({"dismiss": true}));
            run_at_interval(desks, pace, |step| sessions.get(step).map_or(Ok(()), conclude))
        };
        std::thread::scope(|scope| {
            scope.spawn(complete);
            pause(ROUND);
            measure_cores(server, self.phase)
        })
    }
}
