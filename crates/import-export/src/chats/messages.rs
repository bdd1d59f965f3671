//! Checks the messages of a line, and reads their times, texts and files.

use std::fs;
use std::io::{self, BufRead as _, BufReader, ErrorKind};
use std::path::{Component, Path, PathBuf};

use holdfast_base::types::Time;
use holdfast_mail::html::{PlainText, to_text};
use holdfast_text::normalize::multiline;
use jiff::Timestamp;
use sha2::{Digest as _, Sha256};

use super::format::{self, At, Author, Chat, Sender};
use super::{ChatError, Dropped, Report, Settings, invalid};
use crate::conversation::PLAUSIBLE_TIMES;

const UNKNOWN_TYPE: &str = "application/octet-stream";
const PATH_OUTSIDE_DIR: &str = "must be relative, and must not leave the directory of --files";

/// A message that has a text or a file.
pub(super) struct Message<'a> {
    pub at: Time,
    pub from: Sender,
    pub author: Option<&'a Author>,
    pub is_internal: bool,
    pub text: String,
    pub files: Vec<File<'a>>,
}

pub(super) struct File<'a> {
    pub name: &'a str,
    pub mime: &'a str,
    pub bytes: u64,
    /// `None` if it appears as deleted.
    pub content: Option<Content>,
}

pub(super) struct Content {
    pub path: PathBuf,
    pub sha256: [u8; 32],
}

/// At least one message, with ascending times.
pub(super) fn read<'a>(
    chat: &'a Chat,
    settings: &Settings,
    report: &mut Report,
) -> Result<Vec<Message<'a>>, ChatError> {
    let mut messages = Vec::new();
    let mut at = Time(0);
    for (index, message) in chat.messages.iter().enumerate() {
        let field = |name: &str| format!("messages[{index}].{name}");
        at = at.max(parse_time(&message.at).map_err(|problem| invalid(field("at"), problem))?);
        if message.from == Sender::Agent && message.internal.is_none() {
            return Err(invalid(field("internal"), "must be true or false in an agent's message"));
        }
        let PlainText { text, is_truncated: is_cut, mut images } =
            plain_text(message).map_err(|problem| invalid(field("html"), problem))?;
        report.truncated_texts += u64::from(is_cut);
        let mut files = Vec::new();
        for (index, given) in message.files.iter().flatten().enumerate() {
            let failed = |error| invalid(field(&format!("files[{index}].path")), error);
            files.push(read_file(given, settings, report).map_err(failed)?);
            images.remove(given.url.as_deref().unwrap_or_default());
        }
        files.extend(images.iter().map(|_| File {
            name: "image",
            mime: UNKNOWN_TYPE,
            bytes: 0,
            content: None,
        }));
        if text.is_empty() && files.is_empty() {
            report.summary.count_dropped(Dropped::EmptyMessage);
            continue;
        }
        let author = message.author.as_ref();
        let is_internal = message.internal == Some(true);
        messages.push(Message { at, from: message.from, author, is_internal, text, files });
    }
    if messages.is_empty() {
        return Err(invalid("messages", "must have a message with a text or a file"));
    }
    Ok(messages)
}

fn parse_time(at: &At) -> Result<Time, &'static str> {
    let milliseconds = match at {
        At::Seconds(seconds) if PLAUSIBLE_TIMES.contains(&Time(*seconds as u64)) => {
            return Err("must be in Unix seconds, not milliseconds");
        }
        At::Seconds(seconds) => (seconds * 1_000.0).round() as i64,
        At::Text(text) => text.trim().parse().map(Timestamp::as_millisecond).map_err(
            |_| "must be RFC 3339 with an offset, such as 2024-05-01T09:30:00Z, or Unix seconds as a number",
        )?,
    };
    let time = u64::try_from(milliseconds).ok().map(Time).filter(|time| PLAUSIBLE_TIMES.contains(time));
    time.ok_or("must be between the years 1995 and 2200")
}

/// Empty if it has only whitespace.
fn plain_text(message: &format::Message) -> Result<PlainText, String> {
    let text = multiline(message.text.as_deref().unwrap_or_default());
    let has_text = !text.trim().is_empty();
    match message.html.as_deref().filter(|html| !html.is_empty()) {
        Some(_) if has_text => Err("must be absent if the message has `text`".to_owned()),
        Some(html) => {
            let plain = to_text(html).map_err(|error| error.to_string())?;
            Ok(PlainText { text: multiline(&plain.text).trim().to_owned(), ..plain })
        }
        None if has_text => Ok(PlainText { text: text.into_owned(), ..PlainText::default() }),
        None => Ok(PlainText::default()),
    }
}

fn read_file<'a>(given: &'a format::File, settings: &Settings, report: &mut Report) -> io::Result<File<'a>> {
    // Programs may save a download under its name, so it must not be a path.
    let name = given.name.rsplit(['/', '\\']).next().filter(|name| !name.trim_matches(['.', ' ']).is_empty());
    let name = name.unwrap_or("file");
    let mime = given.mime.as_deref().unwrap_or(UNKNOWN_TYPE);
    let deleted = File { name, mime, bytes: given.bytes.unwrap_or(0), content: None };
    let Some(path) = given.path.as_deref().filter(|path| !path.is_empty()).map(Path::new) else {
        return Ok(deleted);
    };
    if !stays_below(path) {
        return Err(io::Error::other(PATH_OUTSIDE_DIR));
    }
    let Some(directory) = &settings.files_dir else { return Ok(deleted) };
    let Some(path) = locate(directory, path)? else {
        report.missing_files += 1;
        return Ok(deleted);
    };
    let mut input = BufReader::new(fs::File::open(&path)?);
    let mut hash = Sha256::new();
    let mut bytes = 0;
    while let length @ 1.. = input.fill_buf()?.len() {
        hash.update(input.buffer());
        input.consume(length);
        bytes += length as u64;
    }
    let mime = (settings.detect_type)(name, &path)?;
    Ok(File { name, mime, bytes, content: Some(Content { path, sha256: hash.finalize().into() }) })
}

fn stays_below(path: &Path) -> bool {
    let step = |depth: usize, component| match component {
        Component::Normal(_) => Some(depth + 1),
        Component::CurDir => Some(depth),
        Component::ParentDir => depth.checked_sub(1),
        Component::RootDir | Component::Prefix(_) => None,
    };
    path.components().try_fold(0, step).is_some()
}

/// The file's real path, below the canonical `directory`; `None` if it is missing or empty.
fn locate(directory: &Path, path: &Path) -> io::Result<Option<PathBuf>> {
    let path = match directory.join(path).canonicalize() {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            return Ok(None);
        }
        path => path?,
    };
    if !path.starts_with(directory) {
        return Err(io::Error::other(PATH_OUTSIDE_DIR));
    }
    let found = fs::metadata(&path)?;
    if !found.is_file() {
        return Err(io::Error::other("must name a regular file"));
    }
    Ok((found.len() > 0).then_some(path))
}
