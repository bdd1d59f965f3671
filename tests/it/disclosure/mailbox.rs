//! The emails in the mailbox: where each one ends up, and whether an erasure deletes it.

use std::future::ready;

use mail_parser::MessageParser;

use super::lines::RequestTemplate;
use super::mocks::{DELETED_FOLDER, Email};
use super::run::Run;
use super::variables::FilledRequest;
use crate::access::scene::Response;
use crate::support::http::http_request;
use crate::support::wait::until;

const INBOX_FOLDERS: [&str; 3] = ["INBOX", "Rated", "South"];

impl Run {
    /// Puts an email into the inbox that its `X-Folder` names, and waits until the node has stored it.
    pub async fn deliver(&self, email: &str) -> Response {
        let inbox = INBOX_FOLDERS
            .iter()
            .find(|it| email.contains(&format!("X-Folder: {it}")))
            .unwrap_or(&INBOX_FOLDERS[0]);
        self.mocks.state.lock().mailbox.push(Email::new(inbox, email));
        self.wait_for_moves().await;
        Response { status: 200, body: String::new(), headers: String::new() }
    }

    async fn wait_for_moves(&self) {
        let is_moved =
            || self.mocks.state.lock().mailbox.iter().all(|it| !INBOX_FOLDERS.contains(&&*it.folder));
        until("the email to be moved", || ready(is_moved().then_some(()))).await;
    }

    /// Like [`Self::update_model`], for an email that was delivered or released. `None` if no conversation has it.
    pub async fn apply_email(
        &mut self,
        line: &RequestTemplate,
        mut draft: FilledRequest,
        mut name: &'static str,
        response: &Response,
    ) -> Option<usize> {
        let position = draft.released_email.unwrap_or_else(|| self.mocks.state.lock().mailbox.len() - 1);
        if draft.released_email.is_some() {
            if name != "sue" {
                self.add_leak("email_in_review -> released by an agent", name);
            }
            self.wait_for_moves().await;
            (draft, name) = (self.diverted_emails.remove(&position).expect("a diverted email"), "customer");
        }
        if self.was_diverted(position).await {
            self.place_in_review(&draft);
            self.diverted_emails.insert(position, draft);
            return None;
        }
        let index = self.update_model(line, &draft, name, response).await;
        self.mocks.state.lock().mailbox[position].conversation = index;
        index
    }

    /// An unreadable email is in the review folder too, but also in a conversation.
    async fn was_diverted(&mut self, position: usize) -> bool {
        if self.mocks.state.lock().mailbox[position].folder != "Review" {
            return false;
        }
        let metrics = http_request("GET", &format!("{}/metrics", self.node.ops_url())).send().await.text;
        let counts =
            metrics.lines().filter(|it| it.starts_with("holdfast_email_review") && it.contains("spam"));
        let count = counts.filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum();
        std::mem::replace(&mut self.diversion_count, count) < count
    }

    /// The list shows only a new subject. It belongs to the contact whose conversation was marked.
    fn place_in_review(&mut self, draft: &FilledRequest) {
        let is_senders = |index: &usize| {
            self.model.conversations[*index].addresses.first() == draft.address.as_ref()
                && self.model.tags(*index).contains(&"email")
        };
        let marked = (0..self.model.conversations.len()).rfind(is_senders).expect("a marked conversation");
        for (word, content) in &draft.words {
            if content == "subject" && self.model.words[*word].occurrences.is_empty() {
                self.model.add_occurrence(*word, "email_in_review", marked);
            }
        }
    }

    pub fn releasable_email_id(&self, draft: &mut FilledRequest) -> Option<String> {
        draft.released_email = self.diverted_emails.keys().next_back().copied();
        Some(format!("review-1-{}", draft.released_email? + 1))
    }

    /// The parts of a report on our latest email to a random recipient, or in a scene to the last Bcc or the customer.
    pub async fn bounce_parts(&mut self, index: usize) -> Option<String> {
        let mut addresses = self.model.conversations[index].addresses.clone();
        addresses.retain(|address| !self.is_scripted || !self.model.words_in(address).is_empty());
        let address = if self.is_scripted { addresses.last()?.clone() } else { self.pick(&addresses)? };
        let subject = self.model.words[self.subject_word(index)?].text.clone();
        let find = || {
            let state = self.mocks.state.lock();
            let mut ours = state.sent.iter().filter(|sent| sent.recipient.as_ref() == Some(&address));
            let email =
                MessageParser::default().parse(&ours.rfind(|sent| sent.text.contains(&subject))?.text)?;
            email.message_id().map(str::to_owned)
        };
        let id = if self.is_scripted { until("our email", || ready(find())).await } else { find()? };
        Some(format!(
            "--b\\nContent-Type: message/delivery-status\\n\\nFinal-Recipient: rfc822; {address}\\nAction: failed\\n\
             Status: 5.1.1\\nDiagnostic-Code: smtp; 550 <{address}> is unknown\\n\\n\
             --b\\nContent-Type: text/rfc822-headers\\n\\nMessage-ID: <{id}>\\nSubject: {subject}\\n--b--"
        ))
    }

    /// After an erasure, the mailbox has the emails of all other conversations, and only those.
    pub fn check_mailbox(&mut self) {
        let mut mailbox = self.mocks.state.lock().mailbox.clone();
        // A bounce may concern an earlier conversation with the same subject.
        mailbox.retain(|email| self.is_scripted || !email.text.contains("MAILER-DAEMON"));
        for email in &mailbox {
            match email.conversation.map(|index| self.model.conversations[index].is_erased) {
                Some(true) if email.folder != DELETED_FOLDER => {
                    self.add_leak("erased email -> mailbox", &email.text)
                }
                Some(false) if email.folder == DELETED_FOLDER => {
                    self.add_leak("kept email -> deleted", &email.text)
                }
                _ => {}
            }
        }
    }
}
