//! Streams the lines of a file. A file in another format gets one error, instead of one for each line.

use std::fs::File;
use std::io::{self, BufReader, Read};
use std::path::Path;

use encoding_rs_io::DecodeReaderBytesBuilder;
use holdfast_text::encoding;
use serde_json::Value;

use super::ChatError;
use super::format::Chat;
use crate::archive::{read_line, trim_line};

pub(super) const LINE_BYTES_MAX: usize = 16 << 20;
/// A file is in another format if none of its first lines resembles a conversation.
const PROBED_LINES: usize = 100;

struct Line {
    number: u64,
    chat: Result<Chat, ChatError>,
    resembles_chat: bool,
}

struct Lines {
    /// `None` after an error.
    input: Option<BufReader<Box<dyn Read>>>,
    number: u64,
    has_content: bool,
}

pub(super) fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Each line's place and conversation, or one error for the whole file.
pub(super) fn read_chats(path: &Path) -> Box<dyn Iterator<Item = (String, Result<Chat, ChatError>)>> {
    let name = if is_stdin(path) { "standard input".to_owned() } else { path.display().to_string() };
    match open(path).map_err(ChatError::Io).and_then(probe) {
        Ok(lines) => Box::new(lines.map(move |line| (format!("{name}, line {}", line.number), line.chat))),
        Err(error) => Box::new(std::iter::once((name, Err(error)))),
    }
}

/// Decodes UTF-16, which Windows PowerShell writes. Anything else must be UTF-8.
fn open(path: &Path) -> io::Result<Lines> {
    let file: Box<dyn Read> =
        if is_stdin(path) { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let text: Box<dyn Read> = Box::new(DecodeReaderBytesBuilder::new().utf8_passthru(true).build(file));
    Ok(Lines { input: Some(BufReader::with_capacity(64 << 10, text)), number: 0, has_content: false })
}

fn probe(mut lines: Lines) -> Result<impl Iterator<Item = Line>, ChatError> {
    let mut first = Vec::new();
    while let Some(line) = lines.next().filter(|_| first.len() < PROBED_LINES) {
        let resembles_chat = line.resembles_chat;
        first.push(line);
        if resembles_chat {
            return Ok(first.into_iter().chain(lines));
        }
    }
    Err(match first.into_iter().next() {
        Some(Line { chat: Err(error @ (ChatError::Io(_) | ChatError::Format(_))), .. }) => error,
        Some(Line { chat: Err(error), number, .. }) => ChatError::Format(format!("line {number}: {error}")),
        Some(Line { chat: Ok(_), .. }) | None => ChatError::Empty,
    })
}

impl Iterator for Lines {
    type Item = Line;

    fn next(&mut self) -> Option<Line> {
        let error = loop {
            self.number += 1;
            let line = match read_line(self.input.as_mut()?, LINE_BYTES_MAX) {
                Ok(line) => line?,
                Err(error) => break error.into(),
            };
            match trim_line(&line) {
                [] if line.len() <= LINE_BYTES_MAX => {}
                [b'[', ..] if !self.has_content => {
                    break ChatError::Format("it is a JSON array, which `jq -c '.[]'` splits".to_owned());
                }
                _ => {
                    self.has_content = true;
                    let value = parse(&line);
                    let resembles_chat = value.as_ref().is_ok_and(resembles_chat);
                    let chat = value.and_then(Chat::from_json);
                    return Some(Line {
                        number: self.number,
                        resembles_chat: resembles_chat || chat.is_ok(),
                        chat,
                    });
                }
            }
        };
        self.input = None;
        Some(Line { number: self.number, chat: Err(error), resembles_chat: false })
    }
}

fn parse(line: &[u8]) -> Result<Value, ChatError> {
    if line.len() > LINE_BYTES_MAX {
        return Err(ChatError::TooLarge);
    }
    let text = encoding::decode(trim_line(line)).map_err(|error| ChatError::Encoding(error.problem))?;
    serde_json::from_str(&text).map_err(|error| {
        let problem = error.to_string().split(" at line ").next().unwrap_or_default().to_owned();
        ChatError::Json { column: error.column(), problem }
    })
}

/// Some vendors' conversations have `messages` too, but with other fields.
fn resembles_chat(line: &Value) -> bool {
    let message = &line["messages"][0];
    ["error", "skip"].iter().any(|field| line[field].is_string())
        || ["at", "from"].iter().any(|field| message.get(field).is_some())
}
