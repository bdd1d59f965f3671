//! The emails that a channel could not read, or that count as spam.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_integrations::channels::ReviewEmail;
use tokio::sync::Semaphore;

use super::{Caller, Permission};

/// Each listing has its own IMAP connection, of which providers allow few.
static LISTING_PERMITS: Semaphore = Semaphore::const_new(4);

impl Caller {
    /// One page and the cursor of the next. Without the permission to review, it has only reasons and times.
    pub(crate) async fn skipped_emails(
        &self,
        name: &str,
        cursor: Option<u64>,
    ) -> Result<(Vec<ReviewEmail>, Option<u64>), Problem> {
        let channels = self.state.channels.get().ok_or(Code::NotFound)?;
        let center = self.state.center();
        let channel = center.channels.get(name).ok_or(Code::NoChannel)?;
        let service = center.services.get(&channel.service).ok_or(Code::NoChannel)?;
        let [is_visible, shows_headers] = [Permission::SeeChannels, Permission::ReviewEmail]
            .map(|it| self.rights().covers(it, &service.unit, false));
        let mailbox = channel.mailbox().filter(|_| is_visible).ok_or(Code::NoChannel)?;
        let _permit =
            LISTING_PERMITS.try_acquire().map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
        let listed = channels.review_emails(name, mailbox, cursor).await;
        let (mut emails, next) = listed.map_err(server_failure)?;
        self.audit_list(format!("review:{name}"));
        let masks = center.masks_of(service);
        for value in emails.iter_mut().flat_map(|email| [&mut email.from, &mut email.subject]) {
            *value =
                value.as_deref().filter(|_| shows_headers).map(|text| masks.mask(text).text.into_owned());
        }
        emails.iter_mut().filter(|_| !shows_headers).for_each(|email| email.release_id = None);
        Ok((emails, next))
    }

    /// Returns a listed email to the inbox.
    pub(crate) async fn release_email(&self, name: &str, id: &str) -> Result<(), Problem> {
        let channels = self.state.channels.get().ok_or(Code::NotFound)?;
        let center = self.state.center();
        let channel = center.channels.get(name).ok_or(Code::NoChannel)?;
        let service = center.services.get(&channel.service).ok_or(Code::NoChannel)?;
        let [is_visible, is_allowed] = [Permission::SeeChannels, Permission::ReviewEmail]
            .map(|it| self.rights().covers(it, &service.unit, false));
        let mailbox = channel.mailbox().filter(|_| is_visible).ok_or(Code::NoChannel)?;
        let release = async {
            if !is_allowed {
                let detail = "Only supervisors may release an email.";
                return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
            }
            let _permit = LISTING_PERMITS
                .try_acquire()
                .map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
            let is_found = channels.release_email(name, mailbox, id).await.map_err(server_failure)?;
            if is_found { Ok(()) } else { Err(Problem::from(Code::NotFound)) }
        };
        self.state
            .audit_change(self.audit_event("email_release").object(format!("review:{name}")), release)
            .await
    }
}

fn server_failure(error: impl std::fmt::Display) -> Problem {
    Problem { detail: error.to_string().into(), ..Code::Unknown.into() }
}
