//! Checks the credentials and the subscription of a Facebook page or an Instagram account.

use serde_json::Value;

use super::{Messenger, Network};
use crate::json::LenientJson;
use crate::meta::{failed_finding, secret_finding, secret_proof, success_body};
use crate::{CheckReport, ErrorClass, FailureReason, Finding, Outcome, Response, Step};

impl Messenger {
    pub(super) fn check(&self, responses: &[Response]) -> Result<Step, FailureReason> {
        let get = |path: &str| Ok(Step::Request(self.get(path)));
        let Some((me, rest)) = responses.split_first() else {
            return get(match self.network {
                Network::Facebook => "me?fields=id,name",
                Network::Instagram => "me?fields=user_id,username",
            });
        };
        let mut findings = vec![self.check_identity(&success_body(me)?)?];
        match (rest, self.network) {
            ([], _) => return get(&format!("{}/subscribed_apps", self.account_id)),
            ([_], Network::Facebook) => {
                return get(&format!("me?fields=id&{}", secret_proof(&self.app_secrets, &self.token)));
            }
            ([apps, secret @ ..], _) => {
                findings.extend(secret.first().map(secret_finding));
                findings.push(self.check_subscription(apps));
            }
        }
        Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() })))
    }

    fn check_identity(&self, me: &Value) -> Result<Finding, FailureReason> {
        let (key, token) = match self.network {
            Network::Facebook => ("page_id", "the page's own access token, not a user's"),
            Network::Instagram => ("account_id", "a token of that account"),
        };
        let id = me["user_id"].non_blank().or_else(|| me["id"].non_blank()).unwrap_or_default();
        let name = me["name"].non_blank().or_else(|| me["username"].non_blank()).unwrap_or_default();
        if id == self.account_id {
            return Ok(Finding::passed(format!("The token belongs to {name}.")));
        }
        let text = format!("The token belongs to the account {id}, which is not the channel's `{key}`.");
        Err(FailureReason::new(ErrorClass::ConfigError, text)
            .with_fix(format!("Correct `{key}`, or use {token}.")))
    }

    fn check_subscription(&self, response: &Response) -> Finding {
        let apps = match success_body(response) {
            Ok(apps) => apps,
            Err(reason) => return failed_finding(&reason),
        };
        let fields: Vec<&str> = apps["data"]
            .list()
            .iter()
            .flat_map(|app| app["subscribed_fields"].list())
            .map(Value::text)
            .collect();
        let missing: Vec<&str> =
            self.network.webhook_fields().iter().copied().filter(|it| !fields.contains(it)).collect();
        if missing.is_empty() {
            return Finding::passed("The account is subscribed to all webhook fields.");
        }
        let text = format!("The account is not subscribed to: {}.", missing.join(", "));
        Finding::failed(text, "Run `holdfast channel try NAME --register`.")
    }
}
