//! A released struct or enum keeps its members, because a new field breaks a caller's struct literal, and a
//! new variant an exhaustive match.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use super::documents::generated::current;
use super::tree::{Tree, expect_none};

/// The latest release. Blessing records its types once.
const RELEASED: &str = "0.5.0";

/// The types that could not avoid growing since that release, and why. The changelog must name each.
const GROWN: &[(&str, &str)] = &[
    ("config Mailbox", "a section of the configuration, which only its reader builds, has a new key"),
    ("privacy ErasureCandidate", "only the preview builds it, and it marks a forward"),
    ("api Claim", "a rating link is a new kind of token"),
    ("outbound Link", "an email has rating links"),
    ("conversation Head", "the backlog needs a snoozed customer's wait; `Session::head` builds it"),
    ("conversation Act", "it carries the corrections, which are variants of the new `Correction`"),
    ("conversation EmailLinks", "a head stores its merges; its `Default` still works"),
    ("conversation StartOnChannel", "the first message may be a whole email"),
    ("shard-api AccountSecurity", "it holds the agent's signature; its `Default` still works"),
    ("conversation MessageMeta", "an email's first event has its envelope; its `Default` still works"),
    ("conversation ChannelMessage", "it carries an email's envelope; its `Default` still works"),
    ("shard-api InboundMessage", "it carries an email's envelope; its `Default` still works"),
    ("conversation EventKind", "the journal stores undoable completions and links"),
    ("conversation Redirect", "a merged conversation sends its email to the target"),
    ("conversation Refusal", "an undo can be too late"),
    ("outbound Code", "undo and merge have their own errors"),
    ("api Response", "only the reader builds it, and a macro has effects; its `Default` still works"),
    ("api Found", "only `find` builds it, and it carries a macro's effects"),
    ("config AccountRules", "a section of the configuration, which only its reader builds, has a new key"),
    ("outbound Recipient", "an agent's devices get digests too"),
    ("config Agent", "a section of the configuration has new keys; its `Default` still works"),
    ("conversation InboxWhy", "an event reports that a conversation is with the bot"),
    ("conversation Reopened", "the first event stores the inherited wait; `Reopened::new` builds it"),
    ("conversation Verdict", "the close stores the start of the wait"),
    ("shard-api Staffing", "only a conversation's owner builds it; its `Default` still works"),
    ("holdfast Convert", "the command line, which callers parse, has new subcommands"),
    ("holdfast Schema", "the command line, which callers parse, has a new subcommand"),
    ("holdfast Export", "the decision log has a new setting; its `Default` still works"),
    ("tools Report", "the drill's report is in a private module"),
    ("tools Subject", "it is part of that report"),
    ("outbound Unread", "it is hidden from the documentation, and its `Default` still works"),
    ("store StoredFlags", "an address stores its spam mark; its `Default` still works"),
    ("holdfast SampleOptions", "the command line has a new flag; its `Default` still works"),
    ("config FeatureKeys", "a section of the configuration has a new key; its `Default` still works"),
    ("config Texts", "a section of the configuration has new keys; its `Default` still works"),
    ("config ServiceText", "it names the new texts"),
    ("config Center", "the configuration has rules; its `Default` still works"),
    ("config Variables", "the templates of rules have their own variables"),
    ("holdfast Command", "the command line, which callers parse, has `rules`"),
    ("store Shard", "only the metrics registry builds it"),
    ("outbound Failure", "an action must know whether a connection was made"),
    ("shard OpenJournal", "the worker's journal is in a private module"),
    ("config Llm", "a section of the configuration has a new key; its `Default` still works"),
    ("conversation Turn", "only a session builds it, and a bot gets its actions"),
    ("conversation EntryKind", "a bot's transcript has its actions"),
    ("outbound BotAct", "a bot can propose an action; only the JSON parser builds it"),
    ("config Bot", "a section of the configuration has a new key; its `Default` still works"),
    ("conversation BotAct", "a bot can propose an action"),
    ("conversation Effect", "a session asks for a started action to be sent"),
    ("conversation FollowUpReason", "an unknown outcome lists a conversation"),
    ("api Permission", "running and approving actions is a new permission"),
    ("store Restore", "only the metrics registry builds it"),
];

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("a valid pattern")
}

/// A public struct with named fields, or a public enum, at the top level of a file.
static ITEM: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?m)^pub (struct|enum) ([A-Za-z0-9_]+)[^{;]*\{\n((?: .*\n|\n)*)\}"));
/// A table whose macro declares an enum, with a variant at the start of each row.
static TABLE: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?m)^(errors|permissions)! \{\n((?: .*\n|\n)*)\}"));
static COMMENT_OR_STRING: LazyLock<Regex> = LazyLock::new(|| pattern(r#"//.*|"(?:[^"\\]|\\(?s:.))*""#));
/// A variant, or a field with its visibility. A field's name is followed by exactly one colon.
static MEMBER: LazyLock<Regex> = LazyLock::new(|| {
    pattern(r"(?m)^    (?:#\[.*?\] )*([A-Z][A-Za-z0-9]*)|(pub )?(?:r#)?([a-z_][a-z0-9_]*): ")
});

/// The variants and fields in a type's body. `None` for a struct with a private field, which no caller can
/// build.
fn members(body: &str, is_struct: bool) -> Option<String> {
    let code = COMMENT_OR_STRING.replace_all(body, "");
    let mut names = Vec::new();
    for found in MEMBER.captures_iter(&code) {
        if is_struct && found.get(2).is_none() {
            return None;
        }
        names.push(found.get(1).or(found.get(3))?.as_str());
    }
    Some(names.join(" "))
}

/// A line for each type that callers can build or match: `CRATE NAME: MEMBERS`.
fn inventory(tree: &Tree) -> BTreeSet<String> {
    let mut lines = BTreeSet::new();
    for file in tree.shipped() {
        let folder = file.path.split("/src/").next().filter(|folder| *folder != file.path);
        let package = folder.and_then(|folder| folder.rsplit('/').next()).unwrap_or("holdfast");
        let items = ITEM.captures_iter(&file.text).map(|found| found.extract().1);
        let tables = TABLE.captures_iter(&file.text).map(|found| {
            let (_, [table, body]) = found.extract();
            ["enum", if table == "errors" { "Code" } else { "Permission" }, body]
        });
        for [kind, name, body] in items.chain(tables) {
            lines.extend(members(body, kind == "struct").map(|all| format!("{package} {name}: {all}")));
        }
    }
    lines
}

/// The released types whose members differ now, as `CRATE NAME`. The order of members does not matter.
fn changed<'a>(released: &'a str, now: &BTreeSet<String>) -> BTreeSet<&'a str> {
    fn words(line: &str) -> Vec<&str> {
        let mut words: Vec<_> = line.split(' ').collect();
        words.sort_unstable();
        words
    }
    let now: BTreeSet<_> = now.iter().map(|line| words(line)).collect();
    released
        .lines()
        .filter(|line| !now.contains(&words(line)))
        .filter_map(|line| line.split(':').next())
        .collect()
}

#[test]
fn a_released_type_keeps_its_members() {
    let tree = Tree::repository();
    let now = inventory(tree);
    let path = format!("tests/golden/rust_types_{RELEASED}.txt");
    let Some(released) = tree.0.iter().find(|file| file.path == path) else {
        return current(&path, &now.iter().flat_map(|line| [line, "\n"]).collect::<String>());
    };
    let mut unlisted = changed(&released.text, &now);
    let newest = tree.0.iter().rfind(|file| file.path.starts_with("changelog/")).expect("a changelog");
    let mut findings = Vec::new();
    for (entry, _) in GROWN {
        let name = entry.rsplit(' ').next().unwrap_or_default();
        if !unlisted.remove(entry) {
            findings.push(format!("`{entry}` has not changed; remove it from GROWN"));
        } else if !newest.text.contains(&format!("`{name}`")) {
            findings.push(format!("{} must name `{name}`", newest.path));
        }
    }
    let advice = format!("has changed since {RELEASED}; see docs/development/recipes.md#rust-types");
    findings.extend(unlisted.iter().map(|name| format!("`{name}` {advice}")));
    expect_none(&findings);
}

#[test]
fn a_new_member_is_found() {
    let of = |text: &str| inventory(&Tree::of(&[("crates/a/src/b.rs", text)]));
    let changes = |before: &str, after: &str| {
        let released = of(before).into_iter().collect::<Vec<_>>().join("\n");
        changed(&released, &of(after)).into_iter().collect::<Vec<_>>().join(", ")
    };
    let options = |fields: &str| format!("pub struct Options {{\n    pub limit: u32,\n{fields}}}\n");
    assert_eq!(changes(&options(""), &options("    pub after: u32,\n")), "a Options");
    assert_eq!(changes(&options(""), &options("    hidden: u32,\n")), "a Options");
    assert_eq!(changes(&options(""), &options("    // Note: a comment.\n")), "");
    assert_eq!(changes(&options("    hidden: u32,\n"), &options("    other: u32,\n")), "");

    let act = |variants: &str| format!("pub enum Act {{\n    Close,\n{variants}}}\n");
    let send = act("    Send { #[peer(1)] text: String },\n");
    assert_eq!(changes(&act(""), &send), "a Act");
    assert_eq!(changes(&send, &send.replace(" },", ", #[peer(2)] to: String },")), "a Act");
    assert_eq!(changes(&send, &(send.clone() + &options(""))), "");

    let codes = "errors! {\n    Gone 410 \"gone\"\n        \"Advice: none.\"\n";
    assert_eq!(changes(&format!("{codes}}}"), &format!("{codes}    Late 409 \"late\"\n}}")), "a Code");
}
