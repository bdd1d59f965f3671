//! The variables of standard responses. Customer input is only ever a value, never template source.

use holdfast_base::types::Role;
use holdfast_config::center::flow::templates::{FuelBudget, TemplateContext, TemplateError, first_name};
use holdfast_shard_api::Summary;

/// What a response may know about a session.
#[derive(Clone, Debug, Default)]
pub struct TemplateVars {
    context: TemplateContext,
    /// The customer's language; empty if it is unknown.
    pub language: String,
}

impl TemplateVars {
    /// For a session, and the nickname of the agent who answers.
    #[must_use]
    pub fn for_session(summary: &Summary, agent: &str) -> Self {
        let head = &summary.head;
        let customer = summary.parties.iter().find(|party| party.role == Role::Customer);
        // This is the server's name for a customer who gave none.
        let nick = customer.map(|party| party.nick.as_str()).filter(|nick| *nick != "Customer");
        let mut context = TemplateContext::default();
        context.put("nick", nick.unwrap_or_default());
        let name = nick.or_else(|| head.contact_attributes.get("name").map(String::as_str));
        context.put("first_name", name.and_then(first_name).unwrap_or_default());
        context.put("agent", agent);
        context.put("service", head.service.as_str());
        context.put("identity", head.signed_subject.as_deref().unwrap_or_default());
        context.put_map("contact", head.contact_attributes.clone());
        for namespace in ["customer", "staff", "system"] {
            let own = summary.data.iter().filter_map(|(key, value)| {
                let (first, rest) = key.split_once('.')?;
                (first == namespace).then(|| (rest.to_owned(), value.clone()))
            });
            context.put_map(namespace, own);
        }
        Self { context, language: summary.language().to_owned() }
    }

    /// For the first message of a conversation, whose customer is still unknown.
    #[must_use]
    pub fn for_first_message(service: &str, agent: &str) -> Self {
        let mut context = TemplateContext::default();
        let texts =
            [("nick", ""), ("first_name", ""), ("identity", ""), ("agent", agent), ("service", service)];
        for (name, text) in texts {
            context.put(name, text);
        }
        for namespace in ["contact", "customer", "staff", "system"] {
            context.put_map(namespace, std::iter::empty::<(String, String)>());
        }
        Self { context, language: String::new() }
    }

    /// The variables, for another kind of template.
    #[must_use]
    pub fn into_context(self) -> TemplateContext {
        self.context
    }

    pub(super) fn render(&self, template: &str, budget: &mut FuelBudget) -> Result<String, TemplateError> {
        // Responses of earlier releases have no first name, and may use an address in `nick` on purpose.
        if template.contains("first_name") {
            self.context.render_message(template, budget)
        } else {
            self.context.render_markdown(template, budget)
        }
    }
}
