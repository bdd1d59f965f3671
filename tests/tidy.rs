//! Style is a test: what clippy cannot see about the shape of the repository. Each rule is one file with the rule, a test
//! that the repository keeps it and a test that it can fail. Never changes a file, unless asked to bless the documents.

mod tidy {
    mod acts;
    mod arrows;
    mod bans;
    mod center;
    mod copies;
    mod core_paths;
    mod dead;
    mod dependencies;
    mod documents;
    mod header;
    mod levels;
    mod logs;
    mod phrases;
    mod policy;
    mod rust_types;
    mod server_paths;
    mod sizes;
    mod tree;
    mod variables;
}
