//! An Apache Cassandra image for tests. It contains the jars from Maven, a minimal Java runtime, and the
//! runtime's shared libraries. Authentication is disabled, so the image must not be used in production.
//!
//! The chart's trial can use it in place of `docker.io/library/cassandra`: the entrypoint reads
//! `MAX_HEAP_SIZE` and `JVM_EXTRA_OPTS`, which must name a configuration file, and runs as any user.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::cassandra::{self, Version};
use holdfast_testkit::step;
use serde_json::json;

use super::archive::{self, Archive, Entry};
use super::{default_archive_path, linked};

/// The image's name, which must match the name in Cassandra's Kubernetes manifest.
const IMAGE_NAME: &str = "localhost/cassandra:5.0";
const CASSANDRA_HOME: &str = "/cassandra";
/// The Java heap size. A small heap leaves memory for the Holdfast nodes.
const HEAP_SIZE: &str = "384m";
const JAVA_MODULES: &str = "java.se,jdk.attach,jdk.crypto.ec,jdk.management,jdk.management.agent,jdk.naming.dns,\
                       jdk.naming.rmi,jdk.unsupported,jdk.zipfs";
/// The entrypoint's script. The shell splits `JVM_EXTRA_OPTS` into words.
const ENTRYPOINT_SCRIPT: &str = "exec /java/bin/java @/cassandra/jvm.args -Xms$MAX_HEAP_SIZE -Xmx$MAX_HEAP_SIZE \
                     -Dcassandra-foreground=yes -Dcassandra.storagedir=/var/lib/cassandra \
                     -Dcassandra.jmx.local.port=7199 $JVM_EXTRA_OPTS \
                     org.apache.cassandra.service.CassandraDaemon";

/// Builds the image unless its archive exists, and returns the archive's path.
pub fn ensure_image() -> anyhow::Result<PathBuf> {
    // Raise the number when the image changes, so that no older archive is reused.
    let out = default_archive_path("cassandra-3")?;
    if out.is_file() {
        return Ok(out);
    }
    let (java, library) = cassandra::ensure_installed(Version::V5_0)?;
    let runtime = build_java_runtime(&java, &out.with_file_name("java"))?;
    let mut entries = archive::base_entries();
    entries.extend(directory_entries(&runtime, "java")?);
    entries.extend(libraries(&runtime)?);
    let mut jars = Vec::new();
    for jar in cassandra::jars(&library)? {
        let inside =
            Path::new(CASSANDRA_HOME).join("jars").join(jar.file_name().context("a jar without a name")?);
        entries.push(Entry::file(inside.to_string_lossy().trim_start_matches('/'), &jar));
        jars.push(inside);
    }
    for which in [(1, 1), (1, 3), (2, 3), (3, 3)] {
        let files = cassandra::container_files(Path::new(CASSANDRA_HOME), &jars, HEAP_SIZE, which);
        entries.extend(files.map(|(path, text)| Entry::text(&format!("cassandra/{path}"), text)));
    }
    entries.push(Entry::text("cassandra/jvm.args", jvm_options(&jars)));
    entries.push(Entry::program("bin/sh", Path::new("/bin/sh")));
    entries.extend(linked::image_entries(&linked::libraries(&["/bin/sh".into()])?));
    entries.extend(["cassandra/data", "cassandra/tmp"].map(Entry::user_folder));
    let config = json!({
        "User": archive::USER_ID.to_string(),
        "Entrypoint": ["/bin/sh", "-c", ENTRYPOINT_SCRIPT],
        "Env": [format!("MAX_HEAP_SIZE={HEAP_SIZE}")],
    });
    let digest = Archive { name: IMAGE_NAME.to_owned(), entries, config }.write(&out)?;
    std::fs::remove_dir_all(runtime)?;
    eprintln!("    {IMAGE_NAME} is {digest}, {} MB", std::fs::metadata(&out)?.len() / 1_000_000);
    Ok(out)
}

/// A test server's JVM options without its paths, heap size and shortcuts, which the official image lacks too.
fn jvm_options(jars: &[PathBuf]) -> String {
    let [_, (_, all), _] = cassandra::container_files(Path::new(CASSANDRA_HOME), jars, HEAP_SIZE, (1, 1));
    let omitted = ["-Dcassandra", "-Xm", "-Djava.io.tmpdir", "-Djna.tmpdir", "org.apache."];
    let kept = all.lines().filter(|line| !omitted.iter().any(|start| line.starts_with(*start)));
    kept.collect::<Vec<_>>().join("\n")
}

/// Builds a Java runtime with only [`JAVA_MODULES`].
fn build_java_runtime(java: &Path, folder: &Path) -> anyhow::Result<PathBuf> {
    let settings = Command::new(java).args(["-XshowSettings:properties", "-version"]).output()?;
    let settings = String::from_utf8_lossy(&settings.stderr).into_owned();
    let home = settings.lines().find_map(|line| line.trim().strip_prefix("java.home = "));
    let mut link = Command::new(Path::new(home.context("Java does not report java.home")?).join("bin/jlink"));
    link.args([
        "--add-modules",
        JAVA_MODULES,
        "--compress=2",
        "--strip-java-debug-attributes",
        "--no-man-pages",
    ]);
    link.args(["--no-header-files", "--output"]).arg(folder);
    if folder.is_dir() {
        std::fs::remove_dir_all(folder)?;
    }
    std::fs::create_dir_all(folder.parent().unwrap_or(folder))?;
    step::run("build a minimal Java runtime for Cassandra's image", &mut link)?;
    Ok(folder.to_owned())
}

/// Entries for all files below a directory, sorted by name.
fn directory_entries(from: &Path, to: &str) -> anyhow::Result<Vec<Entry>> {
    let mut paths: Vec<_> =
        std::fs::read_dir(from)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?;
    paths.sort();
    let mut entries = Vec::new();
    for path in paths {
        let inside = format!("{to}/{}", path.file_name().unwrap_or_default().to_string_lossy());
        match path.is_dir() {
            true => entries.extend(directory_entries(&path, &inside)?),
            // Make every file executable, so that programs and libraries need not be distinguished.
            false => entries.push(Entry::program(&inside, &path)),
        }
    }
    Ok(entries)
}

/// The system libraries that Java is linked with.
fn libraries(runtime: &Path) -> anyhow::Result<Vec<Entry>> {
    let programs = [
        "bin/java",
        "lib/server/libjvm.so",
        "lib/libnio.so",
        "lib/libnet.so",
        "lib/libzip.so",
        "lib/libjava.so",
    ];
    let mut needed = linked::libraries(&programs.map(|program| runtime.join(program)))?;
    needed.retain(|path| !path.starts_with(runtime));
    Ok(linked::image_entries(&needed))
}
