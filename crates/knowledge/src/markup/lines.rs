//! Markup that starts a line: fences, MDX statements, admonitions and definitions.

use super::{Action, Dialect, Scanner, Token, pattern, tags};

pattern!(STATEMENT =
    r#"^(import\s+([A-Za-z0-9_$]+\s*,?\s*)?(\{[^{}]*\}\s*|\* as \S+\s+)?from\s*["']\S+["']|import ["'][@.]"#
    r"|export ((const|let|var) \S+ *=|default (function|[({A-Z])|(async )?function \S+ ?\(|\{))");
// Docusaurus and VitePress; MkDocs; Obsidian and GitHub; MyST.
pattern!(ADMONITION =
    r"^(?::{2,}|:{3,} +|(?:!!!|\?\?\?\+?|/{3,}) +|(?:> *)+\[!|(?:`{3,}|:{3,} *)\{\.?)"
    r"([A-Za-z][A-Za-z0-9-]*)(?:\][+-]?|\})?(.*)");
pattern!(TAB = r#"^===[+!]* +"(.*)"$"#);
// A link definition that leads nowhere is a comment.
pattern!(
    COMMENT = r#"^(\[(//|comment|_[^\]\n]*)\]: *(#|<>)?|\[[^\]\n]*\]: *(#|<>))( *\n? *(\([^()]*\)|"[^"]*").*| .*|(?m:$))"#
);
pattern!(LAYOUT = r"^(:{2,}|/{3,}|\[\[?_?(toc|TOC)_?\]\]?|\*\[[^\]]+\]:.*)$");
pattern!(INCLUSION = r"^(-+8<-+|<<< [@.])");

impl Scanner<'_> {
    /// `rest` starts after a line's indentation.
    pub(super) fn scan_line_start(&mut self, rest: &str) -> Token {
        let line = rest.lines().next()?.trim_end();
        let at = self.source.len() - rest.len();
        let code = self.indented_code.get(self.indented_code.partition_point(|code| code.end <= at));
        let may_be_code = self.dialect < Dialect::Site && self.open_blocks == 0;
        if may_be_code && code.is_some_and(|code| code.contains(&at)) {
            return Some((line.len(), Action::Keep));
        }
        if self.fence_end.take_if(|end| rest.len() - line.len() <= *end).is_some() && line.starts_with("```")
        {
            return Some((line.len(), Action::Remove));
        }
        if let Some(length) = self.fenced_block_length(rest, line) {
            if !line.ends_with("`mdx-code-block") && !ADMONITION.is_match(line) {
                return Some((length, Action::Keep));
            }
            self.fence_end = Some(rest.len() - length);
            return self.scan_admonition(line).or(Some((line.len(), Action::Remove)));
        }
        match line.as_bytes().first()? {
            b'i' | b'e' if STATEMENT.is_match(rest) => self.scan_mdx_statement(rest, line),
            b'[' if COMMENT.is_match(rest) => Some((COMMENT.find(rest)?.end(), Action::Remove)),
            b'[' | b':' | b'/' | b'*' if self.dialect > Dialect::Text && LAYOUT.is_match(line) => {
                Some((line.len(), Action::Remove))
            }
            b'-' | b'<' if INCLUSION.is_match(line) => Some((line.len(), Action::RemoveAsLost)),
            b'=' => {
                let label = TAB.captures(line)?.get(1)?.as_str();
                Some((line.len(), self.start_component("tab", "", label)))
            }
            b':' | b'!' | b'?' | b'/' | b'>' => self.scan_admonition(line),
            _ => None,
        }
    }

    fn fenced_block_length(&self, rest: &str, line: &str) -> Option<usize> {
        let start = line.trim_start_matches(|c: char| c.is_ascii_digit() || ">-*. ".contains(c));
        let mark = start.chars().next().filter(|mark| matches!(mark, '`' | '~'))?;
        let (fence, info) = start.split_at(start.len() - start.trim_start_matches(mark).len());
        if fence.len() < 3 || info.contains(mark) {
            return None;
        }
        let mut read = 0;
        let end = rest.split_inclusive('\n').find_map(|line| {
            let at = read;
            let text = line.trim_start_matches(['>', ' ', '\t']).trim_end();
            read += line.len();
            (at > 0 && text.starts_with(fence) && text.chars().all(|c| c == mark))
                .then(|| at + line.trim_end().len())
        });
        self.charge_search(rest, end)
    }

    /// Outside a site's files, only the import of a component is taken for MDX; others are examples.
    fn scan_mdx_statement(&mut self, rest: &str, line: &str) -> Token {
        let is_component =
            ["@theme", "@site", "@docusaurus", "/components", ".md"].iter().any(|it| line.contains(it));
        if self.dialect == Dialect::Text && !is_component {
            return None;
        }
        self.raise_dialect(Dialect::Mdx);
        let is_import = line.starts_with("import");
        let length = self.code_length(rest, if is_import && rest.contains('\n') { "\n" } else { "\n\n" });
        Some(match length.map(|length| rest[..length].trim_end()) {
            Some(code) if is_import || !tags::restricts_readers(&code.replace(": ", "=")) => {
                (code.len(), Action::Remove)
            }
            _ => (line.len(), Action::Reject),
        })
    }

    fn scan_admonition(&mut self, line: &str) -> Token {
        let (_, [name, more]) = ADMONITION.captures(line)?.extract();
        let is_quoted = more.is_empty() || more.ends_with('"');
        // `!!! Important: keep the receipt` is emphasis.
        if line.starts_with(['!', '?', '/'])
            && !is_quoted
            && !more.starts_with(" |")
            && !more.starts_with(" inline")
        {
            return None;
        }
        let (label, attributes) = more.split_once('{').unwrap_or((more, ""));
        let label = if is_quoted { label.split('"').nth(1).unwrap_or(label) } else { label };
        Some((line.len(), self.start_component(name, attributes, label.trim_matches([' ', '[', ']', '|']))))
    }
}
