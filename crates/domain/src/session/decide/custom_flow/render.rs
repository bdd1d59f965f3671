//! Renders the templates of flows and services for a session. A failure never stops the flow: the text is
//! empty, the condition is false, and the decision carries the failure to the worker, which logs it.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::routing::Skills;
use holdfast_config::center::flow::steps::Step;
use holdfast_config::center::flow::survey;
use holdfast_config::center::flow::templates::{FuelBudget, TemplateContext, TemplateError, is_template};
use holdfast_config::center::{SKILL_LEVEL_MAX, ServiceText, TranslatedText};

use crate::session::TemplateFailure;
use crate::session::decide::DecisionBuilder;

impl DecisionBuilder<'_> {
    pub(super) fn condition_holds(&mut self, step: &Step) -> bool {
        let Some(condition) = &step.condition else { return true };
        let result = self.context().evaluate(condition);
        self.or_report(&step.name, result)
    }

    pub(super) fn render_in_step(&mut self, step: &str, template: &str) -> String {
        if !is_template(template) {
            return template.to_owned();
        }
        let result = self.context().render(template);
        self.or_report(step, result)
    }

    /// Renders the `prefer` of the named step, which may also use an unverified contact.
    pub(super) fn render_preference(&mut self, step: &str, template: &str) -> String {
        let mut context = self.context();
        self.state.add_unverified_variables(&mut context, self.rules);
        self.or_report(step, context.render(template))
    }

    /// Renders a template of the current step.
    pub(super) fn render(&mut self, template: &str) -> String {
        self.render_in_step(&self.step_name(), template)
    }

    /// Renders the `skills` of the current step. A level that is 0, empty or invalid is not required.
    pub(in crate::session::decide) fn render_skill_levels(
        &mut self,
        templates: &BTreeMap<String, String>,
    ) -> Skills {
        let levels = templates.iter().map(|(skill, template)| {
            let level = parse_skill_level(skill, self.render(template).trim());
            (skill.clone(), self.or_report(&self.step_name(), level))
        });
        levels.filter(|(_, level)| *level > 0).collect()
    }

    /// Renders a message of the current step in the customer's language.
    pub(super) fn render_message(&mut self, label: &TranslatedText) -> String {
        if let Some(which) = survey::step_text(&self.step_name()) {
            return self.render_service_text(which);
        }
        let text = self.render_markdown(label.text([self.state.language()]));
        self.or_report(&self.step_name(), text)
    }

    pub(super) fn render_url(&mut self, template: &str) -> String {
        let result = self.context().render_url(template);
        self.or_report(&self.step_name(), result)
    }

    /// Sends a text of the service. Returns whether anything was sent.
    pub(in crate::session::decide) fn send_service_text(&mut self, which: ServiceText) -> bool {
        let text = self.render_service_text(which);
        self.send_notice(which, &text);
        !text.is_empty()
    }

    /// Renders a text of the service in the customer's language, or the default if it fails or is blank.
    pub(in crate::session::decide) fn render_service_text(&mut self, which: ServiceText) -> String {
        let source = self.rules.service.localized(which, self.state.language());
        let mut text = source.to_owned();
        if ServiceText::is_rendered(source) {
            text = self.render_markdown(source).unwrap_or_else(|error| {
                let template = format!("service.{}.{}", self.state.service(), which.key());
                self.template_failures.push(TemplateFailure { config_path: template, error });
                String::new()
            });
        }
        if text.trim().is_empty() {
            which.built_in_text(self.state.language()).clone_into(&mut text);
        }
        text
    }

    fn render_markdown(&self, template: &str) -> Result<String, TemplateError> {
        if !is_template(template) {
            return check_size(template.to_owned());
        }
        self.context().render_markdown(template, &mut FuelBudget::default()).and_then(check_size)
    }

    fn context(&self) -> TemplateContext {
        self.state.template_context(self.rules, self.now)
    }

    pub(super) fn step_name(&self) -> String {
        self.state.flow.as_ref().map(|at| at.step.clone()).unwrap_or_default()
    }

    fn or_report<T: Default>(&mut self, step: &str, result: Result<T, TemplateError>) -> T {
        result.unwrap_or_else(|error| {
            let flow = self.state.flow_position(self.rules).map_or("", |position| position.name);
            self.template_failures
                .push(TemplateFailure { config_path: format!("flow.{flow}.{step}"), error });
            T::default()
        })
    }
}

fn parse_skill_level(skill: &str, text: &str) -> Result<u8, TemplateError> {
    let level = if text.is_empty() { Some(0) } else { text.parse().ok() };
    level.filter(|level| *level <= SKILL_LEVEL_MAX).ok_or_else(|| {
        TemplateError::LimitExceeded(format!(
            "the level of skill `{skill}` must be a number from 0 to {SKILL_LEVEL_MAX}"
        ))
    })
}

fn check_size(text: String) -> Result<String, TemplateError> {
    if text.len() > limits::TEXT_BYTES {
        return Err(TemplateError::LimitExceeded(format!(
            "a message of more than {} bytes",
            limits::TEXT_BYTES
        )));
    }
    Ok(text)
}
