//! Decides who may read a planted word, from the manual's table and a model of the conversations. It is pure.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use regex::bytes::Regex;
use serde_json::Value;

/// A row and a column of the table, in lower case and with underscores.
pub type Cell = (String, String);

/// The table of `docs/reference/disclosure.md`.
pub struct DisclosureTable {
    pub rows: Vec<String>,
    pub allowed: BTreeSet<Cell>,
}

pub static TABLE: LazyLock<DisclosureTable> = LazyLock::new(|| {
    let page = std::fs::read_to_string("docs/reference/disclosure.md").expect("the page");
    let key = |cell: &str| cell.trim().to_lowercase().replace(' ', "_").replace('\'', "");
    let lines = page.lines().skip_while(|line| !line.starts_with('|')).take_while(|line| !line.is_empty());
    let lines: Vec<Vec<String>> =
        lines.map(|line| line.trim_matches('|').split('|').map(key).collect()).collect();
    let mut table = DisclosureTable { rows: Vec::new(), allowed: BTreeSet::new() };
    for row in &lines[2..] {
        let is_valid =
            row.len() == lines[0].len() && row[1..].iter().all(|cell| cell == "yes" || cell == "-");
        assert!(is_valid, "each column must have `yes` or `-`: {row:?}");
        let columns = lines[0].iter().zip(row).filter(|(_, cell)| *cell == "yes");
        table.allowed.extend(columns.map(|(column, _)| (row[0].clone(), column.clone())));
        table.rows.push(row[0].clone());
    }
    table
});

impl DisclosureTable {
    pub fn allows(&self, content: &str, column: &str) -> bool {
        self.allowed.contains(&(content.to_owned(), column.to_owned()))
    }
}

/// The content that belongs to the contact, and so outlives the erasure of one thread.
const CONTACT_CONTENT: [&str; 3] = ["address", "contact_note", "email_in_review"];
/// The content that is a forward when it is in a forward's thread.
const FORWARDED_CONTENT: [&str; 3] = ["message", "file", "subject"];
/// The content that every recipient of a reply sees.
const HEADER_CONTENT: [&str; 3] = ["subject", "name", "address"];

#[derive(Clone, Debug)]
pub enum Reader {
    TokenHolder(usize),
    AddressOwner(String),
    Agent(&'static str),
    BotAccount(&'static str),
    /// The access export of this conversation's customer.
    Export(usize),
    ActionReceiver(usize),
    /// A reader who has the same column for all conversations.
    Column(String),
}

#[derive(Clone, Default)]
pub struct Conversation {
    pub session: String,
    pub token: Option<String>,
    /// The customer's address, followed by those in Cc.
    pub addresses: Vec<String>,
    /// The Cc of the conversations that were merged into it.
    pub moved_cc: BTreeSet<String>,
    pub forwarded_from: Option<usize>,
    /// The staff member who started it, unless it continues an earlier one.
    pub creator: Option<&'static str>,
    pub last_actor: Option<&'static str>,
    pub has_customer_written: bool,
    /// Whether its emails lack a DMARC pass.
    pub is_unverified: bool,
    /// The agents to whom it may be offered.
    pub invited_agents: BTreeSet<String>,
    pub is_erased: bool,
    // The rest is what the node reports to a supervisor.
    pub record: Value,
    pub events: Vec<Value>,
    /// The agents who are in it or assigned to it, or have yet to wrap it up.
    pub agents: BTreeSet<String>,
}

impl Conversation {
    pub fn thread(&self) -> &str {
        self.record["thread"].as_str().unwrap_or(&self.session)
    }

    pub fn contact(&self) -> &str {
        self.record["contact_id"].as_str().unwrap_or(&self.session)
    }

    pub fn file_seqs(&self) -> Vec<String> {
        self.events
            .iter()
            .filter(|event| event["kind"] == "file")
            .map(|event| event["seq"].to_string())
            .collect()
    }

    /// Whether an agent of its unit may change it.
    pub fn is_writable_by(&self, agent: &str) -> bool {
        // A completion that can still be undone hides the inbox state.
        let is_completing =
            self.record["ended"].is_null() && self.events.iter().any(|it| it["type"] == "completing");
        self.record["inbox"].is_object() || is_completing || self.agents.contains(agent)
    }
}

/// A conversation in which a word was written, and the kind of content that it is there.
#[derive(Clone, Debug)]
pub struct Occurrence {
    pub content: String,
    pub conversation: usize,
    /// How many words there were when it was redacted or erased.
    pub word_count_at_removal: Option<usize>,
    /// The addresses that merges had brought into its thread when it was written.
    pub moved_cc: BTreeSet<String>,
}

pub struct Word {
    pub text: String,
    pub content: String,
    pub step: usize,
    /// Empty if its request was rejected.
    pub occurrences: Vec<Occurrence>,
}

#[derive(Default)]
pub struct Model {
    pub conversations: Vec<Conversation>,
    pub words: Vec<Word>,
    by_text: BTreeMap<String, usize>,
}

impl Model {
    pub fn add_word(&mut self, text: &str, content: &str, step: usize) -> usize {
        *self.by_text.entry(text.to_lowercase()).or_insert_with(|| {
            self.words.push(Word {
                text: text.to_owned(),
                content: content.to_owned(),
                step,
                occurrences: Vec::new(),
            });
            self.words.len() - 1
        })
    }

    pub fn forget_words(&mut self, text: &str) {
        let words = self.words_in(text);
        self.by_text.retain(|_, word| !words.contains(word));
    }

    /// The known words of a text: plain ones, card numbers, API keys, tokens and the password.
    pub fn words_in(&self, text: &str) -> BTreeSet<usize> {
        static WORD: LazyLock<Regex> = LazyLock::new(|| {
            let pattern = r"(?-u)[Qq]q\d+x|4556\d{12}|hk_\w{64}|[Y-e][AQgw]AAA[\w-]{60,}|holdfast-demo";
            Regex::new(pattern).expect("a pattern")
        });
        let found = WORD.find_iter(text.as_bytes()).map(|found| text[found.range()].to_lowercase());
        found.filter_map(|word| self.by_text.get(&word).copied()).collect()
    }

    /// What the option `on` can require of a conversation.
    pub fn tags(&self, index: usize) -> Vec<&'static str> {
        let conversation = &self.conversations[index];
        let mut notes = self
            .words
            .iter()
            .filter(|word| word.content == "contact_note")
            .flat_map(|word| &word.occurrences);
        let has_note =
            notes.any(|note| self.conversations[note.conversation].contact() == conversation.contact());
        let mut tags = vec![if conversation.record["ended"].is_null() { "open" } else { "ended" }];
        tags.extend(conversation.token.is_some().then_some("token"));
        tags.extend((conversation.record["channel"] == "mail").then_some("email"));
        tags.extend(conversation.events.iter().any(|event| event["kind"] == "file").then_some("file"));
        tags.extend((!has_note).then_some("no_contact_note"));
        tags
    }

    pub fn add_occurrence(&mut self, word: usize, content: &str, conversation: usize) {
        let is_forward =
            self.conversations[conversation].forwarded_from.is_some() && FORWARDED_CONTENT.contains(&content);
        let content = if is_forward { "forward" } else { content }.to_owned();
        let moved_cc = self.moved_cc(&self.conversations[conversation]);
        self.words[word].occurrences.push(Occurrence {
            content,
            conversation,
            word_count_at_removal: None,
            moved_cc,
        });
    }

    /// The kind of content that a word is in a conversation, unless it was removed there.
    pub fn content_in(&self, word: usize, conversation: usize) -> Option<&str> {
        let mut occurrences = self.words[word].occurrences.iter();
        let occurrence = occurrences.find(|occurrence| {
            occurrence.conversation == conversation && occurrence.word_count_at_removal.is_none()
        });
        occurrence.map(|occurrence| occurrence.content.as_str())
    }

    /// Copies the words of a conversation for which `becomes` returns a kind of content.
    pub fn copy_words(
        &mut self,
        from: usize,
        to: usize,
        becomes: impl Fn(usize, &str) -> Option<&'static str>,
    ) {
        for word in 0..self.words.len() {
            if let Some(content) = self.content_in(word, from).and_then(|content| becomes(word, content)) {
                self.add_occurrence(word, content, to);
            }
        }
    }

    /// Like [`Self::copy_words`], for what a conversation may have inherited in its thread, such as a name.
    pub fn copy_from_thread(
        &mut self,
        from: usize,
        to: usize,
        becomes: impl Fn(usize, &str) -> Option<&'static str>,
    ) {
        for earlier in 0..=from {
            if self.conversations[earlier].thread() == self.conversations[from].thread() {
                self.copy_words(earlier, to, &becomes);
            }
        }
    }

    /// Whether each conversation is one of these, or a forward of one.
    fn with_forwards(&self, mut covered: Vec<bool>) -> Vec<bool> {
        for (index, conversation) in self.conversations.iter().enumerate() {
            covered[index] |= conversation.forwarded_from.is_some_and(|source| covered[source]);
        }
        covered
    }

    /// Whether each conversation is one of these, or in a thread that merges connect with one.
    fn with_merged(&self, mut covered: Vec<bool>) -> Vec<bool> {
        let all = &self.conversations;
        let is_merge = |source: &Conversation, other: &Conversation| {
            !source.is_erased
                && self.thread_of(other).any(|it| !it.is_erased && source.record["merged_into"] == it.session)
        };
        let are_linked = |one: &Conversation, other: &Conversation| {
            self.thread_of(one).any(|it| is_merge(it, other))
                || self.thread_of(other).any(|it| is_merge(it, one))
        };
        while let Some(next) = (0..all.len()).find(|next| {
            !covered[*next]
                && (0..all.len()).any(|known| covered[known] && are_linked(&all[known], &all[*next]))
        }) {
            covered[next] = true;
        }
        covered
    }

    /// Redacts a word or deletes its file.
    pub fn redact(&mut self, word: usize, conversation: usize) {
        let covered =
            self.with_forwards((0..self.conversations.len()).map(|it| it == conversation).collect());
        self.remove(|index, occurrence| index == word && covered[occurrence.conversation]);
    }

    fn remove(&mut self, is_covered: impl Fn(usize, &Occurrence) -> bool) {
        let now = self.words.len();
        for (index, word) in self.words.iter_mut().enumerate() {
            for occurrence in word.occurrences.iter_mut().filter(|occurrence| is_covered(index, occurrence)) {
                occurrence.word_count_at_removal.get_or_insert(now);
            }
        }
    }

    /// Erases a conversation's thread, or all threads of its contact, with their merges and forwards.
    pub fn erase(&mut self, conversation: usize, is_whole_contact: bool) {
        let target = self.conversations[conversation].clone();
        let is_named = |other: &Conversation| {
            other.thread() == target.thread() || (is_whole_contact && other.contact() == target.contact())
        };
        let named: Vec<bool> = self.conversations.iter().map(is_named).collect();
        let erased = self.with_forwards(self.with_merged(named.clone()));
        self.conversations
            .iter_mut()
            .zip(&erased)
            .for_each(|(other, is_erased)| other.is_erased |= is_erased);
        self.remove(|_, occurrence| {
            if CONTACT_CONTENT.contains(&occurrence.content.as_str()) {
                is_whole_contact && named[occurrence.conversation]
            } else {
                erased[occurrence.conversation]
            }
        });
    }

    /// The cells that let a reader see a word. The output was produced when there were at least `since` words.
    pub fn permissions(&self, word: usize, reader: &Reader, since: usize) -> BTreeSet<Cell> {
        let occurrences = self.words[word]
            .occurrences
            .iter()
            .filter(|occurrence| occurrence.word_count_at_removal.is_none_or(|at| since <= at));
        let cells = occurrences.flat_map(|occurrence| {
            let columns = self.columns(reader, occurrence);
            columns.into_iter().map(|column| (occurrence.content.clone(), column.to_owned()))
        });
        cells.filter(|cell| TABLE.allowed.contains(cell)).collect()
    }

    /// The columns that apply to a reader for a word in one conversation.
    fn columns<'a>(&self, reader: &'a Reader, occurrence: &Occurrence) -> Vec<&'a str> {
        let conversation = &self.conversations[occurrence.conversation];
        let is_customer = |index: usize| self.conversations[index].contact() == conversation.contact();
        match reader {
            Reader::TokenHolder(own) if self.conversations[*own].thread() == conversation.thread() => {
                vec!["customer"]
            }
            Reader::AddressOwner(own)
                if self.thread_of(conversation).any(|it| it.addresses.contains(own))
                    || self.is_moved_cc(own, occurrence) =>
            {
                vec!["customer"]
            }
            Reader::Agent(agent) if self.is_serving(agent, conversation.contact()) => {
                vec!["agent", "customers_agent"]
            }
            Reader::Agent(_) => vec!["agent"],
            Reader::BotAccount(bot) if conversation.events.iter().any(|it| it["party"]["agent"] == *bot) => {
                vec!["bot"]
            }
            Reader::Export(own) if is_customer(*own) => vec!["access_export"],
            Reader::ActionReceiver(own) if self.is_same_thread(*own, conversation) => vec!["receiver"],
            Reader::Column(column) => vec![column],
            Reader::TokenHolder(_)
            | Reader::AddressOwner(_)
            | Reader::Export(_)
            | Reader::ActionReceiver(_)
            | Reader::BotAccount(_) => vec!["others"],
        }
    }

    /// If a conversation is merged, adds the Cc of its thread to its target's.
    pub fn move_cc(&mut self, source: usize) {
        let source = &self.conversations[source];
        let target = self.conversations.iter().position(|it| source.record["merged_into"] == it.session);
        let own = self.thread_of(source).flat_map(|it| it.addresses[1..].to_vec());
        let mut moved: BTreeSet<String> = own.chain(self.moved_cc(source)).collect();
        if let Some(target) = target {
            self.conversations[target].moved_cc.append(&mut moved);
        }
    }

    /// The addresses that merges have brought into the Cc of a conversation's thread.
    fn moved_cc(&self, conversation: &Conversation) -> BTreeSet<String> {
        self.thread_of(conversation).flat_map(|it| it.moved_cc.clone()).collect()
    }

    /// Whether an address gets a word through a merge: in a header, or because it was written afterwards.
    fn is_moved_cc(&self, address: &String, occurrence: &Occurrence) -> bool {
        occurrence.moved_cc.contains(address)
            || HEADER_CONTENT.contains(&occurrence.content.as_str())
                && self.moved_cc(&self.conversations[occurrence.conversation]).contains(address)
    }

    /// Whether two conversations are in one thread, or in merged ones.
    fn is_same_thread(&self, index: usize, other: &Conversation) -> bool {
        let thread = self.conversations.iter().map(|it| it.thread() == other.thread()).collect();
        self.with_merged(thread)[index]
    }

    fn thread_of<'a>(
        &'a self,
        member: &'a Conversation,
    ) -> impl DoubleEndedIterator<Item = &'a Conversation> {
        self.conversations.iter().filter(|other| other.thread() == member.thread())
    }

    /// Whether the agent holds a conversation that opens this contact to them.
    fn is_serving(&self, agent: &str, contact: &str) -> bool {
        let of_contact = self.conversations.iter().filter(|it| it.contact() == contact && !it.is_erased);
        let mut held = of_contact.filter(|it| it.agents.contains(agent) || it.invited_agents.contains(agent));
        held.any(|held| {
            let backward = self.thread_of(held).rev().skip_while(|it| it.session != held.session);
            let mut decisive = backward.filter(|it| it.has_customer_written || it.creator.is_some());
            decisive.next().is_some_and(|it| it.has_customer_written || it.creator != Some(agent))
        })
    }
}
