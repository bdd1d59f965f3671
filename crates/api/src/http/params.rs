//! Query parameters. Unknown names are ignored and listed in a response header, because clients and proxies
//! add their own. A misspelled parameter is an error, because an ignored filter would return everything.

use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;
use std::sync::Arc;

use axum::extract::{FromRequestParts, MatchedPath, Request};
use axum::http::request::Parts;
use axum::http::{HeaderName, HeaderValue};
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time;
use holdfast_base::types::{Seq, Time};
use holdfast_text::normalize::{did_you_mean, edit_distance, fold_name};
use jiff::tz::TimeZone;
use parking_lot::Mutex;

/// The response header that lists the ignored parameters.
pub const IGNORED_HEADER: HeaderName = HeaderName::from_static("x-ignored-parameters");

/// The values of a yes-or-no parameter.
pub const BOOL_VALUES: [(&str, bool); 4] = [("true", true), ("false", false), ("1", true), ("0", false)];

const PARAMETERS_MAX: usize = 256;
const IGNORED_NAMES_MAX: usize = 16;
const ECHOED_CHARS_MAX: usize = 64;
/// A known name with this suffix stands for every name with the same prefix.
const WILDCARD_SUFFIX: &str = ".KEY";

/// The parameters of each route, from its OpenAPI description.
#[derive(Debug, Default)]
pub struct RouteParams(pub BTreeMap<String, Vec<String>>);

/// A parameter's value, decoded in two ways because a `+` may mean a literal plus or a space.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParamValue {
    /// The value with `+` kept as a literal plus.
    pub literal: String,
    /// The value with `+` decoded as a space, as in an HTML form.
    pub form_decoded: String,
}

#[derive(Clone, Debug, Default)]
struct IgnoredNames(Arc<Mutex<BTreeSet<String>>>);

/// The query parameters of a request.
#[derive(Clone, Debug, Default)]
pub struct Params {
    values: Vec<(String, ParamValue)>,
    /// The values that a later one of the same name replaced.
    replaced_values: Vec<(String, ParamValue)>,
    ignored: IgnoredNames,
}

/// Middleware that adds the [`IGNORED_HEADER`] header.
pub async fn report_ignored(mut request: Request, next: Next) -> Response {
    if request.uri().query().is_none() {
        return next.run(request).await;
    }
    let ignored = IgnoredNames::default();
    request.extensions_mut().insert(ignored.clone());
    let mut response = next.run(request).await;
    let names: Vec<String> = std::mem::take(&mut *ignored.0.lock()).into_iter().collect();
    if let Some(names) = HeaderValue::from_str(&names.join(", ")).ok().filter(|names| !names.is_empty()) {
        response.headers_mut().insert(IGNORED_HEADER, names);
    }
    response
}

impl<S: Send + Sync> FromRequestParts<S> for Params {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let route = parts.extensions.get::<MatchedPath>().map(MatchedPath::as_str).unwrap_or_default();
        let known = parts.extensions.get::<Arc<RouteParams>>().and_then(|known| known.0.get(route));
        let query = parts.uri.query().unwrap_or_default();
        let ignored = parts.extensions.get::<IgnoredNames>().cloned().unwrap_or_default();
        let params =
            Self { ignored, ..Self::default() }.add_query(query, known.map_or(&[], Vec::as_slice))?;
        // Reject invalid UTF-8 only in writes, which would store the garbled text. In a read, a garbled
        // filter just matches nothing.
        let garbled = params.values.iter().find(|(_, given)| given.literal.contains('\u{fffd}'));
        match garbled {
            Some((name, _))
                if !parts.method.is_safe() && !query.to_ascii_uppercase().contains("%EF%BF%BD") =>
            {
                Err(reject(name, format!("`{name}` must be percent-encoded UTF-8, such as %C3%BC for ü")))
            }
            _ => Ok(params),
        }
    }
}

impl Params {
    /// Parses the query of a route that has these parameters.
    pub fn parse(query: &str, known: &[String]) -> Result<Self, Problem> {
        Self::default().add_query(query, known)
    }

    fn add_query(mut self, query: &str, known: &[String]) -> Result<Self, Problem> {
        if query.split('&').filter(|pair| !pair.is_empty()).count() > PARAMETERS_MAX {
            return Err(reject("query", format!("a query may have at most {PARAMETERS_MAX} parameters")));
        }
        let pluses = query.replace('+', "%2B");
        let typed = form_urlencoded::parse(pluses.as_bytes());
        for ((name, typed), (_, form)) in typed.zip(form_urlencoded::parse(query.as_bytes())) {
            if let Some(name) = canonical_name(known, &name) {
                self.add(name, ParamValue { literal: typed.into_owned(), form_decoded: form.into_owned() });
            } else if let Some(intended) = likely_intended(known, &name).filter(|_| !typed.is_empty()) {
                let name = truncate_for_echo(&name);
                let all = known.join(", ");
                let detail =
                    format!("unknown parameter `{name}`; did you mean `{intended}`? Expected: {all}");
                return Err(reject(&name, detail));
            } else {
                self.ignore(&name);
            }
        }
        Ok(self)
    }

    /// The last value wins, unless it is empty.
    fn add(&mut self, name: String, given: ParamValue) {
        match self.values.iter().position(|(known, _)| *known == name) {
            None => self.values.push((name, given)),
            Some(at) if given.literal.is_empty() || self.values[at].1 == given => {}
            Some(at) => {
                self.ignore(&name);
                self.replaced_values.push((name, std::mem::replace(&mut self.values[at].1, given)));
            }
        }
    }

    /// Lists a parameter in the [`IGNORED_HEADER`] header.
    pub fn ignore(&self, name: &str) {
        let mut names = self.ignored.0.lock();
        if names.len() < IGNORED_NAMES_MAX && !name.is_empty() {
            names.insert(form_urlencoded::byte_serialize(truncate_for_echo(name).as_bytes()).collect());
        }
    }

    /// A parameter's value, even if it is empty.
    #[must_use]
    pub fn raw_value(&self, name: &str) -> Option<&ParamValue> {
        self.values.iter().find(|(known, _)| known == name).map(|(_, given)| given)
    }

    /// A parameter's text, with `+` kept as a literal plus; `None` if it is absent or empty.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&str> {
        self.raw_value(name).map(|given| given.literal.as_str()).filter(|text| !text.is_empty())
    }

    /// Like [`Self::text`], with a plus as a space.
    #[must_use]
    pub fn form_text(&self, name: &str) -> Option<&str> {
        self.raw_value(name).map(|given| given.form_decoded.as_str()).filter(|text| !text.is_empty())
    }

    /// The distinct, non-empty values of a parameter that may be repeated, sorted.
    #[must_use]
    pub fn values_of(&self, name: &str) -> Vec<&str> {
        self.ignored.0.lock().remove(name);
        let named = self.replaced_values.iter().chain(&self.values).filter(|(known, _)| known == name);
        let values: BTreeSet<&str> = named.map(|(_, given)| given.literal.as_str()).collect();
        values.into_iter().filter(|value| !value.is_empty()).collect()
    }

    /// All parameters whose names have this prefix, with the rest of the name. Empty values are included.
    pub fn with_prefix(&self, prefix: &str) -> impl Iterator<Item = (&str, &ParamValue)> {
        self.values.iter().filter_map(move |(name, given)| Some((name.strip_prefix(prefix)?, given)))
    }

    /// Parses a parameter whose value must be one of `allowed`.
    pub fn choice<T: Copy>(&self, name: &str, allowed: &[(&'static str, T)]) -> Result<Option<T>, Problem> {
        self.text(name).map(|word| choice(name, word, allowed)).transpose()
    }

    /// A parameter's number.
    pub fn number<T: FromStr>(&self, name: &str) -> Result<Option<T>, Problem> {
        let read = |text: &str| {
            let invalid = |_| {
                reject(
                    name,
                    format!("`{name}` must be a non-negative integer, not `{}`", truncate_for_echo(text)),
                )
            };
            text.trim().parse().map_err(invalid)
        };
        self.text(name).map(read).transpose()
    }

    /// A parameter's time, by default in UTC; a date means the start of that day.
    pub fn time(&self, name: &str) -> Result<Option<Time>, Problem> {
        self.time_in(name, &TimeZone::UTC, false)
    }

    /// A parameter's time, by default in `zone`. With `is_end`, a date means the end of that day.
    pub fn time_in(&self, name: &str, zone: &TimeZone, is_end: bool) -> Result<Option<Time>, Problem> {
        let read = |text: &str| time::parse_in(text, zone, is_end);
        let Some(text) = self.text(name) else { return Ok(None) };
        let time = read(text).or_else(|| self.form_text(name).and_then(read));
        time.map(Some).ok_or_else(|| {
            let examples = "2026-11-24, 2026-11-24T13:00:00Z or 2026-11-24T14:00:00+01:00";
            reject(
                name,
                format!("`{}` is not a time from 1970 on, such as {examples}", truncate_for_echo(text)),
            )
        })
    }

    /// The seq after which a reader continues; 0 when absent.
    pub fn resume_seq(&self) -> Result<Seq, Problem> {
        Ok(Seq(self.number("from")?.unwrap_or(0)))
    }
}

/// The value that `allowed` gives for `word`, or an error that names the parameter.
pub fn choice<T: Copy>(name: &str, word: &str, allowed: &[(&'static str, T)]) -> Result<T, Problem> {
    let found = allowed.iter().find(|(known, _)| *known == fold_name(word));
    found.map(|(_, choice)| *choice).ok_or_else(|| {
        let words: Vec<_> = allowed.iter().map(|(known, _)| *known).collect();
        let hint = did_you_mean(word, words.iter().copied());
        reject(
            name,
            format!("`{name}` must be one of {}, not `{}`{hint}", words.join(", "), truncate_for_echo(word)),
        )
    })
}

fn reject(name: &str, detail: String) -> Problem {
    Problem { field: Some(name.to_owned().into()), detail: detail.into(), ..Code::MalformedQuery.into() }
}

fn truncate_for_echo(text: &str) -> String {
    text.chars().take(ECHOED_CHARS_MAX).collect()
}

/// The parameter with this name, in any case. A route that declares no parameters accepts every name.
fn canonical_name(known: &[String], name: &str) -> Option<String> {
    if known.is_empty() {
        return Some(name.to_owned());
    }
    let folded = fold_name(name);
    known.iter().find_map(|known| match known.strip_suffix(WILDCARD_SUFFIX) {
        Some(prefix) => {
            let (_, key) = name.split_once('.').filter(|(start, _)| fold_name(start) == prefix)?;
            Some(format!("{prefix}.{key}"))
        }
        None => (*known == folded).then(|| known.clone()),
    })
}

/// The known parameter that `name` is probably a misspelling of. Short names such as `t`, `ts` and `v` never
/// match, although they may be one edit away from `to`, because clients use them as cache busters and
/// versions.
fn likely_intended<'a>(known: &'a [String], name: &str) -> Option<&'a str> {
    if name.starts_with('_') || name.len() > ECHOED_CHARS_MAX {
        return None;
    }
    let name = fold_name(name);
    // `date` is one edit away from `data.KEY`, and was ignored before that filter existed.
    if name.starts_with("date") {
        return None;
    }
    let is_near = |typed: &str, intended: &str| match edit_distance(typed, intended) {
        0 | 1 => typed.len().min(intended.len()) >= 3,
        2 => typed.len() >= 6 && typed.get(..1) == intended.get(..1),
        _ => false,
    };
    known.iter().map(String::as_str).find(|known| match known.strip_suffix(WILDCARD_SUFFIX) {
        Some(prefix) => is_near(name.split(['.', '_', '-', '[', ':']).next().unwrap_or_default(), prefix),
        None => is_near(&name, known),
    })
}
