//! Compiles and runs a template. Every instruction that can build a value is followed by a size check.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use holdfast_text::lookalike::Lookalike;
use minijinja::machinery::{self, CodeGenerator, Instruction, Instructions};
use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Rest, ValueOrKwargs};
use minijinja::{AutoEscape, Environment, Error, ErrorKind, State, UndefinedBehavior, Value};

use super::{FuelBudget, OUTPUT_BYTES_MAX, TemplateContext, TemplateError, guards, syntax, url, values};

/// Names of the checking filters. A template cannot spell them.
const SIZE_CHECK_FILTER: &str = "<bounded>";
const MEMBER_SIZE_FILTER: &str = "<bounded-member>";
const SLICE_STEP_FILTER: &str = "<slice-step>";
const EMPTY_CYCLE_FILTER: &str = "<empty-cycle>";
const APPLY_UNMASKED_FILTER: &str = "<on-plain>";
const UNMASK_FILTER: &str = "<plain>";
/// Tells the engine not to cache a filter lookup.
const UNCACHED: u8 = u8::MAX;
const TEMPLATE_NAME: &str = "template";

/// The filters, tests and functions that templates can use.
pub(super) struct Environments {
    pub(super) text: Environment<'static>,
    /// For URLs and Markdown, whose variables are masked in advance.
    pub(super) masked: Environment<'static>,
}

impl Environments {
    pub(super) fn get() -> &'static Self {
        static ALL: LazyLock<Environments> = LazyLock::new(|| {
            let mut text = Environment::new();
            text.set_undefined_behavior(UndefinedBehavior::Chainable);
            // It prints every variable, however large.
            text.remove_global("debug");
            text.add_filter(SIZE_CHECK_FILTER, values::check_size);
            text.add_filter(MEMBER_SIZE_FILTER, values::check_member_size);
            text.add_filter(SLICE_STEP_FILTER, guards::checked_slice_step);
            text.add_filter(EMPTY_CYCLE_FILTER, guards::empty_cycle);
            text.add_function("range", guards::checked_range);
            text.add_function(super::SPEAKS_FUNCTION, |state: &State<'_, '_>, wanted: String| {
                let language = state.lookup("language").unwrap_or_default();
                language.as_str().is_some_and(|it| holdfast_text::language::matches(it, &wanted))
            });
            for (name, checked) in values::MULTIPLYING_FILTERS {
                text.add_filter(checked, move |state: &mut State<'_, '_>, arguments: Rest<ValueOrKwargs>| {
                    values::apply_multiplying(state, name, arguments)
                });
            }
            text.add_filter("urlencode", |value: Value| url::encode(&value.to_string()));
            let mut masked = text.clone();
            masked.add_filter("urlencode", |value: Value| url::encode(&url::unmask(&value.to_string())));
            masked.add_filter("safe", |value: Value| url::unmask(&value.to_string()));
            masked.add_filter(APPLY_UNMASKED_FILTER, url::apply_unmasked);
            masked.add_filter(UNMASK_FILTER, |value: Value| url::map_texts(&value, &url::unmask));
            Environments { text, masked }
        });
        &ALL
    }
}

/// A compiled template or condition.
pub(super) struct Program<'source> {
    pub(super) instructions: Vec<Instruction<'source>>,
    source: &'source str,
    is_masked: bool,
}

/// The text of a template, or the value of a condition.
pub(super) struct Output {
    pub(super) text: String,
    pub(super) is_true: bool,
}

impl<'source> Program<'source> {
    pub(super) fn template(source: &'source str) -> Result<Self, TemplateError> {
        guards::catch_panic(|| Self::compile_template(source))?
    }

    /// A template for [`Environments::masked`].
    pub(super) fn compile_masked(source: &'source str) -> Result<Self, TemplateError> {
        Ok(Self { is_masked: true, ..Self::template(source)? })
    }

    pub(super) fn condition(source: &'source str) -> Result<Self, TemplateError> {
        guards::catch_panic(|| Self::compile_condition(source))?
    }

    fn compile_template(source: &'source str) -> Result<Self, TemplateError> {
        syntax::check_depth(source, false)?;
        let tree = machinery::parse(source, TEMPLATE_NAME, SyntaxConfig::default())
            .map_err(|e| syntax_error(&e, source))?;
        let mut generator = CodeGenerator::new(TEMPLATE_NAME, source);
        generator.compile_stmt(&tree);
        Self::new(&generator.finish().0, source)
    }

    fn compile_condition(source: &'source str) -> Result<Self, TemplateError> {
        syntax::check_depth(source, true)?;
        let tree = machinery::parse_expr(source).map_err(|e| syntax_error(&e, source))?;
        let mut generator = CodeGenerator::new(TEMPLATE_NAME, source);
        generator.compile_expr(&tree);
        Self::new(&generator.finish().0, source)
    }

    fn new(all: &Instructions<'source>, source: &'source str) -> Result<Self, TemplateError> {
        let instructions: Vec<_> = (0..).map_while(|at| all.get(at).cloned()).collect();
        // It stores its arguments in the loop, unchecked.
        if instructions.iter().any(|instruction| matches!(instruction, Instruction::CallMethod("changed", _)))
        {
            return Err(TemplateError::UnknownName("`loop.changed` is not supported".to_owned()));
        }
        Ok(Self { instructions, source, is_masked: false })
    }

    /// The variables that it reads and never sets.
    pub(super) fn free_variables(&self) -> BTreeSet<&'source str> {
        let mut read = BTreeSet::new();
        let mut set = BTreeSet::new();
        for instruction in &self.instructions {
            match instruction {
                Instruction::Lookup(name) | Instruction::CallFunction(name, _) => read.insert(*name),
                Instruction::StoreLocal(name) => set.insert(*name),
                _ => false,
            };
        }
        &read - &set
    }

    pub(super) fn run(
        &self,
        environment: &Environment<'static>,
        context: &TemplateContext,
        budget: &mut FuelBudget,
    ) -> Result<Output, TemplateError> {
        let fuel = budget.available();
        let mut environment = environment.clone();
        environment.set_fuel(Some(fuel));
        let instructions = self.guarded_instructions();
        let blocks = BTreeMap::new();
        let mut text = String::new();
        let root = Value::from_object(context.0.clone());
        let mut output = machinery::make_string_output(&mut text);
        let result = guards::catch_panic(|| {
            machinery::eval(&environment, &instructions, root, &blocks, &mut output, AutoEscape::None)
                .map(|(value, state)| (value, state.fuel_levels().map_or(fuel, |(used, _)| used)))
                .map_err(|e| run_error(&e))
        })
        .and_then(|result| result);
        // The engine does not report what a failed run has used.
        budget.spend(result.as_ref().map_or(fuel, |(_, used)| *used));
        let (value, _) = result?;
        if text.len() > OUTPUT_BYTES_MAX {
            return Err(TemplateError::LimitExceeded(format!(
                "more than {OUTPUT_BYTES_MAX} bytes of output"
            )));
        }
        Ok(Output { text, is_true: value.is_some_and(|value| value.is_true()) })
    }

    /// The instructions with the checks inserted and the jumps adjusted.
    fn guarded_instructions(&self) -> Instructions<'source> {
        let mut guarded = Instructions::new(TEMPLATE_NAME, self.source);
        let mut starts = Vec::with_capacity(self.instructions.len() + 1);
        let mut length = 0;
        for instruction in &self.instructions {
            starts.push(length);
            let mut checked = with_check(instruction.clone());
            if self.is_masked {
                checked = checked.into_iter().flat_map(with_unmasked_operands).collect();
            }
            for added in checked {
                length = guarded.add(added) + 1;
            }
        }
        starts.push(length);
        for at in 0..length {
            if let Some(
                Instruction::Iterate(target)
                | Instruction::Jump(target)
                | Instruction::JumpIfFalse(target)
                | Instruction::JumpIfFalseOrPop(target)
                | Instruction::JumpIfTrueOrPop(target),
            ) = guarded.get_mut(at)
            {
                *target = starts.get(*target as usize).copied().unwrap_or(length);
            }
        }
        guarded
    }
}

fn with_check(instruction: Instruction<'_>) -> Vec<Instruction<'_>> {
    let filter = |name| Instruction::ApplyFilter(name, Some(1), UNCACHED);
    match instruction {
        // The namespace is on top of the stack, and the value below it.
        Instruction::SetAttr(_) => {
            vec![Instruction::Swap, filter(MEMBER_SIZE_FILTER), Instruction::Swap, instruction]
        }
        Instruction::ApplyFilter(name, arguments, id) => {
            let checked = values::MULTIPLYING_FILTERS.iter().find(|(known, _)| *known == name);
            let name = checked.map_or(name, |(_, checked)| *checked);
            vec![Instruction::ApplyFilter(name, arguments, id), filter(SIZE_CHECK_FILTER)]
        }
        // The step is on top of the stack.
        Instruction::Slice => vec![filter(SLICE_STEP_FILTER), instruction, filter(SIZE_CHECK_FILTER)],
        // The only argument is the loop itself.
        Instruction::CallMethod("cycle", Some(1)) => vec![filter(EMPTY_CYCLE_FILTER)],
        Instruction::BuildList(_)
        | Instruction::BuildTuple(_)
        | Instruction::BuildMap(_)
        | Instruction::Add
        | Instruction::Mul
        | Instruction::StringConcat
        | Instruction::EndCapture
        | Instruction::CallFunction(..)
        | Instruction::CallMethod(..)
        | Instruction::CallObject(_) => vec![instruction, filter(SIZE_CHECK_FILTER)],
        _ => vec![instruction],
    }
}

/// Makes a filter, test, comparison or lookup see masked values as they were typed.
fn with_unmasked_operands(instruction: Instruction<'_>) -> Vec<Instruction<'_>> {
    let unmask = || Instruction::ApplyFilter(UNMASK_FILTER, Some(1), UNCACHED);
    match instruction {
        Instruction::ApplyFilter(
            SIZE_CHECK_FILTER | MEMBER_SIZE_FILTER | SLICE_STEP_FILTER | EMPTY_CYCLE_FILTER | "safe"
            | "urlencode",
            ..,
        ) => {
            vec![instruction]
        }
        Instruction::ApplyFilter(name, Some(arguments), _) => {
            let apply =
                Instruction::ApplyFilter(APPLY_UNMASKED_FILTER, Some(arguments.saturating_add(1)), UNCACHED);
            vec![Instruction::LoadConst(name.into()), apply]
        }
        Instruction::GetItem => vec![unmask(), instruction],
        Instruction::Eq | Instruction::Ne | Instruction::In | Instruction::PerformTest(_, Some(2), _) => {
            vec![unmask(), Instruction::Swap, unmask(), Instruction::Swap, instruction]
        }
        _ => vec![instruction],
    }
}

fn syntax_error(error: &Error, source: &str) -> TemplateError {
    let detail = error.detail().map_or_else(|| error.kind().to_string(), str::to_owned);
    // Word processors replace the spaces and quotes inside a tag.
    let mut tags = source.split("{{").skip(1).filter_map(|tag| tag.split("}}").next());
    match tags.find_map(Lookalike::find_in).filter(|_| detail.contains("unexpected character")) {
        Some(lookalike) => TemplateError::Syntax(format!("{detail}; {lookalike}")),
        None => TemplateError::Syntax(detail),
    }
}

fn run_error(error: &Error) -> TemplateError {
    match error.kind() {
        ErrorKind::OutOfFuel => TemplateError::OutOfFuel,
        values::LIMIT_ERROR_KIND => {
            TemplateError::LimitExceeded(error.detail().unwrap_or_default().to_owned())
        }
        guards::UNSUPPORTED_ERROR_KIND => {
            TemplateError::Unsupported(error.detail().unwrap_or_default().to_owned())
        }
        kind => TemplateError::Failed(kind),
    }
}
