//! The variables that flow templates and service texts see.

use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{AgentId, Audience, Role, Time};
use holdfast_config::center::flow::templates::{self, TemplateContext, Value};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::session::event::CloseReason;
use crate::session::{DecisionContext, Session};

impl Session {
    pub(crate) fn template_context(&self, rules: &DecisionContext<'_>, now: Time) -> TemplateContext {
        let mut context = TemplateContext::default();
        let init = self.init.as_deref();
        context.put("nick", self.customer_nick());
        context.put("identity", init.and_then(|init| init.signed_subject.as_deref()).unwrap_or_default());
        context.put_map("contact", init.map(|init| init.contact_attributes.clone()).unwrap_or_default());
        for namespace in ["customer", "staff", "system"] {
            let of = |(key, value): (&String, &String)| {
                let (found, name) = key.split_once('.')?;
                (found == namespace).then(|| (name.to_owned(), value.clone()))
            };
            context.put_map(namespace, self.data.iter().filter_map(of));
        }
        context.put("tags", self.tags.names.clone());
        self.add_contact_variables(&mut context, rules);
        context.put("service", self.service());
        context.put("session", self.id.to_string());
        context.put("language", self.language());
        context.put("disposition", self.totals.disposition.as_deref().unwrap_or_default());
        let last = self.last_agent().filter(|agent| !rules.is_bot(agent));
        context.put("last_agent", last.map(|agent| agent.0.as_str()).unwrap_or_default());
        let nick = last.and_then(|agent| rules.center.agents.get(agent)).map(|agent| agent.nick.as_str());
        context.put("last_nick", nick.unwrap_or_default());
        context.put("why", self.closed.map(|closed| close_reason_name(closed.reason)).unwrap_or_default());
        let custom = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        context.put("result", custom.map(|custom| custom.result.as_str()).unwrap_or_default());
        self.add_environment_variables(&mut context, rules, now);
        self.add_estimate_variables(&mut context, rules);
        context
    }

    /// Adds the time, opening hours and queues.
    fn add_environment_variables(
        &self,
        context: &mut TemplateContext,
        rules: &DecisionContext<'_>,
        now: Time,
    ) {
        let center = rules.center;
        let hours = rules.service.hours.as_ref().and_then(|name| center.hours.get(name));
        let zone = hours.and_then(|hours| TimeZone::get(&hours.zone).ok()).unwrap_or(TimeZone::UTC);
        if let Ok(at) = Timestamp::from_millisecond(now.0.cast_signed()) {
            let at = at.to_zoned_datetime(zone);
            let day = i64::from(at.weekday().to_monday_one_offset());
            let parts: [(&str, Value); 3] = [
                ("hour", i64::from(at.hour()).into()),
                ("weekday", day.into()),
                ("date", at.date().to_string().into()),
            ];
            context.put_map("now", parts.map(|(name, value)| (name.to_owned(), value)));
        }
        let open = center.hours.iter().map(|(name, hours)| (name.clone(), hours.is_open(now).into()));
        context.put_lookup("open", open.collect());
        let queues = center.queues.keys().map(|name| {
            let (waiting, staffed) = rules.queues.length_and_staffing(name);
            let (free, wait_s) = rules.queues.free_agents_and_wait(name);
            let fields: [(&str, Value); 4] = [
                ("waiting", waiting.into()),
                ("staffed", staffed.into()),
                ("free", free.into()),
                ("wait_s", wait_s.map_or(Value::UNDEFINED, Value::from)),
            ];
            (name.clone(), templates::map_value(fields.map(|(name, value)| (name.to_owned(), value))))
        });
        context.put_lookup("queue", queues.collect());
    }

    /// Adds the queue position and estimated wait, which are undefined unless the session is waiting. Until
    /// the matchmaker reports them, the session counts as the last of its queue.
    fn add_estimate_variables(&self, context: &mut TemplateContext, rules: &DecisionContext<'_>) {
        let Some(queue) = self.queue() else { return };
        let estimate = rules.queues.estimate(queue).unwrap_or_else(|| WaitEstimate {
            position: rules.queues.length_and_staffing(queue).0.saturating_add(1),
            wait_secs: rules.queues.free_agents_and_wait(queue).1,
        });
        context.put("position", estimate.position);
        if let Some(seconds) = estimate.wait_secs {
            context.put("wait_minutes", seconds.div_ceil(60).max(1));
        }
    }

    /// The customer's nickname, also after the chat.
    pub(crate) fn customer_nick(&self) -> &str {
        let here = self.present.iter().find(|here| here.party.role == Role::Customer);
        let custom = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        here.map(|here| here.party.nick.as_str())
            .or_else(|| custom.map(|custom| custom.customer_nick.as_str()))
            .unwrap_or_default()
    }

    /// The current or most recent agent.
    fn last_agent(&self) -> Option<&AgentId> {
        let work = self.routing.assignment.as_ref().map(|work| &work.agent);
        let past = self
            .past_parties
            .iter()
            .rev()
            .filter(|past| past.role == Role::Agent && past.audience == Audience::All);
        work.or_else(|| past.filter_map(|past| past.agent.as_ref()).next()).or(self.totals.agents.last())
    }
}

const fn close_reason_name(reason: CloseReason) -> &'static str {
    match reason {
        CloseReason::Requested => "asked",
        CloseReason::AfterLeave => "after_leave",
        CloseReason::NoPartiesLeft => "empty",
        CloseReason::LongestWait => "longest_wait",
        CloseReason::Idle => "idle",
        CloseReason::Flow => "flow",
    }
}
