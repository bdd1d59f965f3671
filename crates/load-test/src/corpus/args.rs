//! The command line of `holdfast corpus`.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap::{Args, Subcommand};

/// Makes conversation files for `holdfast load --corpus`.
#[derive(Args, Clone, Debug)]
pub struct CorpusArgs {
    /// What to do
    #[command(subcommand)]
    pub command: CorpusCommand,
}

/// What to do with a corpus.
#[derive(Subcommand, Clone, Debug)]
pub enum CorpusCommand {
    /// Convert dataset.json from the Python package chitchat-dataset into a corpus
    Convert {
        /// The dataset.json inside the package's wheel
        input: PathBuf,
        /// The corpus file to write (JSON Lines)
        output: PathBuf,
    },
}

impl CorpusArgs {
    /// Runs the command and prints a summary.
    ///
    /// # Errors
    /// A file cannot be read or written, or the input is not the expected data set.
    pub fn run(&self) -> Result<ExitCode> {
        let CorpusCommand::Convert { input, output } = &self.command;
        let file = std::fs::File::open(input).with_context(|| format!("cannot open {}", input.display()))?;
        let conversations = super::convert(std::io::BufReader::new(file))?;
        if let Some(folder) = output.parent() {
            std::fs::create_dir_all(folder)?;
        }
        super::write(output, &conversations)?;
        let turns: usize = conversations.iter().map(|conversation| conversation.turns.len()).sum();
        let mutual = conversations.iter().filter(|conversation| conversation.is_two_sided()).count();
        println!(
            "{}: {} conversations ({mutual} in which both sides speak), {turns} turns",
            output.display(),
            conversations.len()
        );
        Ok(ExitCode::SUCCESS)
    }
}
