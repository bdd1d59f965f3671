//! Reads the DMARC result from `Authentication-Results` (RFC 8601).

/// The server whose results are believed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TrustedServer<'a> {
    None,
    Named(&'a str),
    /// Exchange Online, which usually omits its name.
    Microsoft,
}

/// Whether the domain of `From` has sent an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dmarc {
    Pass,
    Fail,
    Unknown,
}

/// One header.
pub struct AuthenticationResults {
    pub server: Option<String>,
    /// Each DMARC result with its `header.from`.
    dmarc_results: Vec<(String, String)>,
    /// Whether Microsoft 365 believes the results of a mail filter that the company trusts (ARC).
    has_trusted_seal: bool,
}

impl AuthenticationResults {
    pub(crate) fn parse(value: &str) -> Self {
        let plain = without_comments(&value.to_ascii_lowercase());
        let first = plain.split(';').next().filter(|clause| !clause.contains('='));
        let results = plain.split(';').filter_map(|clause| {
            let mut words = clause.split_whitespace();
            let result = words.next()?.strip_prefix("dmarc=")?;
            let domain = words.find_map(|word| word.strip_prefix("header.from=")).unwrap_or_default();
            Some((result.to_owned(), domain.to_owned()))
        });
        let server = first.and_then(|clause| clause.split_whitespace().next());
        let verdicts: Vec<&str> = plain.split(';').filter(|it| it.trim().starts_with("compauth=")).collect();
        let has_trusted_seal =
            matches!(verdicts[..], [only] if only.split_whitespace().eq(["compauth=pass", "reason=130"]));
        Self { server: server.map(str::to_owned), dmarc_results: results.collect(), has_trusted_seal }
    }

    /// Whether it names the trusted server.
    #[must_use]
    pub fn is_from(&self, trusted: TrustedServer<'_>) -> bool {
        let server = self.server.as_deref();
        match trusted {
            TrustedServer::None => false,
            TrustedServer::Named(name) => server.is_some_and(|server| server.eq_ignore_ascii_case(name)),
            TrustedServer::Microsoft => matches!(server, None | Some("mx.microsoft.com")),
        }
    }

    /// A failure counts from any server, because forging one gains nothing.
    pub(crate) fn dmarc(&self, trusted: TrustedServer<'_>, domain: &str) -> Dmarc {
        // Gmail names the domain that has the DMARC policy, which may be a parent.
        let domain = format!(".{}", domain.to_ascii_lowercase());
        let is_sealed = self.has_trusted_seal && self.is_from(TrustedServer::Microsoft);
        let passes = |(result, checked): &(String, String)| {
            (result == "pass" || is_sealed)
                && (domain[1..] == **checked
                    || checked.contains('.') && domain.ends_with(&format!(".{checked}")))
        };
        if self.is_from(trusted) && matches!(&self.dmarc_results[..], [only] if passes(only)) {
            Dmarc::Pass
        } else if self.dmarc_results.iter().any(|(result, _)| result == "fail") {
            Dmarc::Fail
        } else {
            Dmarc::Unknown
        }
    }
}

/// Drops comments, and the separators within quoted strings. Both can repeat what the sender wrote.
fn without_comments(value: &str) -> String {
    let mut plain = String::new();
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut chars = value.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => drop(chars.next()),
            '"' if depth == 0 => is_quoted = !is_quoted,
            _ if is_quoted => plain.push(if c.is_whitespace() || matches!(c, ';' | '=') { '_' } else { c }),
            '(' => depth += 1,
            ')' if depth > 0 => {
                depth -= 1;
                plain.push(' ');
            }
            _ if depth == 0 => plain.push(c),
            _ => {}
        }
    }
    plain
}
