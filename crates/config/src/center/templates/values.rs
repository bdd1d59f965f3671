//! Bounds the values that a template builds. The engine's fuel pays for each list once, but lists share their
//! items: forty times `a = [a, a]` is cheap to build and has 2^40 items to print or compare.

use minijinja::value::{Rest, Tuple, Value, ValueKind, ValueOrKwargs};
use minijinja::{Error, ErrorKind, State};

const VALUE_BYTES_MAX: usize = 256 * 1024;
const ITEM_OVERHEAD_BYTES: usize = 32;
const VALUE_DEPTH_MAX: usize = 8;
const BYTES_PER_FUEL: usize = 64;

/// Size of a filter's input times the size of its arguments.
const FILTER_SIZE_PRODUCT_MAX: usize = 4 * 1024 * 1024;
const PRODUCT_PER_FUEL: usize = 256;

/// Filters that use an argument once for each part of their input, each with the name of its checked form.
/// `('%(a)s' * 9999) | format({'a': 'x' * 99999})` would build a gigabyte before the engine charges for it.
pub(super) const MULTIPLYING_FILTERS: [(&str, &str); 14] = [
    ("format", "<format>"),
    ("groupby", "<groupby>"),
    ("join", "<join>"),
    ("map", "<map>"),
    ("max", "<max>"),
    ("min", "<min>"),
    ("reject", "<reject>"),
    ("rejectattr", "<rejectattr>"),
    ("select", "<select>"),
    ("selectattr", "<selectattr>"),
    ("sort", "<sort>"),
    ("sum", "<sum>"),
    ("trim", "<trim>"),
    ("unique", "<unique>"),
];

/// Applies one of those filters, unless its input and arguments are too large together.
pub(super) fn apply_multiplying(
    state: &mut State<'_, '_>,
    filter: &str,
    arguments: Rest<ValueOrKwargs>,
) -> Result<Value, Error> {
    let arguments: Vec<Value> = arguments.0.into_iter().map(ValueOrKwargs::into_value).collect();
    if let ("format", Some(format)) = (filter, arguments.first().and_then(Value::as_str)) {
        super::guards::check_format(format)?;
    }
    let mut input = 0;
    let mut others = 0;
    for (at, argument) in arguments.iter().enumerate() {
        measure(argument, 0, if at == 0 { &mut input } else { &mut others })?;
    }
    let product = input.saturating_mul(others);
    if product > FILTER_SIZE_PRODUCT_MAX {
        return Err(limit_error(format!("the input and arguments of `{filter}` are too large")));
    }
    state.consume_fuel((product / PRODUCT_PER_FUEL + (input + others) / BYTES_PER_FUEL) as u64)?;
    state.apply_filter(filter, &arguments)
}

/// Checks a new value and charges for its whole size.
pub(super) fn check_size(state: &State<'_, '_>, value: Value) -> Result<Value, Error> {
    check(state, value, 0)
}

/// Checks a value that is about to be stored in a namespace.
pub(super) fn check_member_size(state: &State<'_, '_>, value: Value) -> Result<Value, Error> {
    check(state, value, 1)
}

fn check(state: &State<'_, '_>, value: Value, depth: usize) -> Result<Value, Error> {
    let mut bytes = 0;
    measure(&value, depth, &mut bytes)?;
    state.consume_fuel((bytes / BYTES_PER_FUEL) as u64)?;
    // A lazy sequence refers to its source, and a loop could chain thousands of them.
    let is_lazy_list = value.kind() == ValueKind::Iterable
        || (value.kind() == ValueKind::Seq && !is::<Vec<Value>>(&value) && !is::<Tuple>(&value));
    if is_lazy_list && !has_type(&value, "GroupTuple") {
        return Ok(value.try_iter()?.collect::<Vec<_>>().into());
    }
    if has_type(&value, "MergeDict") {
        let pairs = value.try_iter()?.map(|key| (key.clone(), value.get_item(&key).unwrap_or_default()));
        return Ok(Value::from_pairs(pairs));
    }
    Ok(value)
}

fn measure(value: &Value, depth: usize, bytes: &mut usize) -> Result<(), Error> {
    *bytes += ITEM_OVERHEAD_BYTES + value.as_bytes().map_or(0, <[u8]>::len);
    if *bytes > VALUE_BYTES_MAX {
        return Err(limit_error(format!("a value of more than {VALUE_BYTES_MAX} bytes")));
    }
    if !matches!(value.kind(), ValueKind::Seq | ValueKind::Iterable | ValueKind::Map) {
        return Ok(());
    }
    if depth >= VALUE_DEPTH_MAX {
        return Err(limit_error(format!("more than {VALUE_DEPTH_MAX} nested lists and maps")));
    }
    // These two change after they were measured, and could come to contain themselves.
    if depth > 0 && (has_type(value, "Namespace") || has_type(value, "Loop")) {
        return Err(limit_error("a namespace or `loop` inside another value".to_owned()));
    }
    for item in value.try_iter()? {
        measure(&item, depth + 1, bytes)?;
        if value.kind() == ValueKind::Map {
            measure(&value.get_item(&item).unwrap_or_default(), depth + 1, bytes)?;
        }
    }
    Ok(())
}

fn is<T: 'static>(value: &Value) -> bool {
    value.downcast_object_ref::<T>().is_some()
}

/// For types that the engine does not export.
fn has_type(value: &Value, name: &str) -> bool {
    value.as_object().is_some_and(|object| object.type_name().ends_with(name))
}

/// The kind that marks errors of this module. Templates render into a string, so nothing else produces it.
pub(super) const LIMIT_ERROR_KIND: ErrorKind = ErrorKind::WriteFailure;

fn limit_error(reason: String) -> Error {
    Error::new(LIMIT_ERROR_KIND, reason)
}
