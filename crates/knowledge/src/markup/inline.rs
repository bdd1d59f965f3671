//! Markup within a line: comments, variables, attribute lists and wiki links.

use super::{Action, Dialect, Scanner, Token, pattern, tags};

/// The delimiters of comments, and what each proves about a text.
const COMMENT_DELIMITERS: [(&str, &str, Dialect); 12] = [
    ("<!--", "-->", Dialect::Text),
    ("{{/*", "*/}}", Dialect::Site),
    ("{{- /*", "*/ -}}", Dialect::Site),
    ("{{</*", "*/>}}", Dialect::Site),
    ("{{%/*", "*/%}}", Dialect::Site),
    ("{{!--", "--}}", Dialect::Site),
    ("{{!", "}}", Dialect::Site),
    ("{>>", "<<}", Dialect::Site),
    ("{--", "--}", Dialect::Site),
    ("<%#", "%>", Dialect::Site),
    ("<%--", "--%>", Dialect::Site),
    ("{#", "#}", Dialect::Site),
];

pattern!(ATTRIBUTES = r"^\{(:[^:{}\n][^{}\n]*| *([#.][^\s{}#]+|[a-z-]+=[^{}\n]+)( +[.#][^\s{}#]+)* *)\}");
pattern!(WIKI_LINK = r"^!?\[\[([^\[\]\n]+)\]\]");
pattern!(DECORATION = r"^(:(material|octicons|fontawesome|simple)-[a-z0-9-]+:|\^[a-z0-9-]{6,}(?m:$))");
pattern!(HIGHLIGHT = r"^==([^\s=<{%][^\n=<{%]*)==");
pattern!(LITERAL = r#"^\{\{? *["']([^"']*)["'] *(\| *(relative|absolute)_url *)?\}\}?$"#);

/// The bytes before the next character that may start markup.
pub(super) fn text_length(rest: &str) -> usize {
    let is_special =
        |byte| matches!(byte, b'\n' | b'\\' | b'`' | b'<' | b'{' | b'%' | b'[' | b'!' | b':' | b'^' | b'=');
    rest.bytes().skip(1).position(is_special).map_or(rest.len(), |at| at + 1)
}

impl Scanner<'_> {
    pub(super) fn scan_inline(&mut self, rest: &str) -> Token {
        let is_file = self.dialect > Dialect::Text;
        match rest.as_bytes() {
            [b'\\', next, ..] if next.is_ascii_punctuation() => Some((2, Action::Keep)),
            [b'`', ..] => Some((self.code_span_length(rest), Action::Keep)),
            [b'{', ..]
                if self.in_raw_block
                    && !rest
                        .get(2..)
                        .is_some_and(|it| it.trim_start_matches(['-', ' ']).starts_with("endraw")) =>
            {
                Some((1, Action::Replace("\\{".to_owned())))
            }
            [b'{', ..] if ATTRIBUTES.is_match(rest) => {
                let list = ATTRIBUTES.find(rest)?.as_str();
                let action = if is_file { Action::Remove } else { Action::Keep };
                Some((list.len(), if tags::restricts_readers(list) { Action::Reject } else { action }))
            }
            [b'{', ..] => self
                .scan_comment(rest)
                .or_else(|| self.scan_shortcode(rest))
                .or_else(|| self.scan_expression(rest)),
            [b'<', b'%' | b'?', ..] if is_file => self.scan_comment(rest).or(Some((2, Action::Reject))),
            [b'<', b'!' | b'?', next, ..] if next.is_ascii_alphabetic() || *next == b'[' => {
                Some(self.scan_declaration(rest))
            }
            [b'<', ..] => self.scan_comment(rest).or_else(|| self.scan_element(rest)),
            [b'%', b'%', ..] => self.scan_percent_comment(rest),
            [b'!', b'[', b'[', ..] if is_file => Some((WIKI_LINK.find(rest)?.end(), Action::RemoveAsLost)),
            [b'[', b'[', ..] if is_file => {
                let (link, [target]) = WIKI_LINK.captures(rest)?.extract();
                let label = target.rsplit('|').next()?.replace('#', " ");
                Some((link.len(), Action::Replace(label.trim().to_owned())))
            }
            [b':' | b'^', ..] if is_file => Some((DECORATION.find(rest)?.end(), Action::Remove)),
            [b'=', b'=', ..] if self.dialect >= Dialect::Site => {
                let (whole, [text]) = HIGHLIGHT.captures(rest)?.extract();
                Some((whole.len(), Action::Replace(format!("**{text}**"))))
            }
            _ => None,
        }
    }

    /// The length of a code span within one line, or else of its backticks.
    fn code_span_length(&self, rest: &str) -> usize {
        let ticks = &rest[..rest.len() - rest.trim_start_matches('`').len()];
        self.span_length(rest, ticks, ticks)
            .filter(|length| !rest[..*length].contains('\n'))
            .unwrap_or(ticks.len())
    }

    fn scan_comment(&mut self, rest: &str) -> Token {
        if rest.starts_with("{::comment}") {
            let length = self
                .span_length(rest, "{::", "{:/")
                .and_then(|at| Some(at + self.span_length(&rest[at..], "", "}")?));
            return Some(length.map_or((rest.len(), Action::Reject), |length| (length, Action::Remove)));
        }
        let (open, close, dialect) =
            COMMENT_DELIMITERS.into_iter().find(|(open, ..)| rest.starts_with(open))?;
        let Some(length) = self.span_length(rest, open, close) else {
            return (self.dialect > Dialect::Text || open == "<!--").then_some((rest.len(), Action::Reject));
        };
        self.raise_dialect(dialect);
        Some((length, Action::Remove))
    }

    /// Obsidian's comment. In other texts, `%%name%%` is a placeholder and `5%%` a typo.
    fn scan_percent_comment(&mut self, rest: &str) -> Token {
        let follows_digit =
            self.source[..self.source.len() - rest.len()].ends_with(|c: char| c.is_ascii_digit());
        match self.span_length(rest, "%%", "%%") {
            Some(length)
                if self.dialect == Dialect::Text && !rest[..length].contains(char::is_whitespace) =>
            {
                Some((length, Action::Keep))
            }
            Some(length) => {
                self.raise_dialect(Dialect::Site);
                Some((length, Action::Remove))
            }
            None => (self.dialect > Dialect::Text && !follows_digit).then_some((rest.len(), Action::Reject)),
        }
    }

    /// `{{ variable }}`, or JavaScript in braces.
    fn scan_expression(&mut self, rest: &str) -> Token {
        let is_double = rest.starts_with("{{");
        let inner = rest[1 + usize::from(is_double)..].trim_start_matches(['-', ' ', '\t', '\n']);
        let is_comment = inner.starts_with("/*") || inner.starts_with("//");
        if is_comment {
            self.raise_dialect(if is_double { Dialect::Site } else { Dialect::Mdx });
        } else if is_double && ["site.", ".Site."].iter().any(|start| inner.starts_with(start)) {
            self.raise_dialect(Dialect::Site);
        } else if self.dialect < if is_double { Dialect::Markdown } else { Dialect::Mdx } {
            return None;
        }
        let Some(length) = self.code_length(&rest[1..], "}") else {
            return Some((rest.len(), Action::Reject));
        };
        let code = &rest[..=length];
        let action = match LITERAL.captures(code) {
            _ if is_comment => Action::Remove,
            Some(literal) => Action::Replace(literal[1].to_owned()),
            // The end of a condition or a loop in Go templates and Handlebars.
            None if is_double && (inner.starts_with('/') || tags::tag_name(inner) == "end") => Action::Reject,
            None => Action::RemoveAsLost,
        };
        Some((code.len(), action))
    }
}
