//! Enforces the repository rules that Clippy cannot check. Each module implements one rule. Its tests check
//! that the repository follows the rule, and that a violation is detected. No file is changed unless
//! `HOLDFAST_BLESS` is set.

mod tidy {
    mod acts;
    mod arrows;
    mod bans;
    mod center;
    mod dead;
    mod dependencies;
    mod documents;
    mod header;
    mod levels;
    mod logs;
    mod phrases;
    mod policy;
    mod sizes;
    mod tree;
    mod variables;
}
