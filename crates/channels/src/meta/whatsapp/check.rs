//! Checks a WhatsApp channel's credentials and subscription, and lists its approved templates.

use serde_json::Value;

use super::WhatsApp;
use crate::json::Lenient;
use crate::meta::{failed_finding, result, secret_finding, secret_proof, wrong_id};
use crate::{ApprovedTemplate, CheckReport, Finding, Outcome, Reason, Response, Step};

const TEMPLATES_MAX: usize = 250;

impl WhatsApp {
    pub(super) fn check(&self, responses: &[Response]) -> Result<Step, Reason> {
        let (number, account) = (&self.phone_number_id, &self.business_account_id);
        let get = |path: String| Ok(Step::Request(self.get(&path)));
        let Some((first, rest)) = responses.split_first() else {
            return get(format!("{number}?fields=display_phone_number,verified_name"));
        };
        let found = result(first).map_err(|reason| wrong_id(reason, "phone_number_id"))?;
        match rest {
            [] => get(format!("{number}?fields=id&{}", secret_proof(&self.app_secrets, &self.token))),
            [_] => get(format!("{account}/subscribed_apps")),
            [_, _] => get(format!(
                "{account}/message_templates?status=APPROVED&fields=name,language,status,components\
                 &limit={TEMPLATES_MAX}"
            )),
            [secret, apps, templates, ..] => {
                let (name, number) = (found["verified_name"].text(), found["display_phone_number"].text());
                let token = Finding::passed(format!("The token has access to {name} ({number})."));
                let (listed, templates) = approved_templates(templates);
                let findings = vec![token, secret_finding(secret), subscription(apps), listed];
                Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates })))
            }
        }
    }
}

fn subscription(response: &Response) -> Finding {
    match result(response) {
        Ok(apps) if apps["data"].list().is_empty() => Finding::failed(
            "No app is subscribed to the business account, so Meta sends no webhooks.",
            "Run this command again with --register.",
        ),
        Ok(apps) => {
            let name = |app: &Value| app["whatsapp_business_api_data"]["name"].string();
            let names: Vec<String> = apps["data"].list().iter().filter_map(name).collect();
            Finding::passed(format!("Apps subscribed to the business account: {}.", names.join(", ")))
        }
        Err(reason) => failed_finding(&wrong_id(reason, "business_account_id")),
    }
}

fn approved_templates(response: &Response) -> (Finding, Vec<ApprovedTemplate>) {
    let page = match result(response) {
        Ok(page) => page,
        Err(reason) => return (failed_finding(&wrong_id(reason, "business_account_id")), Vec::new()),
    };
    let approved: Vec<&Value> = page["data"].list().iter().filter(|it| it["status"] == "APPROVED").collect();
    let usable: Vec<ApprovedTemplate> = approved.iter().copied().filter_map(usable_template).collect();
    let mut text = format!("Approved templates: {}.", approved.len());
    if usable.len() < approved.len() {
        let count = approved.len() - usable.len();
        text += &format!(" Not listed because they need more than numbered values in the body: {count}.");
    }
    if page["paging"]["next"].is_string() {
        text += " The account has more; see WhatsApp Manager.";
    }
    (Finding::passed(text), usable)
}

/// The template, if its only parameters are numbered values in its body.
fn usable_template(template: &Value) -> Option<ApprovedTemplate> {
    let is_fixed_button = |button: &Value| {
        ["QUICK_REPLY", "URL", "PHONE_NUMBER"].contains(&button["type"].text())
            && !button["url"].text().contains("{{")
    };
    let is_usable = |component: &Value| match component["type"].text() {
        "BODY" => component["text"]
            .text()
            .split("{{")
            .skip(1)
            .all(|it| it.starts_with(|c: char| c.is_ascii_digit())),
        "HEADER" => component["format"] == "TEXT" && !component["text"].text().contains("{{"),
        "FOOTER" => true,
        "BUTTONS" => component["buttons"].list().iter().all(is_fixed_button),
        _ => false,
    };
    let components = Some(template["components"].list()).filter(|all| all.iter().all(is_usable))?;
    Some(ApprovedTemplate {
        name: template["name"].string()?,
        language: template["language"].string()?,
        text: components.iter().find(|component| component["type"] == "BODY")?["text"].string()?,
    })
}
