//! Looks up the hours, thresholds and labels of a conversation.

use std::sync::LazyLock;

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::flow::steps::{Ask, Step, StepAction};
use holdfast_config::center::{Center, Hours, Queue, Service, Survey};

use super::OTHER_LABEL;

/// Bot results that are listed by name even if the step has no branch for them.
const COMMON_BOT_RESULTS: [&str; 7] =
    ["agent", "done", "failed", "handed_over", "solved", "timeout", "transferred"];

/// The configuration versions of a conversation.
#[derive(Clone, Copy, Debug)]
pub struct CenterVersions<'a> {
    /// The version that its `Created` event names, so that later edits do not change history.
    pub at_creation: &'a Center,
    /// The active version, which supplies what `at_creation` lacks.
    pub current: &'a Center,
}

impl<'a> CenterVersions<'a> {
    fn find<T>(self, look_up: impl Fn(&'a Center) -> Option<T>) -> Option<T> {
        look_up(self.at_creation).or_else(|| look_up(self.current))
    }
}

/// A duration in milliseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Elapsed {
    pub clock_ms: u64,
    pub business_ms: u64,
}

impl Elapsed {
    fn between(from: Time, to: Time, hours: Option<&Hours>) -> Self {
        let clock_ms = to.since(from);
        Self {
            clock_ms,
            business_ms: hours
                .filter(|_| clock_ms > 0)
                .map_or(clock_ms, |hours| hours.open_ms_between(from, to)),
        }
    }
}

/// The settings of one service.
pub(super) struct Settings<'a> {
    versions: CenterVersions<'a>,
    service: &'a str,
    hours: Option<&'a Hours>,
}

impl<'a> Settings<'a> {
    pub(super) fn new(versions: CenterVersions<'a>, service: &'a str) -> Self {
        // A service without hours is always open, even if a later version gives it some.
        let hours = versions.find(|center| {
            let hours = center.services.get(service)?.hours.as_ref();
            Some(hours.and_then(|name| center.hours.get(name)))
        });
        Self { versions, service, hours: hours.flatten() }
    }

    fn of_service<T>(&self, look_up: impl Fn(&'a Service) -> Option<T>) -> Option<T> {
        self.versions.find(|center| look_up(center.services.get(self.service)?))
    }

    pub(super) fn service(&self) -> Option<&'a Service> {
        self.of_service(Some)
    }

    /// Whether the conversation started at level 6. An earlier one keeps its released figures in a rebuild.
    pub(super) const fn counts_requests(&self) -> bool {
        self.versions.at_creation.level >= 6
    }

    /// The same name, borrowed from the configuration.
    pub(super) fn agent_name(&self, agent: &AgentId) -> Option<&'a str> {
        self.versions.find(|center| center.agents.get_key_value(agent).map(|(name, _)| name.0.as_str()))
    }

    pub(super) fn elapsed(&self, from: Time, to: Time) -> Elapsed {
        Elapsed::between(from, to, self.hours)
    }

    /// The time that a reply in this queue took, in the hours that its deadline counts.
    pub(super) fn reply_time(&self, queue: Option<&str>, from: Time, to: Time) -> Elapsed {
        let hours = self.versions.find(|center| {
            let service = center.services.get(self.service)?;
            let is_known = queue.is_none_or(|name| center.queues.contains_key(name));
            is_known.then(|| center.reply_hours(service, queue))
        });
        Elapsed::between(from, to, hours.unwrap_or(self.hours))
    }

    /// A queue that neither version has gets the default thresholds.
    pub(super) fn queue(&self, name: &str) -> &'a Queue {
        static DEFAULT: LazyLock<Queue> = LazyLock::new(Queue::default);
        self.versions.find(|center| center.queues.get(name)).unwrap_or(&*DEFAULT)
    }

    pub(super) fn survey(&self) -> &'a Survey {
        static DEFAULT: LazyLock<Survey> = LazyLock::new(Survey::default);
        self.of_service(|service| service.survey.as_ref()).unwrap_or(&*DEFAULT)
    }

    pub(super) fn is_bot(&self, account: &AgentId) -> bool {
        self.versions.find(|center| center.agents.get(account)).is_some_and(|agent| agent.is_bot)
    }

    pub(super) fn disposition_label(&self, code: &'a str) -> &'a str {
        let codes = self.of_service(|service| Some(&service.dispositions).filter(|codes| !codes.is_empty()));
        if codes.is_some_and(|codes| codes.iter().any(|known| known == code)) { code } else { OTHER_LABEL }
    }

    fn step(&self, (flow, step): (&str, &str)) -> Option<&'a Step> {
        self.versions.find(|center| {
            let (_, flow) = center.flow(flow)?;
            flow.steps.get(flow.step_index(step)?)
        })
    }

    pub(super) fn queue_of_step(&self, step: (&str, &str)) -> Option<&'a str> {
        let StepAction::Queue(action) = &self.step(step)?.verb else { return None };
        Some(&action.queue)
    }

    pub(super) fn question_of_step(&self, step: (&str, &str)) -> Option<&'a Ask> {
        let StepAction::Ask(ask) = &self.step(step)?.verb else { return None };
        Some(ask)
    }

    pub(super) fn queue_of_service(&self) -> Option<&'a str> {
        self.of_service(|service| Some(service.queue.as_str()))
    }

    /// A bot chooses its result freely, so only common results and the step's branches keep their names.
    pub(super) fn result_label(&self, step: (&str, &str), result: &'a str) -> &'a str {
        let is_branch = || self.step(step).is_some_and(|step| step.on.contains_key(result));
        if COMMON_BOT_RESULTS.contains(&result) || is_branch() { result } else { OTHER_LABEL }
    }
}
