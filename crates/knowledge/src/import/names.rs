//! What the names of a file and its folders say about its audience. Paths have no extension here.

const INTERNAL: [&str; 6] = ["internal", "intern", "interne", "interno", "confidential", "vertraulich"];

pub(super) fn is_draft(path: &str) -> bool {
    has_part(path, &["draft", "drafts", "entwurf", "entwürfe"])
}

/// In a file's name, the word must be last or in capitals, so that `internal-server-error` stays public.
pub(super) fn is_internal(path: &str) -> bool {
    let (folders, file) = path.rsplit_once('/').unwrap_or(("", path));
    let capitals = words(file).filter(|word| !word.contains(char::is_lowercase));
    let mut marks = words(folders).chain(capitals).chain(words(file).last());
    has_part(path, &["private", "staff"])
        || marks.any(|word| INTERNAL.contains(&word.to_lowercase().as_str()))
}

/// These words must be a whole name, because `save-a-draft` and `private-customers` are subjects.
fn has_part(path: &str, names: &[&str]) -> bool {
    path.to_lowercase().split('/').any(|part| names.contains(&part.trim_matches('_')))
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}
