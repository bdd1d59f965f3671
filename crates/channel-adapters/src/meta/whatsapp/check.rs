//! Checks a WhatsApp channel's credentials and subscription, and lists its approved templates.

use serde_json::Value;

use super::WhatsApp;
use crate::json::LenientJson;
use crate::meta::{failed_finding, secret_finding, secret_proof, success_body, with_wrong_id_fix};
use crate::{ApprovedTemplate, CheckReport, FailureReason, Finding, Outcome, Response, Step};

const TEMPLATES_PER_PAGE: usize = 250;
/// An account can have 6,000 templates.
const TEMPLATE_PAGES_MAX: usize = 24;

impl WhatsApp {
    pub(super) fn check(&self, responses: &[Response]) -> Result<Step, FailureReason> {
        let number = &self.phone_number_id;
        let account = &self.business_account_id;
        let get = |path: String| Ok(Step::Request(self.get(&path)));
        let Some((first, rest)) = responses.split_first() else {
            return get(format!("{number}?fields=display_phone_number,verified_name"));
        };
        let found = success_body(first).map_err(|reason| with_wrong_id_fix(reason, "phone_number_id"))?;
        match rest {
            [] => get(format!("{number}?fields=id&{}", secret_proof(&self.app_secrets, &self.token))),
            [_] => get(format!("{account}/subscribed_apps")),
            [secret, apps, pages @ ..] => {
                if let Some(cursor) = next_page_query(pages) {
                    return get(format!(
                        "{account}/message_templates?status=APPROVED&fields=name,language,status,components\
                         &limit={TEMPLATES_PER_PAGE}{cursor}"
                    ));
                }
                let name = found["verified_name"].text();
                let number = found["display_phone_number"].text();
                let token = Finding::passed(format!("The token has access to {name} ({number})."));
                let (listed, templates) = approved_templates(pages);
                let findings = vec![token, secret_finding(secret), check_subscription(apps), listed];
                Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates })))
            }
        }
    }
}

fn check_subscription(response: &Response) -> Finding {
    match success_body(response) {
        Ok(apps) if apps["data"].list().is_empty() => Finding::failed(
            "No app is subscribed to the business account, so Meta sends no webhooks.",
            "Run `holdfast channel try NAME --register`.",
        ),
        Ok(apps) => {
            let name = |app: &Value| app["whatsapp_business_api_data"]["name"].non_blank();
            let names: Vec<String> = apps["data"].list().iter().filter_map(name).collect();
            Finding::passed(format!("Apps subscribed to the business account: {}.", names.join(", ")))
        }
        Err(reason) => failed_finding(&with_wrong_id_fix(reason, "business_account_id")),
    }
}

fn next_page_query(pages: &[Response]) -> Option<String> {
    let Some(last) = pages.last() else { return Some(String::new()) };
    let paging = &last.json()["paging"];
    let has_more = paging["next"].is_string() && pages.len() < TEMPLATE_PAGES_MAX;
    let in_link = || {
        let link = url::Url::parse(paging["next"].text()).ok()?;
        link.query_pairs().find(|(name, _)| name == "after").map(|(_, cursor)| cursor.into_owned())
    };
    let cursor = paging["cursors"]["after"].non_blank().or_else(in_link).filter(|_| has_more)?;
    Some(format!("&after={}", form_urlencoded::byte_serialize(cursor.as_bytes()).collect::<String>()))
}

fn approved_templates(responses: &[Response]) -> (Finding, Vec<ApprovedTemplate>) {
    let pages: Vec<Value> = match responses.iter().map(success_body).collect() {
        Ok(pages) => pages,
        Err(reason) => {
            return (failed_finding(&with_wrong_id_fix(reason, "business_account_id")), Vec::new());
        }
    };
    let listed = pages.iter().flat_map(|page| page["data"].list());
    let approved: Vec<&Value> = listed.filter(|it| it["status"] == "APPROVED").collect();
    let usable: Vec<ApprovedTemplate> = approved.iter().copied().filter_map(usable_template).collect();
    let mut text = format!("Approved templates: {}.", approved.len());
    if usable.len() < approved.len() {
        let count = approved.len() - usable.len();
        text += &format!(" Not listed because they need values outside the body: {count}.");
    }
    if pages.last().is_some_and(|page| page["paging"]["next"].is_string()) {
        text += " The account has more; see WhatsApp Manager.";
    }
    (Finding::passed(text), usable)
}

/// The template, if its only parameters are values in its body and a file in its header.
fn usable_template(template: &Value) -> Option<ApprovedTemplate> {
    let is_fixed_button = |button: &Value| {
        ["QUICK_REPLY", "URL", "PHONE_NUMBER"].contains(&button["type"].text())
            && !button["url"].text().contains("{{")
    };
    let has_file = |component: &Value| ["IMAGE", "VIDEO", "DOCUMENT"].contains(&component["format"].text());
    let is_usable = |component: &Value| match component["type"].text() {
        "HEADER" if has_file(component) => true,
        "HEADER" => component["format"] == "TEXT" && !component["text"].text().contains("{{"),
        "BODY" | "FOOTER" => true,
        "BUTTONS" => component["buttons"].list().iter().all(is_fixed_button),
        _ => false,
    };
    let components = Some(template["components"].list()).filter(|all| all.iter().all(is_usable))?;
    let body = components.iter().find(|component| component["type"] == "BODY")?["text"].non_blank()?;
    let (text, parameters) = number_placeholders(&body)?;
    Some(ApprovedTemplate {
        name: template["name"].non_blank()?,
        language: template["language"].non_blank()?,
        text,
        parameter_names: parameters,
        header_kind: components
            .iter()
            .find(|it| has_file(it))
            .map(|it| it["format"].text().to_ascii_lowercase()),
    })
}

/// The body with numbers in place of named placeholders, and their names.
fn number_placeholders(body: &str) -> Option<(String, Vec<String>)> {
    let mut pieces = body.split("{{");
    let mut text = pieces.next()?.to_owned();
    let mut names = Vec::<String>::new();
    for piece in pieces {
        let (name, rest) = piece.split_once("}}")?;
        let name = name.trim();
        let number = name.parse().unwrap_or_else(|_| {
            if !names.iter().any(|known| known == name) {
                names.push(name.to_owned());
            }
            names.iter().take_while(|known| *known != name).count() + 1
        });
        text += &format!("{{{{{number}}}}}{rest}");
    }
    Some((text, names))
}
