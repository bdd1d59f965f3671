//! Limits what a JSON Schema costs. The validator cannot be interrupted, and tries every alternative on every
//! level, so its work can be exponential. This walks the same paths first, within a budget.

use percent_encoding::percent_decode_str;
use regex::RegexBuilder;
use serde_json::Value;

/// The levels of a schema's JSON. The compiler is recursive.
const NESTING_MAX: usize = 32;
/// The memory of all compiled patterns of a schema.
const PATTERN_BYTES_MAX: usize = 32 << 20;
/// The work of one validation, in bytes that it may compare, or copy into errors.
const WORK_MAX: usize = 2_000_000;
const VISIT_WORK: usize = 64;
/// Subschemas within each other, including those behind references. The validator is recursive.
const DEPTH_MAX: usize = 100;

const ITEM_KEYWORDS: [&str; 4] = ["items", "additionalItems", "unevaluatedItems", "contains"];
const MEMBER_KEYWORDS: [&str; 2] = ["additionalProperties", "unevaluatedProperties"];

pub(super) fn check_compile_cost(schema: &Value) -> Result<(), String> {
    if nesting(schema) > NESTING_MAX {
        return Err(format!("must be nested at most {NESTING_MAX} levels deep"));
    }
    let mut patterns = descendants(schema).into_iter().flat_map(|it| {
        let names = it["patternProperties"].as_object().into_iter().flat_map(|all| all.keys());
        names.map(String::as_str).chain(it["pattern"].as_str())
    });
    let left = patterns.try_fold(PATTERN_BYTES_MAX, |left, it| left.checked_sub(pattern_bytes(it)));
    left.map(drop).ok_or_else(|| {
        "has patterns that are too large together; replace long repetitions with `maxLength`".to_owned()
    })
}

/// An upper bound. The validator replaces these classes with ASCII ones, and parses again after each.
fn pattern_bytes(pattern: &str) -> usize {
    let classes = ["\\d", "\\D", "\\w", "\\W", "\\s", "\\S", "\\c"];
    let ascii = classes.iter().fold(pattern.to_owned(), |text, class| text.replace(class, "\\x61"));
    let rewrites = (ascii.len() - pattern.len()) / 2;
    let fits = |limit: &usize| {
        !matches!(RegexBuilder::new(&ascii).size_limit(*limit).build(), Err(regex::Error::CompiledTooBig(_)))
    };
    let compiled = [1 << 14, 1 << 17, 1 << 20, 10 << 20].into_iter().find(fits);
    compiled.unwrap_or(PATTERN_BYTES_MAX) + 32 * rewrites * pattern.len()
}

pub(super) fn is_validation_affordable(schema: &Value, value: &Value) -> bool {
    let is_named = |it: &&Value| std::ptr::eq(*it, schema) || ids_and_anchors(it).next().is_some();
    let named = descendants(schema).into_iter().filter(is_named).collect();
    CostWalk { ref_targets: named, in_progress: Vec::new(), work_left: WORK_MAX }
        .visit(schema, value, 0)
        .is_some()
}

struct CostWalk<'a> {
    /// The root, and the subschemas with an id or an anchor.
    ref_targets: Vec<&'a Value>,
    /// The subschemas that are being applied, each with its value.
    in_progress: Vec<(&'a Value, *const Value)>,
    work_left: usize,
}

impl<'a> CostWalk<'a> {
    /// `None` if it exceeds a limit. `path_bytes` is the size of the value's location.
    fn visit(&mut self, schema: &'a Value, value: &Value, path_bytes: usize) -> Option<()> {
        let Some(keywords) = schema.as_object() else { return self.spend(VISIT_WORK + path_bytes) };
        self.spend(VISIT_WORK + path_bytes + approx_json_bytes(value))?;
        if self.in_progress.iter().any(|open| std::ptr::eq(open.0, schema) && std::ptr::eq(open.1, value)) {
            // The validator reports the cycle, with the way to it.
            return self.spend(VISIT_WORK * self.in_progress.len());
        }
        (self.in_progress.len() < DEPTH_MAX).then(|| self.in_progress.push((schema, value)))?;
        for (keyword, subschema) in keywords {
            self.spend(1)?;
            self.apply(keyword, subschema, value, path_bytes)?;
        }
        for (name, member) in value.as_object().into_iter().flatten() {
            let declared = schema["properties"].get(name);
            let others =
                MEMBER_KEYWORDS.iter().filter(|_| declared.is_none()).filter_map(|it| schema.get(it));
            for subschema in declared.into_iter().chain(others).chain(children(&schema["patternProperties"]))
            {
                self.visit(subschema, member, path_bytes + 8 + name.len())?;
            }
        }
        self.in_progress.pop().map(drop)
    }

    fn apply(&mut self, keyword: &str, subschema: &'a Value, value: &Value, path_bytes: usize) -> Option<()> {
        let mut items = value.as_array().into_iter().flatten();
        match (keyword, subschema) {
            ("items" | "prefixItems", Value::Array(all)) => all
                .iter()
                .zip(items)
                .try_for_each(|(subschema, item)| self.visit(subschema, item, path_bytes + 8)),
            _ if ITEM_KEYWORDS.contains(&keyword) => {
                items.try_for_each(|item| self.visit(subschema, item, path_bytes + 8))
            }
            ("propertyNames", _) => {
                let mut names = value.as_object().into_iter().flat_map(|members| members.keys());
                names.try_for_each(|name| self.visit(subschema, &name.as_str().into(), path_bytes))
            }
            ("allOf" | "anyOf" | "oneOf" | "dependencies" | "dependentSchemas", _) => {
                children(subschema).try_for_each(|subschema| self.visit(subschema, value, path_bytes))
            }
            ("not" | "if" | "then" | "else", _) => self.visit(subschema, value, path_bytes),
            ("$ref" | "$dynamicRef" | "$recursiveRef", Value::String(reference)) => {
                self.follow_reference(reference, value, path_bytes)
            }
            ("enum" | "const" | "required" | "dependentRequired" | "pattern", _) => {
                self.spend(approx_json_bytes(subschema))
            }
            _ => Some(()),
        }
    }

    /// Visits everything that a reference may mean, whatever its base is.
    fn follow_reference(&mut self, reference: &str, value: &Value, path_bytes: usize) -> Option<()> {
        let (document, fragment) = reference.split_once('#').unwrap_or((reference, ""));
        // Another document may be one of the standard's own schemas.
        if !document.is_empty() {
            self.spend(VISIT_WORK * approx_json_bytes(value))
                .filter(|()| nesting(value) <= NESTING_MAX / 2)?;
        }
        self.spend(reference.len() * self.ref_targets.len())?;
        let fragment = percent_decode_str(fragment).decode_utf8_lossy();
        let target = |it: &&'a Value| {
            let has_anchor = ids_and_anchors(it).any(|name| name.rsplit('#').next() == Some(&*fragment));
            it.pointer(&fragment).or(has_anchor.then_some(*it))
        };
        let targets: Vec<&'a Value> = self.ref_targets.iter().filter_map(target).collect();
        targets.into_iter().try_for_each(|target| self.visit(target, value, path_bytes))
    }

    fn spend(&mut self, work: usize) -> Option<()> {
        self.work_left.checked_sub(work).map(|left| self.work_left = left)
    }
}

fn ids_and_anchors(schema: &Value) -> impl Iterator<Item = &str> {
    ["$id", "id", "$anchor", "$dynamicAnchor"].into_iter().filter_map(|keyword| schema[keyword].as_str())
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(|all| all.values()))
}

/// Including the value itself.
fn descendants(value: &Value) -> Vec<&Value> {
    children(value).flat_map(descendants).chain([value]).collect()
}

fn nesting(value: &Value) -> usize {
    children(value).map(|child| nesting(child) + 1).max().unwrap_or(0)
}

fn approx_json_bytes(value: &Value) -> usize {
    match value {
        Value::String(text) => 4 + text.len(),
        Value::Array(items) => 4 + items.iter().map(approx_json_bytes).sum::<usize>(),
        Value::Object(members) => {
            4 + members.iter().map(|(name, it)| name.len() + approx_json_bytes(it)).sum::<usize>()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => 4,
    }
}
