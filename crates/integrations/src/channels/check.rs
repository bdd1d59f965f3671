//! Checks a channel's credentials and registers its webhook, for `holdfast channel try` and the admin API.

use std::time::Duration;

use holdfast_channel_adapters::{CheckReport, ErrorClass, Finding, Job, Outcome};

use super::{Account, Channels, is_expiring};

/// Time for the registration, and again for the check. The command line waits 30 seconds.
const JOB_TIMEOUT: Duration = Duration::from_secs(12);

impl Channels {
    /// Registers the channel's webhook at the provider.
    pub async fn register_webhook(&self, account: &Account) -> Finding {
        match self.run_check_job(account, Job::Register, "Registering").await {
            Ok(_) => Finding::passed("The channel is registered at the provider."),
            Err((failed, _)) => failed,
        }
    }

    /// Checks the credentials, without a message to a customer. If the check itself fails, the report's first finding
    /// says why, and the class of the error is returned too.
    pub async fn check_credentials(&self, account: &Account) -> (CheckReport, Option<ErrorClass>) {
        let (mut report, class) =
            match self.run_check_job(account, Job::Check, "Checking the credentials").await {
                Ok(report) => (report, None),
                Err((failed, class)) => {
                    (CheckReport { findings: vec![failed], templates: Vec::new() }, Some(class))
                }
            };
        let expires = account.config.token_expires.as_ref();
        if let Some(day) = expires.filter(|_| is_expiring(&account.config, self.runtime.now())) {
            let fix = "Renew it, and update `token_expires`.";
            report.findings.push(Finding::failed(format!("The token expires on {day}."), fix));
        }
        (report, class)
    }

    /// A job's report, or the failed step.
    async fn run_check_job(
        &self,
        account: &Account,
        job: Job,
        step: &str,
    ) -> Result<CheckReport, (Finding, ErrorClass)> {
        let fix = match job {
            Job::Register => "Enter the webhook URL at the provider yourself, as shown below.",
            _ => "Compare the channel's IDs, credentials and `api_url` with those that the provider shows.",
        };
        match self.timeout(JOB_TIMEOUT, self.run_job(account, &job)).await {
            Some(Ok(Outcome::Checked(report))) => Ok(report),
            Some(Ok(_)) => Ok(CheckReport::default()),
            Some(Err(error)) => {
                let fix = error.reason.fix.as_deref().unwrap_or(fix);
                Err((Finding::failed(format!("{step} failed: {}", error.reason), fix), error.reason.class))
            }
            None => {
                let fix = "Check `api_url`, and that the node can reach the provider through your firewall or proxy.";
                let failed = Finding::failed(format!("{step} failed: the provider did not respond."), fix);
                Err((failed, ErrorClass::Transient))
            }
        }
    }
}
