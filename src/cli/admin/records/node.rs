//! One run of `holdfast records` over HTTP. Requests are retried, so a takeover or a restart does not end it.

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::path::Path;
use std::pin::Pin;
use std::task::{Context, Poll};

use anyhow::Context as _;
use aws_lc_rs::digest;
use bytes::Bytes;
use holdfast_base::types::SessionId;
use holdfast_base::types::file::FileId;
use holdfast_import_export::api::{
    Action, Batch, BatchResults, EntryResult, ExportPage, NewRecordsRun, RecordsRun, RecordsRunEnd,
};
use holdfast_import_export::archive::Filter;
use holdfast_import_export::client::{self, TransferError};
use holdfast_import_export::entry::Section;
use http_body::Frame;
use reqwest::{Method, RequestBuilder, header};

use crate::cli::Remote;
use crate::cli::admin::retry::{error_code, is_temporary, with_retries};
use crate::cli::remote::{ErrorResponse, NodeClient};
use crate::exit::Exit;

const RECORDS_PATH: &str = "/v1/admin/records";

const READ_CHUNK_BYTES: u64 = 256 << 10;

pub(super) struct Run {
    node: NodeClient,
    started: RecordsRun,
    mask: bool,
    /// Whether uploads are subject to the file rules and the virus scanner.
    pub checks_files: bool,
}

impl Run {
    /// A node that cannot be reached at the start is an error at once.
    pub async fn start(remote: &Remote, action: Action, mask: bool) -> anyhow::Result<Self> {
        let node = NodeClient::for_downloads(&remote.ops, remote.key_file.as_deref())?;
        let path = format!("{RECORDS_PATH}/runs");
        let request = NewRecordsRun { action };
        let is_waiting = |error: &anyhow::Error| error.is::<ErrorResponse>() && is_temporary(error);
        let started = with_retries(is_waiting, || node.post(&path, &request)).await?;
        Ok(Self { node, started, mask, checks_files: false })
    }

    /// Identifies the store of the node.
    pub fn store_id(&self) -> &str {
        &self.started.store
    }

    /// Reports the totals for the audit log, and returns the exit code.
    pub async fn finish(&self, entries: u64, problems: u64) -> anyhow::Result<Exit> {
        let end = RecordsRunEnd { entries, problems };
        let send = || self.node.send(self.request(Method::POST, "runs/finish", &[]).json(&end));
        with_retries(is_temporary, send)
            .await
            .context("cannot record the end of the run in the audit log")?;
        Ok(if problems == 0 { Exit::Success } else { Exit::Failed })
    }

    fn request(&self, method: Method, path: &str, query: &[(&str, &str)]) -> RequestBuilder {
        let query = [query, &[("run", self.started.run.as_str())]].concat();
        self.node.request(method, &format!("{RECORDS_PATH}/{path}"), &query)
    }

    async fn download_to(&self, (session, file): (SessionId, FileId), to: &Path) -> anyhow::Result<()> {
        let mut response =
            self.node.send(self.request(Method::GET, &format!("files/{session}/{file}"), &[])).await?;
        let context = || format!("cannot write {}", to.display());
        let mut out = File::create(to).with_context(context)?;
        let mut hash = digest::Context::new(&digest::SHA256);
        while let Some(chunk) = response.chunk().await? {
            hash.update(&chunk);
            out.write_all(&chunk).with_context(context)?;
        }
        if hash.finish().as_ref() != file.sha256 {
            eprintln!(
                "{}: the file store's copy does not match its checksum, so an import will reject it",
                to.display()
            );
        }
        out.sync_all().with_context(context)
    }
}

impl client::Node for Run {
    async fn export_page(
        &self,
        section: Section,
        filter: &Filter,
        cursor: Option<&str>,
    ) -> Result<ExportPage, TransferError> {
        let [from, to] = [filter.from, filter.to].map(|at| at.map(|at| at.to_string()));
        let query = [
            ("from", from.as_deref()),
            ("to", to.as_deref()),
            ("service", filter.service.as_deref()),
            ("cursor", cursor),
        ];
        let query: Vec<_> = query.into_iter().filter_map(|(name, value)| Some((name, value?))).collect();
        let path = format!("sections/{}", section.name());
        let get =
            || async { Ok(self.node.send(self.request(Method::GET, &path, &query)).await?.json().await?) };
        with_retries(is_temporary, get).await.map_err(node_error)
    }

    async fn import(&self, batch: &Batch) -> Result<Vec<EntryResult>, TransferError> {
        let body = Bytes::from(serde_json::to_vec(batch).map_err(|error| node_error(error.into()))?);
        let post = || async {
            let request =
                self.request(Method::POST, "entries", &[("mask", if self.mask { "true" } else { "false" })]);
            let request = request.header(header::CONTENT_TYPE, "application/json").body(body.clone());
            Ok(self.node.send(request).await?.json::<BatchResults>().await?.results)
        };
        with_retries(is_temporary, post).await.map_err(node_error)
    }

    async fn download(&self, file: (SessionId, FileId), to: &Path) -> Result<bool, TransferError> {
        match with_retries(is_temporary, || self.download_to(file, to)).await {
            Ok(()) => Ok(true),
            Err(error) if error_code(&error) == "no_file" => Ok(false),
            Err(error) => Err(node_error(error)),
        }
    }

    async fn upload(
        &self,
        (session, file): (SessionId, FileId),
        from: &Path,
    ) -> Result<Option<String>, TransferError> {
        let check = self.checks_files.then_some(("check", "true"));
        let put = || async {
            let body = reqwest::Body::wrap(FileBody(File::open(from).context("cannot read the file")?));
            let request = self.request(Method::PUT, &format!("files/{session}/{file}"), check.as_slice());
            self.node.send(request.header(header::CONTENT_TYPE, "application/octet-stream").body(body)).await
        };
        match with_retries(is_temporary, put).await {
            Ok(_) => Ok(None),
            Err(error) if is_temporary(&error) || error_code(&error) == "store_full" => {
                Err(node_error(error))
            }
            Err(error) => Ok(Some(format!("{error:#}"))),
        }
    }
}

fn node_error(error: anyhow::Error) -> TransferError {
    TransferError::Node(format!("{error:#}"))
}

struct FileBody(File);

impl http_body::Body for FileBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let mut chunk = Vec::new();
        let read = (&self.0).take(READ_CHUNK_BYTES).read_to_end(&mut chunk);
        Poll::Ready(read.map(|bytes| (bytes > 0).then(|| Frame::data(chunk.into()))).transpose())
    }
}
