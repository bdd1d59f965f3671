//! The desk of somebody who follows a document word by word: a folder, the programs that it names, and one shell for all of its
//! commands. A block of commands that is marked `sh` is run by a test as it stands.

use std::path::{Path, PathBuf};

use holdfast_testkit::programs;

use super::node::run;

/// Who asks what nodes refuse notices it: `curl` by itself ends well whatever the answer is.
const CURL: &str = "#!/bin/sh\nPATH=${PATH#*:} exec curl --fail-with-body --show-error \"$@\"\n";

/// The programs that documents use and a machine may lack.
const OPTIONAL: [&str; 3] = ["curl", "jq", "openssl"];

/// A folder with programs of its own.
pub struct Desk {
    folder: tempfile::TempDir,
    variables: Vec<(String, String)>,
}

impl Desk {
    /// With `holdfast` and `curl`.
    pub fn new() -> Self {
        let desk = Self { folder: tempfile::tempdir().expect("a folder"), variables: Vec::new() };
        std::fs::create_dir(desk.programs()).expect("a folder");
        desk.program("holdfast", &format!("#!/bin/sh\nexec '{}' \"$@\"\n", super::binary()));
        desk.program("curl", CURL);
        desk
    }

    /// Where its files are.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    fn programs(&self) -> PathBuf {
        self.folder.path().join("programs")
    }

    /// One more program, as the text of a script.
    pub fn program(&self, name: &str, text: &str) {
        use std::os::unix::fs::PermissionsExt as _;
        let path = self.programs().join(name);
        std::fs::write(&path, text).expect("written");
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o755)).expect("made a program");
    }

    /// With a variable that the commands know.
    pub fn set(mut self, name: &str, value: &str) -> Self {
        self.variables.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Runs commands, of which none may fail. Skips them and returns false if they need a missing program.
    pub async fn runs(&self, commands: &str) -> bool {
        if OPTIONAL.iter().any(|program| commands.contains(program) && !programs::available(program)) {
            return false;
        }
        let path = format!("{}:{}", self.programs().display(), std::env::var("PATH").unwrap_or_default());
        let mut bash = holdfast_testkit::node::command("bash");
        bash.args(["-euxo", "pipefail", "-c", commands]).current_dir(self.folder());
        bash.env("PATH", path).envs(self.variables.iter().cloned());
        let output = run(bash).await;
        let said = [output.stdout, output.stderr].map(|said| String::from_utf8_lossy(&said).into_owned());
        assert!(output.status.success(), "{commands}\n---\n{}", said.join("\n---\n"));
        true
    }

    /// Runs every block of a document that is marked `sh`, with what is the reader's own instead of the examples.
    /// Returns false if they were skipped.
    pub async fn follows(&self, document: &str, own: &[(&str, &str)]) -> bool {
        let mut commands = String::new();
        for block in document.split("\n```sh\n").skip(1) {
            commands.push_str(block.split("```").next().unwrap_or_default());
        }
        for (example, own) in own {
            assert!(commands.contains(example), "no command has {example}");
            commands = commands.replace(example, own);
        }
        self.runs(&commands).await
    }
}
