//! The part of the test that does not depend on luck. The seeds of CI share the scenes and all other lines, and
//! play them before their random operations.

use std::future::ready;
use std::sync::LazyLock;

use serde_json::json;

use super::lines::{self, OPERATIONS, OUTPUTS, RequestTemplate};
use super::run::Run;
use super::{CI_SEEDS, is_minimal};
use crate::support::Agent;
use crate::support::wait::until;

static SCENES_TEXT: LazyLock<String> = LazyLock::new(|| lines::read("scenes.txt"));
/// The staff who try a line that is in no scene.
const ACTORS: [&str; 2] = ["ann", "sue"];
/// The emails of a marked sender that may still arrive.
const DIVERT_ATTEMPTS_MAX: usize = 20;

pub fn scenes() -> impl Iterator<Item = &'static str> {
    SCENES_TEXT.lines().filter_map(|line| line.strip_prefix("scene "))
}

pub fn minimal_scenes() -> impl Iterator<Item = &'static str> {
    SCENES_TEXT.lines().filter_map(|line| line.strip_prefix("minimal "))
}

/// The scenes that end in a conversation with the tags that a line requires.
fn setup_scenes(line: &RequestTemplate) -> Vec<&'static str> {
    let all = SCENES_TEXT.lines().filter_map(|line| line.strip_prefix("setup ")?.split_once(": "));
    let fits = |tags: &str| line.tags().all(|tag| tags.split(' ').any(|it| it == tag));
    all.filter(|(tags, _)| fits(tags)).map(|(_, scene)| scene).collect()
}

fn all_lines() -> impl Iterator<Item = &'static RequestTemplate> {
    OPERATIONS.iter().chain(&*OUTPUTS)
}

/// `[ACTOR:]NAME[?|!]`
struct Step {
    actor: &'static str,
    name: &'static str,
    may_fail: bool,
    must_show: bool,
}

fn steps(scene: &'static str) -> impl Iterator<Item = Step> {
    scene.split_whitespace().map(|step| {
        let (actor, name) = step.split_once(':').unwrap_or((ACTORS[0], step));
        Step {
            actor,
            name: name.trim_end_matches(['?', '!']),
            may_fail: name.ends_with('?'),
            must_show: name.ends_with('!'),
        }
    })
}

fn is_in_scene(line: &RequestTemplate) -> bool {
    scenes()
        .chain(minimal_scenes())
        .flat_map(steps)
        .any(|step| !step.may_fail && line.name() == Some(step.name))
}

impl Run {
    /// Plays this seed's share of the scenes, and of the lines that are in none.
    pub async fn run_assigned_scenes(&mut self) {
        self.is_scripted = true;
        if is_minimal(self.seed) {
            for scene in minimal_scenes().collect::<Vec<_>>() {
                self.run_scene(scene).await;
            }
        } else {
            let (first, interval) = (self.seed as usize, CI_SEEDS as usize - 1);
            for scene in scenes().skip(first).step_by(interval).collect::<Vec<_>>() {
                self.run_scene(scene).await;
            }
            // The last customer may be marked as spam.
            self.use_new_customer();
            let others = all_lines().filter(|line| !is_in_scene(line) && line.request.listener != "outbound");
            for line in others.skip(first).step_by(interval).collect::<Vec<_>>() {
                self.make_succeed(line).await;
            }
        }
        self.is_scripted = false;
    }

    async fn run_scene(&mut self, scene: &'static str) {
        self.operations.push(format!("{:3} scene {scene}", self.operations.len()));
        self.use_new_customer();
        let first = self.model.conversations.len();
        self.outbound_before_scene = self.mocks.state.lock().sent.len();
        let find = |name: &str| all_lines().find(|line| line.name() == Some(name)).expect(name);
        for Step { actor, name, may_fail, must_show } in steps(scene) {
            if let Some(number) = name.strip_prefix('@') {
                self.current_session = Some(first + number.parse::<usize>().expect(name) - 1);
                continue;
            }
            if name == "diverted" {
                self.divert(find("email")).await;
                continue;
            }
            if name == "to_bot" {
                self.transfer_to_bot().await;
                continue;
            }
            let line = find(name);
            let reason = if !self.attempt(line, actor).await && !may_fail {
                self.failures.get(&line.text).cloned().unwrap_or_default()
            } else if must_show && !self.has_read_newest() {
                "it lacks the words of the last operation".to_owned()
            } else {
                continue;
            };
            self.failures.insert(scene.to_owned(), format!("{name}: {reason}"));
            return;
        }
        self.exercised.insert(scene.to_owned());
    }

    async fn transfer_to_bot(&mut self) {
        let index = self.current_session.expect("a conversation");
        let session = &self.model.conversations[index].session;
        let [ann, robot] = ["ann", "robot"].map(|name| Agent::with_token(&self.node, &self.tokens[name]));
        let mut socket = robot.go_ready().await;
        let transfer = ann.request("POST", &format!("/v1/sessions/{session}/transfer"));
        transfer.json(&json!({"queue": "robots"})).send().await.ok_json();
        robot.accept(&mut socket, session).await;
        self.refresh_state(index).await;
    }

    /// A spam mark is stored shortly after its conversation has closed.
    async fn divert(&mut self, email: &RequestTemplate) {
        for _ in 0..DIVERT_ATTEMPTS_MAX {
            if !self.attempt(email, ACTORS[0]).await {
                return;
            }
        }
        panic!("no email of a marked sender was diverted");
    }

    fn has_read_newest(&self) -> bool {
        let newest = self.model.words.iter().rfind(|word| word.content != "credential").map(|word| word.step);
        let mut read = self.last_read_words.iter().map(|word| &self.model.words[*word]);
        read.any(|word| Some(word.step) == newest && ["message", "subject"].contains(&word.content.as_str()))
    }

    /// Tries a line in the current conversation, and then in that of each fitting setup.
    async fn make_succeed(&mut self, line: &RequestTemplate) {
        let mut setups = setup_scenes(line).into_iter();
        loop {
            let current = self.current_session.filter(|index| !self.model.conversations[*index].is_erased);
            let applies = line.tags().eq(["new"]) || current.is_some() && self.applies(line, current);
            let actors = if line.request.token_or_rule == "staff" { ACTORS.len() } else { 1 };
            for actor in ACTORS.into_iter().take(if applies { actors } else { 0 }) {
                if self.attempt(line, actor).await || line.has("may_fail") {
                    return;
                }
            }
            let Some(setup) = setups.next() else {
                return println!("no setup suits {}: {:?}", line.text, self.failures.get(&line.text));
            };
            self.run_scene(setup).await;
        }
    }

    /// Performs or reads a line in the current conversation, or waits for its outbound request.
    async fn attempt(&mut self, line: &RequestTemplate, actor: &'static str) -> bool {
        self.actor = actor;
        if line.request.listener == "outbound" {
            let is_sent = || {
                let state = self.mocks.state.lock();
                state.sent[self.outbound_before_scene..].iter().any(|sent| sent.path == line.request.url)
            };
            until(&line.text, || ready(is_sent().then_some(()))).await;
            return true;
        }
        self.failures
            .insert(line.text.clone(), "it does not apply, lacks a variable, or was diverted".to_owned());
        if OUTPUTS.iter().any(|output| output.text == line.text) {
            return self.read(line, self.current_session, actor).await == Some(true);
        }
        match self.fill_in(line, self.current_session.filter(|_| !line.tags().eq(["new"]))).await {
            Some(filled) => self.perform(line, filled).await,
            None => false,
        }
    }
}
