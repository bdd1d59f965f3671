//! Limits what the HTML parser builds. It copies each unclosed formatting element into every later paragraph,
//! so a small document can become a huge tree. `htmd` and `ammonia` cannot be interrupted. Their parser
//! therefore runs here first, piece by piece, and counts its work instead of keeping a tree.

use std::borrow::Cow;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use html5ever::tendril::{StrTendril, TendrilSink as _};
use html5ever::tree_builder::{ElementFlags, NodeOrText, QuirksMode, Tracer, TreeSink};
use html5ever::{Attribute, ParseOpts, Parser, QualName, local_name, ns, parse_document, parse_fragment};

use super::{DEPTH_MAX, HTML_BYTES_MAX, HtmlError, is_listed};

/// A step is a visit of an open element, or a byte of an attribute.
const STEPS_MAX: usize = 4_000_000;
const NODE_STEPS: usize = 96;
const ATTRIBUTE_STEPS: usize = 16;
/// For a tag, a line or a character reference.
const STEPS_PER_PIECE: usize = 16;
/// The parser compares the name of each attribute with all earlier ones in its tag.
const COMPARISONS_PER_STEP: usize = 8;
/// The parser compares the attributes of each of these with those of all unclosed ones.
const FORMATTING_TAGS: &str = "a b big code em font i nobr s small strike strong tt u";

/// The work that parsing has taken. Documents that share a budget are limited as a whole.
#[derive(Clone, Copy, Default)]
pub struct ParseBudget(usize);

impl ParseBudget {
    pub(super) fn charge_document(&mut self, html: &str) -> Result<(), HtmlError> {
        self.parse_metered(html, parse_document(MeteringSink::default(), ParseOpts::default()))
    }

    /// Pays for parsing the content of a `div`, as `ammonia` does. The same HTML can cost less as a document.
    pub fn charge_fragment(&mut self, html: &str) -> Result<(), HtmlError> {
        let parent = QualName::new(None, ns!(html), local_name!("div"));
        self.parse_metered(
            html,
            parse_fragment(MeteringSink::default(), ParseOpts::default(), parent, Vec::new(), false),
        )
    }

    fn parse_metered(&mut self, html: &str, mut parser: Parser<MeteringSink>) -> Result<(), HtmlError> {
        if html.len() > HTML_BYTES_MAX {
            return Err(HtmlError::TooLarge);
        }
        let mut tags = OpenTags::default();
        // No piece may start with a byte order mark, which the parser would drop.
        for piece in html.as_bytes().chunk_by(|_, next| !matches!(next, b'<' | b'&' | b'\n' | b'\r' | 0)) {
            self.spend(STEPS_PER_PIECE + tags.count_comparisons(piece) / COMPARISONS_PER_STEP)?;
            parser.process(String::from_utf8_lossy(piece).as_ref().into());
            let builder = &parser.tokenizer.sink;
            if builder.sink.last_formatting.borrow().is_some() {
                builder.trace_handles(&builder.sink);
                builder.sink.last_formatting.take();
            }
            self.spend(builder.sink.steps.take())?;
            if builder.sink.is_too_deep.get() {
                return Err(HtmlError::TooDeep);
            }
        }
        Ok(())
    }

    const fn spend(&mut self, steps: usize) -> Result<(), HtmlError> {
        self.0 = self.0.saturating_add(steps);
        if self.0 > STEPS_MAX { Err(HtmlError::TooComplex) } else { Ok(()) }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TagState {
    Start,
    TagName,
    BeforeName,
    Name,
    AfterName,
    BeforeValue,
    Unquoted,
    Quoted(u8),
}

/// The tokenizer reveals nothing until a tag ends, so this follows every `<` that may have started one. It
/// holds the attributes so far of at most one tag per state.
#[derive(Default)]
struct OpenTags(Vec<(TagState, usize)>);

impl OpenTags {
    /// Only the first byte of a piece can be `<`.
    fn count_comparisons(&mut self, piece: &[u8]) -> usize {
        let mut comparisons = 0;
        self.0.retain_mut(|(state, attributes)| {
            for &byte in piece {
                let Some(next) = state.after_byte(byte) else { return false };
                if next == TagState::Name && *state != TagState::Name {
                    comparisons += *attributes;
                    *attributes += 1;
                }
                *state = next;
            }
            true
        });
        self.0.sort_by_key(|&(state, attributes)| (state, usize::MAX - attributes));
        self.0.dedup_by_key(|(state, _)| *state);
        if let Some(tag) = piece.strip_prefix(b"<") {
            let mut started = Self(vec![(TagState::Start, 0)]);
            comparisons += started.count_comparisons(tag);
            self.0.append(&mut started.0);
        }
        comparisons
    }
}

impl TagState {
    /// `None` at the end of the tag.
    const fn after_byte(self, byte: u8) -> Option<Self> {
        Some(match (self, byte) {
            (Self::Start, b'/') => Self::Start,
            (Self::Start, b'a'..=b'z' | b'A'..=b'Z') => Self::TagName,
            (Self::Quoted(quote), _) if quote == byte => Self::BeforeName,
            (Self::Quoted(_), _) => self,
            (Self::Start, _) | (_, b'>') => return None,
            (_, b' ' | b'\t' | b'\n' | b'\r' | 0x0c) => match self {
                Self::Name | Self::AfterName => Self::AfterName,
                Self::BeforeValue => self,
                _ => Self::BeforeName,
            },
            (Self::BeforeValue, b'"' | b'\'') => Self::Quoted(byte),
            (Self::BeforeValue | Self::Unquoted, _) => Self::Unquoted,
            (_, b'/') => Self::BeforeName,
            (Self::TagName, _) => self,
            (Self::Name | Self::AfterName, b'=') => Self::BeforeValue,
            _ => Self::Name,
        })
    }
}

struct Element {
    name: QualName,
    is_html_in_mathml: bool,
    attribute_count: Cell<usize>,
    depth: Cell<usize>,
}

type Handle = Rc<Element>;

fn element(name: QualName, has_html: bool, attributes: usize) -> Handle {
    Rc::new(Element {
        name,
        is_html_in_mathml: has_html,
        attribute_count: attributes.into(),
        depth: 0.into(),
    })
}

/// Receives the parser's changes to the tree.
struct MeteringSink {
    document: Handle,
    steps: Cell<usize>,
    is_too_deep: Cell<bool>,
    /// The last formatting element that the current piece has created.
    last_formatting: RefCell<Option<Handle>>,
}

impl Default for MeteringSink {
    fn default() -> Self {
        let document = element(QualName::new(None, ns!(), local_name!("")), false, 0);
        Self { document, steps: 0.into(), is_too_deep: false.into(), last_formatting: None.into() }
    }
}

impl MeteringSink {
    fn add_steps(&self, steps: usize) {
        self.steps.set(self.steps.get() + steps);
    }

    fn record_depth(&self, child: &NodeOrText<Handle>, depth: usize) {
        if let NodeOrText::AppendNode(child) = child {
            child.depth.set(depth);
            self.is_too_deep.set(self.is_too_deep.get() || depth > DEPTH_MAX);
        }
    }
}

impl Tracer for MeteringSink {
    type Handle = Handle;

    fn trace_handle(&self, unclosed: &Handle) {
        let compared = match &*self.last_formatting.borrow() {
            Some(new) if new.name == unclosed.name && !Rc::ptr_eq(new, unclosed) => {
                1 + new.attribute_count.get() + unclosed.attribute_count.get()
            }
            _ => 0,
        };
        self.add_steps(1 + compared * ATTRIBUTE_STEPS / 2);
    }
}

impl TreeSink for MeteringSink {
    type Handle = Handle;
    type Output = ();
    type ElemName<'a> = &'a QualName;

    fn create_element(&self, name: QualName, attributes: Vec<Attribute>, flags: ElementFlags) -> Handle {
        let steps = attributes.iter().map(|it| ATTRIBUTE_STEPS + it.name.local.len() + it.value.len());
        self.add_steps(NODE_STEPS + name.local.len() + steps.sum::<usize>());
        let created = element(name, flags.mathml_annotation_xml_integration_point, attributes.len());
        if is_listed(FORMATTING_TAGS, &created.name.local) {
            self.last_formatting.replace(Some(created.clone()));
        }
        created
    }

    fn create_comment(&self, _: StrTendril) -> Handle {
        self.add_steps(NODE_STEPS);
        element(self.document.name.clone(), false, 0)
    }

    fn create_pi(&self, _: StrTendril, data: StrTendril) -> Handle {
        self.create_comment(data)
    }

    fn add_attrs_if_missing(&self, target: &Handle, attributes: Vec<Attribute>) {
        target.attribute_count.set(target.attribute_count.get() + attributes.len());
        self.add_steps(target.attribute_count.get() * (ATTRIBUTE_STEPS + attributes.len()));
    }

    fn elem_name<'a>(&'a self, target: &'a Handle) -> &'a QualName {
        self.add_steps(1);
        &target.name
    }

    fn same_node(&self, one: &Handle, other: &Handle) -> bool {
        self.add_steps(1);
        Rc::ptr_eq(one, other)
    }

    fn append(&self, parent: &Handle, child: NodeOrText<Handle>) {
        self.record_depth(&child, parent.depth.get() + 1);
    }

    fn append_before_sibling(&self, sibling: &Handle, child: NodeOrText<Handle>) {
        self.record_depth(&child, sibling.depth.get());
    }

    fn append_based_on_parent_node(&self, table: &Handle, _: &Handle, child: NodeOrText<Handle>) {
        self.append_before_sibling(table, child);
    }

    fn get_document(&self) -> Handle {
        self.document.clone()
    }

    fn get_template_contents(&self, template: &Handle) -> Handle {
        template.clone()
    }

    fn is_mathml_annotation_xml_integration_point(&self, target: &Handle) -> bool {
        target.is_html_in_mathml
    }

    fn parse_error(&self, _: Cow<'static, str>) {
        self.add_steps(STEPS_PER_PIECE);
    }

    fn finish(self) {}
    fn append_doctype_to_document(&self, _: StrTendril, _: StrTendril, _: StrTendril) {}
    fn set_quirks_mode(&self, _: QuirksMode) {}
    fn remove_from_parent(&self, _: &Handle) {}
    fn reparent_children(&self, _: &Handle, _: &Handle) {}
}
