//! Runs the commands of a documentation page as a reader would: unchanged, in one shell and in a temporary
//! folder. Only code blocks that are marked `sh` are run.

use std::path::{Path, PathBuf};

use holdfast_testkit::programs;

use super::node::run;

/// A wrapper that makes `curl` fail on an HTTP error status. By default, `curl` ignores the status.
const CURL_WRAPPER: &str = "#!/bin/sh\nPATH=${PATH#*:} exec curl --fail-with-body --show-error \"$@\"\n";

const OPTIONAL_PROGRAMS: [&str; 3] = ["curl", "jq", "openssl"];

/// A temporary working directory, with scripts that take precedence on the `PATH`.
pub struct Shell {
    folder: tempfile::TempDir,
    variables: Vec<(String, String)>,
}

impl Shell {
    /// A directory with wrappers for `holdfast` and `curl`.
    pub fn new() -> Self {
        let shell = Self { folder: tempfile::tempdir().expect("a folder"), variables: Vec::new() };
        std::fs::create_dir(shell.programs_dir()).expect("a folder");
        shell.add_script("holdfast", &format!("#!/bin/sh\nexec '{}' \"$@\"\n", super::binary()));
        shell.add_script("curl", CURL_WRAPPER);
        shell
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    fn programs_dir(&self) -> PathBuf {
        self.folder.path().join("programs")
    }

    pub fn add_script(&self, name: &str, text: &str) {
        use std::os::unix::fs::PermissionsExt as _;
        let path = self.programs_dir().join(name);
        std::fs::write(&path, text).expect("the script must be writable");
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o755)).expect("chmod must succeed");
    }

    pub fn env(mut self, name: &str, value: &str) -> Self {
        self.variables.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Runs shell commands, and panics if any command fails. If a required program is not installed, runs
    /// nothing and returns false.
    pub async fn run(&self, commands: &str) -> bool {
        if OPTIONAL_PROGRAMS
            .iter()
            .any(|program| commands.contains(program) && !programs::is_available(program))
        {
            return false;
        }
        let path = format!("{}:{}", self.programs_dir().display(), std::env::var("PATH").unwrap_or_default());
        let mut bash = holdfast_testkit::node::command("bash");
        bash.args(["-euxo", "pipefail", "-c", commands]).current_dir(self.folder());
        bash.env("PATH", path).envs(self.variables.iter().cloned());
        let output = run(bash).await;
        let printed =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        assert!(output.status.success(), "{commands}\n---\n{}", printed.join("\n---\n"));
        true
    }

    /// Runs every `sh` block of a document. The parameter `own` maps the document's example values to the
    /// test's values. Returns false if the blocks were skipped.
    pub async fn run_document(&self, document: &str, own: &[(&str, &str)]) -> bool {
        let mut commands = String::new();
        for block in document.split("\n```sh\n").skip(1) {
            commands.push_str(block.split("```").next().unwrap_or_default());
        }
        for (example, own) in own {
            assert!(commands.contains(example), "expected a command that contains {example}");
            commands = commands.replace(example, own);
        }
        self.run(&commands).await
    }
}
