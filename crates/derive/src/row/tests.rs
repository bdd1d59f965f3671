//! Declarations that must not compile. The tests of `codec` in `holdfast-base` run the generated code.

#[track_caller]
fn assert_rejected(source: &str, message: &str) {
    let error = super::derive(&syn::parse_str(source).unwrap()).expect_err(source);
    assert_eq!(error.to_string(), message, "{source}");
}

#[test]
fn a_duplicate_kind_is_rejected() {
    assert_rejected("enum E { #[store(1)] A, #[store(1)] B }", "kind 1 is already used by `A`");
    assert_rejected("enum E { #[row(1)] A, #[store(2)] #[peer(1)] B }", "kind 1 is already used by `A`");
}

#[test]
fn a_duplicate_field_number_is_rejected() {
    for source in [
        "struct S { #[store(2)] a: u64, #[store(2)] b: u64 }",
        "#[store(reserved(2))] struct S { #[store(2)] a: u64 }",
        "#[peer(tag = 1)] enum E { #[peer(1)] A { #[peer(2)] a: u64, #[peer(2)] b: u64 } }",
        "#[peer(tag = 2)] enum E { #[peer(1)] A(#[peer(2)] u64) }",
    ] {
        assert_rejected(source, "field number 2 is already used or reserved");
    }
}

#[test]
fn a_variant_or_field_without_a_number_is_rejected() {
    for source in [
        "enum E { #[store(1)] A, B }",
        "enum E { #[store(level = 3)] A }",
        "enum E { #[row(1)] A, #[peer(2)] B }",
        "struct S { #[store(1)] a: u64, b: u64 }",
        "struct S { #[store(flatten)] a: Inner }",
        "#[store(tag = 1)] enum E { #[store(1)] A { a: u64 } }",
        "#[store(tag = 1)] enum E { #[store(1)] A(#[store(flatten)] Option<Inner>) }",
    ] {
        assert_rejected(source, "expected a number, as in `#[store(7)]`");
    }
    assert_rejected("struct S { a: u64 }", "expected `store`, `peer` or `row` attributes");
}

#[test]
fn invalid_options_are_rejected() {
    assert_rejected(
        "enum E { #[store(1)] A(#[store(2)] u64) }",
        "an enum with fields needs `#[store(tag = 1)]`",
    );
    assert_rejected("enum E { #[store(1, levle = 3)] A }", "expected one of: number, level, skip");
    assert_rejected("enum E { #[store(1, 2)] A }", "invalid use of `number`");
    assert_rejected("enum E { #[peer(1, level = 3)] A }", "`level` applies only to stored data");
    assert_rejected("enum E { #[row(1)] #[store(2)] A }", "expected one attribute per format");
    assert_rejected(
        "struct S { #[store(1, level = 3, put = custom)] a: u64 }",
        "expected only one of `default`/`level`, `put`/`get`, `flatten` and `skip`",
    );
}
