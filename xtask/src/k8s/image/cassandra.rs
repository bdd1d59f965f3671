//! An image of Apache Cassandra for tests: its jars from Maven, the parts of Java that it needs, and the few libraries of
//! those. Small and open to everybody who reaches it: never for real conversations.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::cassandra::{self, Version};
use serde_json::json;

use super::archive::{self, Archive, Entry};
use super::{linked, place};
use crate::step;

/// Its name; the manifest has it, too.
const NAME: &str = "localhost/cassandra:5.0";
/// Everything of ours in it.
const HOME: &str = "/cassandra";
/// One server is enough for tests; the smallest sensible heap leaves room for nodes.
const HEAP: &str = "384m";
/// What Cassandra and its libraries use of Java.
const MODULES: &str = "java.se,jdk.attach,jdk.crypto.ec,jdk.management,jdk.management.agent,jdk.naming.dns,\
                       jdk.naming.rmi,jdk.unsupported,jdk.zipfs";

/// Makes it, and returns the archive; one that is there is taken as it is.
pub fn make() -> anyhow::Result<PathBuf> {
    let out = place("cassandra")?;
    if out.is_file() {
        return Ok(out);
    }
    let (java, library) = cassandra::ensure(Version::V5_0)?;
    let runtime = runtime(&java, &out.with_file_name("java"))?;
    let mut entries = archive::ground();
    entries.extend(copy(&runtime, "java")?);
    entries.extend(libraries(&runtime)?);
    let mut jars = Vec::new();
    for jar in cassandra::jars(&library)? {
        let inside = Path::new(HOME).join("jars").join(jar.file_name().context("a jar without a name")?);
        entries.push(Entry::file(inside.to_string_lossy().trim_start_matches('/'), &jar));
        jars.push(inside);
    }
    for which in [(1, 1), (1, 3), (2, 3), (3, 3)] {
        let files = cassandra::packed(Path::new(HOME), &jars, HEAP, which);
        entries.extend(files.map(|(path, text)| Entry::text(&format!("cassandra/{path}"), text)));
    }
    entries.extend(["cassandra/data", "cassandra/tmp"].map(Entry::data));
    let config = json!({
        "User": archive::USER.to_string(),
        "Entrypoint": ["/java/bin/java"],
        "Cmd": [format!("@{HOME}/of-1/cassandra-0.args")],
    });
    let digest = Archive { name: NAME.to_owned(), entries, config }.write(&out)?;
    std::fs::remove_dir_all(runtime)?;
    eprintln!("    {NAME} is {digest}, {} MB", std::fs::metadata(&out)?.len() / 1_000_000);
    Ok(out)
}

/// A Java of only what is used.
fn runtime(java: &Path, folder: &Path) -> anyhow::Result<PathBuf> {
    let said = Command::new(java).args(["-XshowSettings:properties", "-version"]).output()?;
    let said = String::from_utf8_lossy(&said.stderr).into_owned();
    let home = said.lines().find_map(|line| line.trim().strip_prefix("java.home = "));
    let mut link = Command::new(Path::new(home.context("Java does not say where it is")?).join("bin/jlink"));
    link.args(["--add-modules", MODULES, "--compress=2", "--strip-java-debug-attributes", "--no-man-pages"]);
    link.args(["--no-header-files", "--output"]).arg(folder);
    if folder.is_dir() {
        std::fs::remove_dir_all(folder)?;
    }
    std::fs::create_dir_all(folder.parent().unwrap_or(folder))?;
    step::run("a small Java for Cassandra's image", &mut link)?;
    Ok(folder.to_owned())
}

/// Everything below a folder, in the order of names.
fn copy(from: &Path, to: &str) -> anyhow::Result<Vec<Entry>> {
    let mut paths: Vec<_> =
        std::fs::read_dir(from)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?;
    paths.sort();
    let mut entries = Vec::new();
    for path in paths {
        let inside = format!("{to}/{}", path.file_name().unwrap_or_default().to_string_lossy());
        match path.is_dir() {
            true => entries.extend(copy(&path, &inside)?),
            // Programs and libraries alike: nothing in it is secret.
            false => entries.push(Entry::program(&inside, &path)),
        }
    }
    Ok(entries)
}

/// The libraries of the system that Java is linked with.
fn libraries(runtime: &Path) -> anyhow::Result<Vec<Entry>> {
    let programs = [
        "bin/java",
        "lib/server/libjvm.so",
        "lib/libnio.so",
        "lib/libnet.so",
        "lib/libzip.so",
        "lib/libjava.so",
    ];
    let mut wanted = linked::libraries(&programs.map(|program| runtime.join(program)))?;
    wanted.retain(|path| !path.starts_with(runtime));
    Ok(linked::entries(&wanted))
}
