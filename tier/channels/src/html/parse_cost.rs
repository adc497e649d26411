//! Estimates the cost of sanitising a document, by running the sanitiser's parser without building a tree.
//!
//! Counting tags is not enough: the parser reopens unclosed elements, and what closes an element or counts as a comment
//! depends on the context.

use html5ever::interface::{ElementFlags, NodeOrText, QuirksMode, TreeSink};
use html5ever::tendril::{StrTendril, TendrilSink};
use html5ever::{Attribute, ExpandedName, ParseOpts, QualName, local_name, ns};
use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;

/// A step is one inspection of an open element. A tag may take several for each element around it.
const STEPS_MAX: usize = 20_000_000;
/// Each new formatting element is compared with those that are open, for which both lists of attributes are sorted.
const STEPS_PER_COMPARED_ATTRIBUTE: usize = 4;
const FORMATTING: [&str; 14] =
    ["a", "b", "big", "code", "em", "font", "i", "nobr", "s", "small", "strike", "strong", "tt", "u"];
/// Bytes of all elements, with the copies of those that were left open.
const TREE_BYTES_MAX: usize = 64 << 20;
const ELEMENT_BYTES: usize = 200;
const ATTRIBUTE_BYTES: usize = 40;
/// The limits are checked after each piece of this size.
const PIECE_BYTES: usize = 256;

/// Whether the parser stays within its limits of time and memory.
pub(super) fn is_within_limits(html: &str) -> bool {
    let cost = ParseCost::default();
    let context = QualName::new(None, ns!(html), local_name!("div"));
    let mut parser = html5ever::parse_fragment(&cost, ParseOpts::default(), context, Vec::new(), false);
    let mut rest = html;
    while !rest.is_empty() {
        let (piece, later) = rest.split_at(rest.floor_char_boundary(PIECE_BYTES));
        parser.process(piece.into());
        if cost.steps.get() > STEPS_MAX || cost.tree_bytes.get() > TREE_BYTES_MAX {
            return false;
        }
        rest = later;
    }
    true
}

#[derive(Default)]
struct ParseCost {
    steps: Cell<usize>,
    tree_bytes: Cell<usize>,
    /// The attributes of all `<html>` tags. Each further such tag is compared with them.
    merged_attributes: Cell<usize>,
    /// The parser drops an element when it is closed. So the owners of these count the open formatting elements,
    /// and their attributes.
    formatting_elements: Rc<()>,
    formatting_attributes: Rc<()>,
}

struct Node {
    name: QualName,
    holds_html_in_math: bool,
    _counted: Vec<Rc<()>>,
}

impl ParseCost {
    /// Counts the comparisons for a formatting element, which is open while the result lives.
    fn open_formatting(&self, attributes: usize) -> Vec<Rc<()>> {
        let [open, of_open] =
            [&self.formatting_elements, &self.formatting_attributes].map(|count| Rc::strong_count(count) - 1);
        add(&self.steps, (open * attributes + of_open) * STEPS_PER_COMPARED_ATTRIBUTE);
        std::iter::repeat_n(&self.formatting_attributes, attributes)
            .chain([&self.formatting_elements])
            .cloned()
            .collect()
    }
}

fn add(count: &Cell<usize>, amount: usize) {
    count.set(count.get().saturating_add(amount));
}

fn nameless() -> Rc<Node> {
    Rc::new(Node {
        name: QualName::new(None, ns!(), local_name!("")),
        holds_html_in_math: false,
        _counted: Vec::new(),
    })
}

impl TreeSink for &ParseCost {
    type Handle = Rc<Node>;
    type Output = ();
    type ElemName<'a>
        = ExpandedName<'a>
    where
        Self: 'a;

    fn elem_name<'a>(&'a self, node: &'a Rc<Node>) -> ExpandedName<'a> {
        add(&self.steps, 1);
        node.name.expanded()
    }

    fn same_node(&self, one: &Rc<Node>, other: &Rc<Node>) -> bool {
        add(&self.steps, 1);
        Rc::ptr_eq(one, other)
    }

    fn create_element(&self, name: QualName, attributes: Vec<Attribute>, flags: ElementFlags) -> Rc<Node> {
        let bytes = |one: &Attribute| ATTRIBUTE_BYTES + one.name.local.len() + one.value.len();
        add(&self.tree_bytes, ELEMENT_BYTES + attributes.iter().map(bytes).sum::<usize>());
        let is_formatting = FORMATTING.contains(&&*name.local);
        Rc::new(Node {
            name,
            holds_html_in_math: flags.mathml_annotation_xml_integration_point,
            _counted: if is_formatting { self.open_formatting(attributes.len()) } else { Vec::new() },
        })
    }

    fn add_attrs_if_missing(&self, _: &Rc<Node>, attributes: Vec<Attribute>) {
        add(&self.merged_attributes, attributes.len());
        add(&self.steps, self.merged_attributes.get());
    }

    fn is_mathml_annotation_xml_integration_point(&self, node: &Rc<Node>) -> bool {
        node.holds_html_in_math
    }

    fn get_document(&self) -> Rc<Node> {
        nameless()
    }

    fn get_template_contents(&self, _: &Rc<Node>) -> Rc<Node> {
        nameless()
    }

    fn create_comment(&self, _: StrTendril) -> Rc<Node> {
        nameless()
    }

    fn create_pi(&self, _: StrTendril, _: StrTendril) -> Rc<Node> {
        nameless()
    }

    fn finish(self) {}
    fn parse_error(&self, _: Cow<'static, str>) {}
    fn set_quirks_mode(&self, _: QuirksMode) {}
    fn append(&self, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_before_sibling(&self, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_based_on_parent_node(&self, _: &Rc<Node>, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_doctype_to_document(&self, _: StrTendril, _: StrTendril, _: StrTendril) {}
    fn remove_from_parent(&self, _: &Rc<Node>) {}
    fn reparent_children(&self, _: &Rc<Node>, _: &Rc<Node>) {}
}
