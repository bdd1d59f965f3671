//! A ZIP file that is sent while it is written. Only the directory of its entries grows in memory.

use std::io::{self, Write};
use std::sync::Arc;

use bytes::Bytes;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::Time;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use parking_lot::Mutex;
use zip::result::ZipResult;
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, DateTime, ZipWriter};

use crate::http::download::BodySender;
use crate::policy::ApiState;

/// Bytes of an uploaded file's name that are kept, so that paths stay within the limit of Windows.
const NAME_BYTES_MAX: usize = 80;
const EXTENSION_BYTES_MAX: usize = 16;

type Zip = ZipWriter<StreamWriter<UnsentBytes>>;

/// Compressed bytes that wait to be sent. A writer that is dropped puts its directory here, where it stays.
#[derive(Clone, Default)]
struct UnsentBytes(Arc<Mutex<Vec<u8>>>);

impl UnsentBytes {
    fn take(&self) -> Vec<u8> {
        std::mem::take(&mut *self.0.lock())
    }
}

impl Write for UnsentBytes {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub(super) struct Archive<'a> {
    state: &'a ApiState,
    /// `None` while another thread compresses.
    zip: Option<Box<Zip>>,
    unsent: UnsentBytes,
    sender: BodySender,
    modified: DateTime,
}

impl<'a> Archive<'a> {
    pub(super) fn new(state: &'a ApiState, sender: BodySender) -> Self {
        let unsent = UnsentBytes::default();
        let zip = Some(Box::new(ZipWriter::new_stream(unsent.clone())));
        Self { state, zip, unsent, sender, modified: zip_time(state.runtime.now()).unwrap_or_default() }
    }

    pub(super) async fn start_file(
        &mut self,
        path: String,
        content: impl Into<Bytes>,
    ) -> Result<(), Problem> {
        let content: Bytes = content.into();
        let modified = self.modified;
        self.compress(move |zip| {
            // Some readers accept only deflated entries in a streamed archive.
            let options = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
            zip.start_file(path, options.compression_level(Some(1)).last_modified_time(modified))?;
            Ok(zip.write_all(&content)?)
        })
        .await
    }

    pub(super) async fn append(&mut self, content: impl Into<Bytes>) -> Result<(), Problem> {
        let content: Bytes = content.into();
        self.compress(move |zip| Ok(zip.write_all(&content)?)).await
    }

    /// Sends the directory, without which the archive cannot be opened.
    pub(super) async fn finish(mut self) -> Result<(), Problem> {
        let zip = self.zip.take().ok_or(Code::Internal)?;
        self.state.run_blocking(move || zip.finish().map(drop)).await?.map_err(internal)?;
        self.sender.finish(&self.unsent.take()).await.then_some(()).ok_or_else(disconnected)
    }

    async fn compress(
        &mut self,
        write: impl FnOnce(&mut Zip) -> ZipResult<()> + Send + 'static,
    ) -> Result<(), Problem> {
        let mut zip = self.zip.take().ok_or(Code::Internal)?;
        self.zip =
            Some(self.state.run_blocking(move || write(&mut zip).map(|()| zip)).await?.map_err(internal)?);
        self.sender.send(&self.unsent.take()).await.then_some(()).ok_or_else(disconnected)
    }
}

pub(super) fn internal(error: impl std::fmt::Display) -> Problem {
    Problem { detail: error.to_string().into(), ..Code::Internal.into() }
}

fn disconnected() -> Problem {
    Problem { detail: "the client disconnected or stopped reading".into(), ..Code::Unknown.into() }
}

fn zip_time(now: Time) -> Option<DateTime> {
    let at = TimeZone::UTC.to_datetime(Timestamp::from_millisecond(now.0.try_into().ok()?).ok()?);
    let [month, day, hour, minute, second] =
        [at.month(), at.day(), at.hour(), at.minute(), at.second()].map(i8::unsigned_abs);
    DateTime::from_date_and_time(at.year().unsigned_abs(), month, day, hour, minute, second).ok()
}

/// An uploaded file's name, reduced to what is safe on every file system and in a link. The caller puts a number
/// before it, so it is unique and never a reserved name.
pub(super) fn safe_name(name: &str) -> String {
    let is_safe = |character: char| character.is_alphanumeric() || "-_.".contains(character);
    let name: String =
        name.chars().map(|character| if is_safe(character) { character } else { '_' }).collect();
    let name = name.trim_end_matches('.');
    let dot = name.rfind('.').filter(|dot| name.len() - dot <= EXTENSION_BYTES_MAX);
    let (stem, extension) = name.split_at(dot.unwrap_or(name.len()));
    let stem = &stem[..stem.floor_char_boundary(NAME_BYTES_MAX - extension.len())];
    format!("{}{extension}", stem.replace('.', "_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_cannot_leave_their_folder_and_keep_their_extension() {
        for (name, safe) in [
            ("../../etc/passwd.txt", "______etc_passwd.txt"),
            ("C:\\Rechnung \"März\"?.pdf", "C__Rechnung__März__.pdf"),
            ("photo\u{202e}gpj.exe...", "photo_gpj.exe"),
            ("..", ""),
        ] {
            assert_eq!(safe_name(name), safe);
        }
        assert_eq!(safe_name(&format!("{}.jpeg", "ä".repeat(200))), format!("{}.jpeg", "ä".repeat(37)));
    }
}
