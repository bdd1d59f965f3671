//! `holdfast flow test`: runs scripted conversations (*scenes*) against a configuration, without a server.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::Subcommand;
use holdfast_config::center::Center;
use holdfast_dry_run::scenes::play;
use holdfast_dry_run::scenes::scene::{self, Line, LineContent, Scene};
use holdfast_text::encoding;

use super::UsageError;
use crate::exit::Exit;

/// Subcommands of `flow`.
#[derive(Debug, Subcommand)]
pub enum Flow {
    /// Run scripted conversations (scenes) against the flows. Exits with 1 if the actual events differ from
    /// those that a scene expects.
    #[command(after_help = "\
A scene lists actions and, after `>`, the expected events:

  scene  A customer leaves an address at night
  begin  service=support at=2026-12-24T23:10 customer=Cora
         > Service: Where may we write to you tomorrow?
  0:20     Cora: cora@example.com
         > closed flow

Write the actions and let --write add the expected events. See docs/administration/flows.md for the syntax.")]
    Test {
        /// Contact center files; together they are the whole configuration
        #[arg(value_name = "FILES", required = true)]
        files: Vec<PathBuf>,
        /// A file of scenes, or a directory of `*.scene` files
        #[arg(long, value_name = "PATH", required = true)]
        scenes: Vec<PathBuf>,
        /// Rewrite the scene files with the actual events
        #[arg(long)]
        write: bool,
    },
}

/// Runs the scenes. Prints each scene's first difference between the actual and the expected events. Then
/// lists the flow steps that no scene reached.
///
/// # Errors
/// A file cannot be read or is invalid. The error names the line.
pub fn run(command: Flow) -> anyhow::Result<Exit> {
    let Flow::Test { files, scenes, write } = command;
    let (mut center, _) = super::center::read(&files).map_err(|findings| UsageError(findings.join("\n")))?;
    center.level = holdfast_config::center::level::NEWEST;
    let mut reached = BTreeSet::new();
    let mut differ = 0;
    let mut played = 0;
    for file in scene_files(&scenes)? {
        let bytes = std::fs::read(&file).with_context(|| file.display().to_string())?;
        let text = encoding::decode(&bytes)
            .map_err(|error| UsageError(format!("{}:{}: {}", file.display(), error.line, error.problem)))?;
        let mut all =
            scene::read(&text).map_err(|error| UsageError(format!("{}:{error}", file.display())))?;
        for scene in &mut all {
            let done = play::run_scene(&center, scene)
                .map_err(|error| UsageError(format!("{}:{error}", file.display())))?;
            reached.extend(done.entered_steps);
            played += 1;
            if write {
                scene.lines = done.lines;
            } else if let Some(difference) = first_difference(scene, &done.lines) {
                differ += 1;
                println!("{}: {}\n{difference}", file.display(), scene.title);
            }
        }
        if write {
            let new = scene::write(&all);
            if new != text {
                std::fs::write(&file, new).with_context(|| file.display().to_string())?;
                println!("wrote {}", file.display());
            }
        }
    }
    let missed = uncovered_steps(&center, &reached);
    println!("{played} scenes, {differ} differ; steps not covered: {}", missed.len());
    missed.iter().for_each(|(flow, step)| println!("  {flow}.{step}"));
    Ok(if differ == 0 { Exit::Success } else { Exit::Failed })
}

/// Lists the scene files. Each directory in `paths` is replaced with the `*.scene` files that it contains.
fn scene_files(paths: &[PathBuf]) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let is_scene = |file: &PathBuf| file.extension().is_some_and(|ending| ending == "scene");
        let entries = std::fs::read_dir(path).with_context(|| path.display().to_string())?;
        let mut within: Vec<PathBuf> =
            entries.filter_map(Result::ok).map(|entry| entry.path()).filter(is_scene).collect();
        within.sort();
        files.extend(within);
    }
    if files.is_empty() {
        let all: Vec<_> = paths.iter().map(|path| Path::display(path).to_string()).collect();
        return Err(UsageError(format!("{}: no *.scene files found", all.join(", "))).into());
    }
    Ok(files)
}

fn uncovered_steps(center: &Center, reached: &BTreeSet<(String, String)>) -> Vec<(String, String)> {
    let steps = center
        .flows
        .iter()
        .flat_map(|(name, flow)| flow.steps.iter().map(move |step| (name.clone(), step.name.clone())));
    steps.filter(|step| !reached.contains(step)).collect()
}

fn first_difference(scene: &Scene, actual: &[Line]) -> Option<String> {
    let mut at = 0;
    let mut times = Vec::new();
    for line in &scene.lines {
        at = line.at_ms.unwrap_or(at);
        times.push(at);
    }
    let wanted = scene.lines.iter().zip(times);
    let mut found = actual.iter();
    for (line, at) in wanted {
        let next = found.next();
        let same = next.is_some_and(|next| next.content == line.content && next.at_ms == Some(at));
        if !same {
            let actual = next.map_or_else(|| "nothing more".to_owned(), format_line);
            let expected = format_line(&Line { at_ms: Some(at), ..line.clone() });
            return Some(format!("  line {}: expected {expected}\n  but got {actual}", line.number));
        }
    }
    found.next().map(|more| format!("  unexpected after the last line: {}", format_line(more)))
}

fn format_line(line: &Line) -> String {
    let seconds = line.at_ms.unwrap_or_default() / 1_000;
    let (sign, text) = match &line.content {
        LineContent::Action(text) => ("", text),
        LineContent::Output(text) => ("> ", text),
    };
    format!("{}:{:02} {sign}{text}", seconds / 60, seconds % 60)
}
