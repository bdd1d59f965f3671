//! Reads `multipart/form-data` incrementally. Everything except file content counts against the limit of an
//! ordinary request. Never holds a whole file.

use std::convert::Infallible;
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;

use axum::body::{Body, BodyDataStream, Bytes};
use axum::http::{HeaderMap, header};
use futures_util::{FutureExt as _, StreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REQUEST_BYTES_MAX;
use multer::{Field, Multipart};
use parking_lot::Mutex;

const CHUNK_BYTES: usize = 64 * 1024;

/// The boundary, if the body is a multipart form.
pub fn boundary(headers: &HeaderMap) -> Option<String> {
    multer::parse_boundary(headers.get(header::CONTENT_TYPE)?.to_str().ok()?).ok()
}

/// A form that is being read.
pub struct Parser {
    multipart: Multipart<'static>,
    input: Input,
    part_count: usize,
    pub text_fields: Vec<(String, String)>,
}

/// A file part whose content has not been read yet.
pub struct FilePart(Field<'static>);

impl FilePart {
    /// The file's name.
    pub fn name(&self) -> &str {
        self.0.file_name().unwrap_or_default()
    }
}

/// Feeds multer one chunk whenever it cannot continue. Given the body directly, it would copy everything that
/// is available into its own buffer.
struct Input {
    body: BodyDataStream,
    unread: Bytes,
    inbox: Arc<Mutex<Inbox>>,
    /// Bytes fed that were not file content.
    overhead_bytes: usize,
}

#[derive(Default)]
struct Inbox {
    chunk: Option<Bytes>,
    has_ended: bool,
}

impl Parser {
    /// Reads nothing yet.
    pub fn new(boundary: &str, body: Body) -> Self {
        let inbox = Arc::<Mutex<Inbox>>::default();
        let input = Input {
            body: body.into_data_stream(),
            unread: Bytes::new(),
            inbox: inbox.clone(),
            overhead_bytes: 0,
        };
        let chunks = stream::poll_fn(move |_| {
            let mut inbox = inbox.lock();
            match inbox.chunk.take() {
                Some(chunk) => Poll::Ready(Some(Ok::<_, Infallible>(chunk))),
                None if inbox.has_ended => Poll::Ready(None),
                // `Input::drive` polls again after it has filled the inbox.
                None => Poll::Pending,
            }
        });
        Self { multipart: Multipart::new(chunks, boundary), input, part_count: 0, text_fields: Vec::new() }
    }

    /// Collects text fields up to the next file, or to the end of the form.
    pub async fn next_file(&mut self) -> Result<Option<FilePart>, Problem> {
        while let Some(part) = self.input.drive(self.multipart.next_field()).await? {
            self.part_count += 1;
            if self.part_count > FIELDS_MAX {
                return Err(too_many_fields());
            }
            // Browsers send an empty name for a file input that was left empty.
            if part.file_name().is_some_and(|name| !name.is_empty()) {
                return Ok(Some(FilePart(part)));
            }
            let name = part.name().unwrap_or_default().to_owned();
            self.text_fields.push((name, self.input.drive(part.text()).await?));
        }
        Ok(None)
    }

    /// Skips a file and returns its size.
    pub async fn skip(&mut self, mut file: FilePart) -> Result<u64, Problem> {
        let mut bytes = 0;
        while let Some(chunk) = self.input.next_file_chunk(&mut file).await? {
            bytes += chunk.len() as u64;
        }
        Ok(bytes)
    }

    /// The next chunk of a file.
    pub async fn next_chunk(&mut self, file: &mut FilePart) -> Result<Option<Bytes>, Problem> {
        self.input.next_file_chunk(file).await
    }

    /// Takes the unread rest of the request, unless it has ended.
    pub fn take_unread_body(&mut self) -> Option<BodyDataStream> {
        let has_ended = self.input.inbox.lock().has_ended;
        (!has_ended).then(|| std::mem::replace(&mut self.input.body, Body::empty().into_data_stream()))
    }

    /// Streams a file. The stream fails if the form ends before the file does.
    pub fn stream(self, file: FilePart) -> Body {
        let chunks = stream::try_unfold((self.input, file), |(mut input, mut file)| async move {
            let chunk =
                input.next_file_chunk(&mut file).await.map_err(|problem| problem.detail.into_owned())?;
            Ok::<_, String>(chunk.map(|chunk| (chunk, (input, file))))
        });
        Body::from_stream(chunks.fuse())
    }
}

impl Input {
    async fn next_file_chunk(&mut self, file: &mut FilePart) -> Result<Option<Bytes>, Problem> {
        let chunk = self.drive(file.0.chunk()).await?;
        self.overhead_bytes = self.overhead_bytes.saturating_sub(chunk.as_ref().map_or(0, Bytes::len));
        Ok(chunk)
    }

    async fn drive<T>(&mut self, step: impl Future<Output = multer::Result<T>>) -> Result<T, Problem> {
        let mut step = pin!(step);
        loop {
            if let Some(result) = step.as_mut().now_or_never() {
                return result.map_err(|_| malformed());
            }
            self.feed().await?;
        }
    }

    async fn feed(&mut self) -> Result<(), Problem> {
        if self.inbox.lock().has_ended {
            return Err(malformed());
        }
        if self.overhead_bytes > REQUEST_BYTES_MAX {
            return Err(Problem::too_large("body", REQUEST_BYTES_MAX as u64));
        }
        while self.unread.is_empty() {
            let Some(chunk) = self.body.next().await else {
                self.inbox.lock().has_ended = true;
                return Ok(());
            };
            self.unread = chunk.map_err(|_| Code::BodyIncomplete)?;
        }
        let chunk = self.unread.split_to(self.unread.len().min(CHUNK_BYTES));
        self.overhead_bytes += chunk.len();
        self.inbox.lock().chunk = Some(chunk);
        Ok(())
    }
}

fn malformed() -> Problem {
    Problem { detail: "The body is not valid multipart/form-data.".into(), ..Code::Malformed.into() }
}

/// The maximum number of fields in one request. It is several times the number of userdata keys that a
/// conversation can store.
pub(crate) const FIELDS_MAX: usize = 500;

pub(crate) fn too_many_fields() -> Problem {
    let detail = format!("The request has too many fields: the limit is {FIELDS_MAX}.");
    Problem { limit: Some(FIELDS_MAX as u64), ..Problem::field(Code::TooLarge, "body", detail) }
}
