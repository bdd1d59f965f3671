//! Keeps a panic of the engine from reaching the session, the request or the command that runs a template.
//! Arguments that are known to cause one are rejected first, with a message that names the mistake.

use std::panic::{AssertUnwindSafe, catch_unwind};

use minijinja::{Error, ErrorKind, Value};

use super::TemplateError;

/// Digits after the decimal point in a format. The engine panics from 65,535.
const PRECISION_MAX: usize = 65_000;

/// The kind that marks errors of this module. Only the tokenizer produces it otherwise, before any run.
pub(super) const UNSUPPORTED_ERROR_KIND: ErrorKind = ErrorKind::BadEscape;

/// Calls the engine. Each call has its own state, so a panic leaves nothing half changed. The process's panic
/// hook still logs the source location. The panic's message is dropped because it may quote customer data.
pub(super) fn catch_panic<T>(engine: impl FnOnce() -> T) -> Result<T, TemplateError> {
    catch_unwind(AssertUnwindSafe(engine))
        .map_err(|_| TemplateError::Unsupported("the template engine cannot evaluate it".to_owned()))
}

/// The engine's `range`, whose arithmetic overflows when it counts down too far.
pub(super) fn checked_range(start: isize, end: Option<isize>, step: Option<isize>) -> Result<Value, Error> {
    let (from, to) = end.map_or((0, start), |end| (start, end));
    let overflows = |step: isize| from.checked_sub(to).and_then(|span| span.checked_sub(step)).is_none();
    if from > to && step.is_some_and(|step| step < 0 && overflows(step)) {
        return Err(unsupported("the arguments of `range` are too large"));
    }
    minijinja::functions::range(start, end, step)
}

/// Checks the step of a slice, which the engine negates.
pub(super) fn checked_slice_step(step: Value) -> Result<Value, Error> {
    if i64::try_from(step.clone()).is_ok_and(|step| step == i64::MIN) {
        return Err(unsupported("the step of a slice is too large"));
    }
    Ok(step)
}

/// Replaces `loop.cycle()`.
pub(super) fn empty_cycle(_: Value) -> Result<Value, Error> {
    Err(unsupported("`loop.cycle` needs at least one argument"))
}

pub(super) fn check_format(format: &str) -> Result<(), Error> {
    for field in format.replace("%%", "").split('%').skip(1) {
        let (key, rest) =
            field.strip_prefix('(').map_or(("", field), |named| named.split_once(')').unwrap_or((named, "")));
        if !key.is_ascii() {
            return Err(unsupported("a key in `format` must be ASCII"));
        }
        let rest = rest.trim_start_matches(|c: char| c.is_ascii_digit() || "#-+ ".contains(c));
        let digits = rest.strip_prefix('.').and_then(|rest| rest.split(|c: char| !c.is_ascii_digit()).next());
        if digits.and_then(|digits| digits.parse::<usize>().ok()).is_some_and(|n| n > PRECISION_MAX) {
            return Err(unsupported("the precision in `format` is too large"));
        }
    }
    Ok(())
}

fn unsupported(reason: &'static str) -> Error {
    Error::new(UNSUPPORTED_ERROR_KIND, reason)
}
