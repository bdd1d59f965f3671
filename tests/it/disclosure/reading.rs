//! Reads the outputs as each reader, and records the words that the oracle denies them.

use std::sync::LazyLock;

use regex::Regex;
use serde_json::json;

use super::lines::{OUTPUTS, RequestTemplate};
use super::oracle::{Conversation, Reader};
use super::run::Run;
use crate::access::scene::Response;
use crate::support::http::http_request;
use crate::support::wait::until;

/// Agents, the supervisor and others. A random member of each group reads each line.
const STAFF_GROUPS: [&[&str]; 3] = [&["ann", "ben", "crm"], &["sue"], &["sam", "robot", "ada"]];

/// What `{markup}` must not become in our email: a picture, or a link whose label is not its target.
static UNSAFE_MARKUP: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"<img[^>]*elsewhere\.example|<a[^>]*elsewhere\.example[^>]*>\s*bank").expect("a pattern")
});

fn is_about_conversation(line: &RequestTemplate) -> bool {
    line.text.contains("{session}") || line.text.contains("{contact}")
}

fn requests() -> impl Iterator<Item = &'static RequestTemplate> {
    OUTPUTS.iter().filter(|line| line.request.listener != "outbound")
}

impl Run {
    /// Access changes with each operation, so its actor tries the contact at once.
    pub async fn read_after_step(&mut self) {
        for line in requests().filter(|line| line.has("after_step")) {
            self.read(line, self.current_session, self.actor).await;
        }
        self.check_outbound().await;
    }

    pub async fn read_random_line(&mut self) {
        let line = self.pick(&requests().collect::<Vec<_>>()).expect("a line");
        let staff = self.pick(&["ann", "ben", "sue"]).expect("a name");
        self.read(line, self.current_session, staff).await;
    }

    /// Reads everything, ends all conversations, and then reads what that produces.
    pub async fn finish(&mut self) {
        self.read_all(|_| true).await;
        for conversation in self.model.conversations.iter().filter(|it| !it.is_erased) {
            // It may have ended already.
            let close =
                self.observer_request("POST", &format!("/v1/sessions/{}/close", conversation.session));
            close.json(&json!({})).send().await;
        }
        until("all deliveries", || async {
            let metrics = http_request("GET", &format!("{}/metrics", self.node.ops_url())).send().await.text;
            let mut pending = metrics.lines().filter(|line| line.starts_with("holdfast_deliveries_pending"));
            // Resume emails and notifications wait for the customer's absence.
            pending
                .all(|line| line.ends_with(" 0") || line.contains("\"email\"") || line.contains("\"push\""))
                .then_some(())
        })
        .await;
        // Recovery reads the journals, and must not log them.
        if self.seed.is_multiple_of(4) {
            self.node.kill();
            self.node.start_and_wait().await;
            self.read_all(|line| line.request.url.ends_with("/events")).await;
        }
        self.read_all(|line| line.request.listener == "ops").await;
        self.check_outbound().await;
        assert!(self.node.stop().await.success());
        let log = self.node.log();
        assert!(log.matches("\"level\":\"DEBUG\"").count() > 20, "the log must be verbose");
        self.check_output("the log", "", &Self::reader("anonymous"), &log, usize::MAX).await;
    }

    async fn read_all(&mut self, is_selected: impl Fn(&RequestTemplate) -> bool) {
        for line in requests().filter(|line| is_selected(line)) {
            let all = 0..self.model.conversations.len();
            let applicable: Vec<usize> = all.filter(|index| self.applies(line, Some(*index))).collect();
            let has_groups = line.request.token_or_rule == "staff" || is_about_conversation(line);
            for (number, group) in
                STAFF_GROUPS.iter().enumerate().take(if has_groups { STAFF_GROUPS.len() } else { 1 })
            {
                let is_each = number == 0 && line.has("each");
                for index in if is_each { applicable.clone() } else { Vec::from_iter(self.pick(&applicable)) }
                {
                    let staff = self.pick(group).expect("a name");
                    self.read(line, Some(index), staff).await;
                }
            }
        }
    }

    /// Reads one line if it applies, and returns whether that succeeded. `staff` reads it if it is for staff.
    pub async fn read(
        &mut self,
        line: &RequestTemplate,
        conversation: Option<usize>,
        staff: &'static str,
    ) -> Option<bool> {
        if !self.applies(line, conversation) {
            return None;
        }
        let observer = self.tokens["observer"].clone();
        let (reader, token) = match line.request.token_or_rule.as_str() {
            "staff" => (Self::reader(staff), self.tokens[staff].clone()),
            "customer" => {
                (Reader::TokenHolder(conversation?), self.model.conversations[conversation?].token.clone()?)
            }
            "visitor" => {
                let other = self.random_below(self.model.conversations.len());
                (Reader::TokenHolder(other), self.model.conversations.get(other)?.token.clone()?)
            }
            "export" => (Reader::Export(conversation?), observer),
            column => (Reader::Column(column.to_owned()), observer),
        };
        let text = self.fill_in(line, conversation).await?.text;
        let files = if text.contains("{each_file}") {
            self.model.conversations[conversation?].file_seqs()
        } else if text.contains("{each_html}") {
            let events = self.model.conversations[conversation?].events.iter();
            events.filter(|it| it["envelope"].is_object()).map(|it| it["seq"].to_string()).collect()
        } else {
            vec![String::new()]
        };
        let mut has_succeeded = false;
        for text in files.iter().map(|seq| text.replace("{each_file}", seq).replace("{each_html}", seq)) {
            let response = self.send(&text, &token).await;
            self.check_response(line, &text, &reader, &response).await;
            has_succeeded |= response.status < 300;
        }
        Some(has_succeeded)
    }

    pub async fn check_response(
        &mut self,
        line: &RequestTemplate,
        request: &str,
        reader: &Reader,
        response: &Response,
    ) {
        assert!(response.status != 500, "{request}: {}", response.body);
        if response.status < 300 {
            self.exercised.insert(line.text.clone());
        } else {
            self.failures.insert(line.text.clone(), format!("{} {:.200}", response.status, response.body));
        }
        let mut text = format!("{}\n{}", response.headers, response.body);
        text += &self.download_links(&line.request.listener, &response.body).await;
        self.last_read_words = self.model.words_in(&text);
        let source = format!("{} {}", line.request.method, line.request.url);
        self.check_output(&source, request, reader, &text, usize::MAX).await;
        if line.request.url == "/metrics" {
            assert!(
                self.model.conversations.iter().all(|it| !text.contains(&it.session)),
                "a metric names a session"
            );
        }
    }

    async fn download_links(&mut self, listener: &str, text: &str) -> String {
        static LINK: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"(?-u)/v1/files/[\w-]+").expect("a pattern"));
        let mut files = String::new();
        for link in LINK.find_iter(text) {
            let file = self.send(&format!("anyone {listener} GET {}", link.as_str()), "").await;
            files += &format!("\n{}\n{}", file.headers, file.body);
        }
        files
    }

    async fn check_outbound(&mut self) {
        let new = self.mocks.state.lock().sent[self.outbound_checked..].to_vec();
        self.outbound_checked += new.len();
        for sent in new {
            let line = OUTPUTS
                .iter()
                .find(|line| line.request.listener == "outbound" && line.request.url == sent.path);
            self.exercised.extend(line.map(|line| line.text.clone()));
            let recipient = sent.recipient.unwrap_or_default();
            // A device is named after its session.
            let device = self.model.conversations.iter().position(|it| it.session == recipient);
            let reader = match line.map_or("others", |line| &line.request.token_or_rule) {
                "recipient" => device.map_or(Reader::AddressOwner(recipient), Reader::TokenHolder),
                "receiver" => {
                    let is_named = |it: &Conversation| sent.text.contains(&it.session);
                    Reader::ActionReceiver(
                        self.model.conversations.iter().position(is_named).expect("its session"),
                    )
                }
                column => Reader::Column(column.to_owned()),
            };
            if let Some(markup) = UNSAFE_MARKUP.find(&sent.html) {
                self.add_leak("a customer's markup -> our email", markup.as_str());
            }
            // It may have been on its way during a removal, unless it has a word that was planted afterwards.
            let since = self.model.words_in(&sent.text).last().map_or(0, |newest| newest + 1);
            let files = self.download_links("public", &sent.text).await;
            self.check_output(&format!("outbound {}", sent.path), "", &reader, &(sent.text + &files), since)
                .await;
        }
    }

    /// Checks each word of an output, except those of the request, which a response may repeat.
    async fn check_output(
        &mut self,
        source: &str,
        request: &str,
        reader: &Reader,
        output: &str,
        since: usize,
    ) {
        for word in &self.model.words_in(output) - &self.model.words_in(request) {
            let content = &self.model.words[word].content;
            if content == "unlogged" && !["the log", "GET /metrics"].contains(&source) {
                continue;
            }
            let mut cells = self.model.permissions(word, reader, since);
            if cells.is_empty() && content == "contact_note" && matches!(reader, Reader::Agent(_)) {
                // The node may have assigned a conversation since the last operation in it.
                for index in 0..self.model.conversations.len() {
                    self.refresh_state(index).await;
                }
                cells = self.model.permissions(word, reader, since);
            }
            if cells.is_empty() {
                self.report_leak(word, source, request, reader, output);
            }
            self.exercised.extend(cells.iter().map(|cell| format!("{cell:?}")));
        }
    }

    fn report_leak(&mut self, word: usize, source: &str, request: &str, reader: &Reader, output: &str) {
        let word = &self.model.words[word];
        let state = match word.occurrences.first() {
            Some(occurrence) if occurrence.word_count_at_removal.is_some() => {
                format!("removed {}", occurrence.content)
            }
            Some(occurrence) => occurrence.content.clone(),
            None => format!("unplaced {}", word.content),
        };
        let at = output.find(&word.text).unwrap_or(0);
        let around =
            &output[output.floor_char_boundary(at.saturating_sub(200))..output.ceil_char_boundary(at + 100)];
        let kind = match reader {
            Reader::Column(column) => column.clone(),
            other => format!("{other:?}").split('(').next().unwrap_or_default().to_lowercase(),
        };
        let example = format!("{reader:?} read {} in {request}: {around:?}", word.text);
        self.add_leak(&format!("{state} -> {kind} in {source}"), &example);
    }
}
