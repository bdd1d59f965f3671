//! Finds the CQL files. Packaging turns the link `cql` into a copy of the repository's folder. A checkout does
//! not use the link, because Git for Windows writes it as a text file.

fn main() {
    let is_packaged = std::fs::symlink_metadata("cql").is_ok_and(|entry| entry.is_dir());
    println!("cargo::rerun-if-changed=build.rs");
    // Relative to `src/schema`, which embeds the files.
    println!("cargo::rustc-env=CQL_FOLDER={}", if is_packaged { "../../cql" } else { "../../../../cql" });
}
