//! A released storage level gains no key, event, field, row type or table, because the release that
//! introduced the level would accept the store and misread it. And no code tests for a level that every
//! store has.

use std::collections::BTreeMap;

use holdfast_config::center::level::{FLOOR, NEWEST};
use holdfast_config::center::{self, TableInfo};
use holdfast_store::rows::Table;
use regex::Regex;

use super::documents::generated::assert_up_to_date;
use super::tree::{Tree, expect_none};

/// The level of the latest release. It equals `FLOOR`, except between a release and the opening of the next level.
const RELEASED_LEVEL: u32 = 7;

/// Declarations without a higher level that were added since that release, and why each is safe. An entry is
/// a type, or a type and a field number.
const EXEMPT_DECLARATIONS: &[(&str, &str)] = &[];

/// The files that read what was stored at a lower level.
const MIGRATION_FILES: [&str; 3] = [
    "crates/config-store/src/upgrade.rs",
    "crates/statistics/src/aggregate/settings.rs",
    "src/cli/admin/store/restore.rs",
];

/// The members of each configuration table and stored type.
#[derive(Default)]
struct Inventory(BTreeMap<String, Vec<String>>);

impl Inventory {
    fn add(&mut self, owner: &str, member: &str, level: u32) {
        if level <= RELEASED_LEVEL {
            self.0.entry(owner.to_owned()).or_default().push(member.to_owned());
        }
    }

    fn add_keys(&mut self, path: &str, table: &TableInfo) {
        let variants =
            table.variants.iter().map(|variant| (format!("{path}/{}", variant.name), &variant.keys));
        for (path, keys) in variants.chain([(path.to_owned(), &table.keys)]) {
            for key in keys {
                self.add(&path, key.name, key.storage_level);
                if let Some(nested) = key.shape.table() {
                    self.add_keys(&format!("{path}.{}", key.name), nested);
                }
            }
        }
    }

    /// The numbered fields and variants of stored types.
    fn from_sources(tree: &Tree) -> Self {
        let pattern = |text| Regex::new(text).expect("a valid pattern");
        let item = pattern(r"^\s*(?:pub\S* )?(?:struct|enum) (\w+)");
        let member = pattern(r"#\[(?:store|row)\((\d+)(?:[^\]]*level = (\d+))?");
        let number = |text: &str| text.parse::<u32>().expect("digits");
        let mut inventory = Self::default();
        let mut owner = String::new();
        let mut outer = (String::new(), 0);
        let is_relevant =
            |line: &&str| ["struct ", "enum ", "#[store(", "#[row("].iter().any(|word| line.contains(word));
        for line in
            tree.shipped_files().flat_map(|file| file.code_lines()).map(|(_, line)| line).filter(is_relevant)
        {
            if let Some(found) = item.captures(line) {
                (owner, outer) = (found[1].to_owned(), (String::new(), 0));
            }
            for (index, found) in member.captures_iter(line).enumerate() {
                let level = found.get(2).map_or(0, |level| number(level.as_str()));
                if index == 0 && line.starts_with("    #[") {
                    inventory.add(&owner, &found[1], level);
                    outer = (found[1].to_owned(), level);
                } else {
                    // A variant's field is stored only with the variant.
                    inventory.add(&owner, &format!("{}.{}", outer.0, &found[1]), level.max(outer.1));
                }
            }
        }
        inventory
    }

    fn text(&self) -> String {
        self.0.iter().map(|(owner, members)| [owner, ": ", &members.join(" "), "\n"].concat()).collect()
    }

    /// The members that the [`Self::text`] of an earlier inventory lacks.
    fn additions(mut self, frozen: &str) -> Vec<String> {
        for (owner, known) in frozen.lines().filter_map(|line| line.split_once(": ")) {
            let mut known: Vec<_> = known.split(' ').collect();
            self.0.entry(owner.to_owned()).or_default().retain(|member| {
                known.iter().position(|known| known == member).map(|at| known.remove(at)).is_none()
            });
        }
        self.0
            .iter()
            .flat_map(|(owner, all)| all.iter().map(move |member| format!("{owner} {member}")))
            .collect()
    }
}

#[test]
fn a_released_level_gains_nothing() {
    let tree = Tree::repository();
    let path = format!("tests/golden/level_{RELEASED_LEVEL}.txt");
    let mut inventory = Inventory::from_sources(tree);
    inventory.add_keys("center", &center::keys());
    for table in Table::ALL {
        inventory.add("tables", &format!("{table:?}"), 0);
    }
    // Blessing creates the file of a new release, and never rewrites one.
    let Some(frozen) = tree.0.iter().find(|file| file.path == path) else {
        return assert_up_to_date(&path, &inventory.text());
    };
    let mut added = inventory.additions(&frozen.text);
    added.retain(|name| {
        !EXEMPT_DECLARATIONS.iter().any(|(exempt, _)| format!("{name} ").starts_with(&format!("{exempt} ")))
    });
    let advice = format!("is not in level {RELEASED_LEVEL}; see docs/development/recipes.md#compatibility");
    expect_none(&added.iter().map(|name| format!("`{name}` {advice}")).collect::<Vec<_>>());
}

#[test]
fn additions_to_a_released_level_are_found() {
    let released = "enum Event {\n    #[store(1)]\n    Sent { #[store(7)] text: String },\n";
    let with = |more: &str| {
        Inventory::from_sources(&Tree::from_files(&[("src/a.rs", &format!("{released}{more}"))]))
    };
    let additions = |more| with(more).additions(&with("").text());
    assert_eq!(additions("    #[store(2, level = 4)]\n    Seen,"), ["Event 2"]);
    assert_eq!(additions("        #[store(8)] by: Option<String>,"), ["Event 1.8"]);
    assert_eq!(additions("struct Cursor {\n    #[store(1)]"), ["Cursor 1"]);
    expect_none(&additions("    #[store(2, level = 99)]\n    Seen { #[store(8)] by: String },"));
}

/// The gates and declarations of levels up to [`FLOOR`].
fn obsolete_levels(tree: &Tree) -> Vec<String> {
    let forms = [
        r"#\[.*\blevel = ",
        r"^\s*level = ",
        r"LEVEL\w*: u32 = ",
        r"(?:_level|all_nodes_support|is_supported)\(",
        r"\.level (?:<|<=|==|>=|>) ",
        r"LevelTooLow \{ required: ",
    ];
    let gate = Regex::new(&format!(r"(?:{})(\d+)\b", forms.join("|"))).expect("a valid pattern");
    let is_obsolete = |line: &str| {
        gate.captures_iter(line).any(|found| found[1].parse().is_ok_and(|level| (1..=FLOOR).contains(&level)))
    };
    let mut findings = Vec::new();
    for file in tree.shipped_files().filter(|file| !MIGRATION_FILES.contains(&file.path.as_str())) {
        let code = file.code_lines().take_while(|(_, line)| *line != "mod tests {");
        for (number, _) in code.filter(|(_, line)| is_obsolete(line)) {
            findings.push(format!("{}:{number}: every store has this level; delete the check", file.path));
        }
    }
    findings
}

#[test]
fn a_release_runs_only_at_its_own_level_or_its_predecessors() {
    assert_eq!(FLOOR + 1, NEWEST, "raise both together");
    let tree = Tree::repository();
    assert!(
        MIGRATION_FILES.iter().all(|path| tree.has_path(path)),
        "MIGRATION names a file that does not exist"
    );
    expect_none(&obsolete_levels(tree));
}

#[test]
fn obsolete_levels_are_found() {
    for form in [
        "#[store(2, level = N)]",
        "#[key(Flag, level = N)]",
        "const ROW_LEVEL: u32 = N;",
        "if rules.has_storage_level(N) {",
        "if center.level < N {",
    ] {
        let found = |level: u32| {
            obsolete_levels(&Tree::from_files(&[("src/a.rs", &form.replace('N', &level.to_string()))])).len()
        };
        assert_eq!([found(FLOOR), found(NEWEST)], [1, 0], "{form}");
    }
}
