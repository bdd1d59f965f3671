//! Finds the pages. Packaging turns the link `dist` into a copy of `web/dist`. A checkout does not use the
//! link, because Git for Windows writes it as a text file.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(packaged)");
    if std::fs::symlink_metadata("dist").is_ok_and(|entry| entry.is_dir()) {
        println!("cargo::rustc-cfg=packaged");
    }
}
