//! Reads `scene.txt` and `operations.txt`. An indented line continues the one above it.
//!
//! | Line | Meaning |
//! |---|---|
//! | `let NAME VALUE` | Sets the variable `{NAME}` |
//! | `each SUBJECT...` | Later lines with `{x}` or `{x.NAME}` run once for each of these |
//! | `FIRST LISTENER METHOD URL [BODY]` | A request. The method can also be `FORM` or `SOCKET` |
//!
//! Options follow a request, each after a vertical bar:
//!
//! | Option | Meaning |
//! |---|---|
//! | `header NAME VALUE` | Adds a header |
//! | `until TEXT` | Repeats the request, or reads frames, until the response has this text |
//! | `keep NAME POINTER` | Sets a variable from the response |
//! | `filters` | Also sends the request with each documented parameter, from `filters.toml` |
//! | `shows [CALLER...]` | The permitted callers, or these among them, must get a canary |
//! | `reveals RULE` | The callers whom that rule permits may also get what it reveals |
//! | `error CODE...` | These errors come after the access check, so they count as success |

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::{Captures, Regex};

use super::permissions::Permissions;

const OPTIONS: [&str; 7] = ["header", "until", "keep", "filters", "shows", "reveals", "error"];

pub type Variables = BTreeMap<String, String>;

pub fn read(file: &str) -> String {
    std::fs::read_to_string(format!("tests/it/access/{file}")).expect(file)
}

/// The lines of a script, each with its subject, which is empty if the line has none.
pub fn lines(file: &str, permissions: &Permissions) -> Vec<(String, String)> {
    let text = read(file).replace("\n    ", " ");
    let mut lines = Vec::new();
    let mut subjects = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if let Some(list) = line.strip_prefix("each ") {
            subjects = permissions.expand(list);
        } else if line.contains("{x") {
            let about = |x: &str| line.replace("{x}", x).replace("{x.", &format!("{{{x}."));
            lines.extend(subjects.iter().map(|subject| (about(subject), (*subject).to_owned())));
        } else {
            lines.push((line.to_owned(), String::new()));
        }
    }
    lines
}

pub fn fill(text: &str, variables: &Variables) -> String {
    static VARIABLE: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\{([a-z_.]+)\}").expect("a pattern"));
    let value = |found: &Captures<'_>| variables.get(&found[1]).expect(text).clone();
    VARIABLE.replace_all(text, value).into_owned()
}

#[derive(Clone)]
pub struct Request {
    /// A token in the scene, a rule in the operations.
    pub token_or_rule: String,
    pub listener: String,
    pub method: String,
    pub url: String,
    pub body: String,
    options: Vec<(String, String)>,
}

impl Request {
    pub fn parse(line: &str) -> Self {
        Self::with_options(line, &OPTIONS)
    }

    /// Parses a line of a script that has other options.
    pub fn with_options(line: &str, allowed: &[&str]) -> Self {
        let mut parts = line.split(" | ");
        let mut columns = parts.next().unwrap_or_default().splitn(5, ' ');
        let [first, listener, method, url, body] =
            std::array::from_fn(|_| columns.next().unwrap_or_default().replace("\\n", "\n"));
        let options = parts.map(|option| {
            let (name, arguments) = split_word(option);
            assert!(allowed.contains(&name), "unknown option in {line}");
            (name.to_owned(), arguments.to_owned())
        });
        Self { token_or_rule: first, listener, method, url, body, options: options.collect() }
    }

    /// The arguments of each option with this name.
    pub fn option(&self, name: &str) -> Vec<&str> {
        self.options.iter().filter(|(own, _)| own == name).map(|(_, arguments)| arguments.as_str()).collect()
    }

    pub fn expects_error(&self, response: &str) -> bool {
        let mut codes = self.option("error").into_iter().flat_map(str::split_whitespace);
        codes.any(|code| response.contains(&format!("\"code\":\"{code}\"")))
    }

    pub fn has_parameter(&self, name: &str) -> bool {
        self.url.split(['?', '&']).skip(1).any(|pair| pair.split('=').next() == Some(name))
    }

    pub fn with_query(&self, query: &str) -> Self {
        let separator = if self.url.contains('?') { '&' } else { '?' };
        Self { url: format!("{}{separator}{query}", self.url), ..self.clone() }
    }
}

pub fn split_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}
