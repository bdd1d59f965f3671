//! `holdfast store copy`: copies a stopped store row by row, with its files.
//!
//! Until the copy is verified, the target's cluster row is a placeholder on which no node starts. It holds the
//! digest of the source, so a repeated run never mixes two states of that source.

mod stores;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use bytes::Bytes;
use clap::Args;
use futures_util::stream::{self, Stream};
use futures_util::{StreamExt as _, TryStreamExt as _};
use holdfast_decision_log::is_log_row;
use holdfast_encryption::rows::RowCipher;
use holdfast_files::transfer::Contents;
use holdfast_files::{FileCopy, is_file_row};
use holdfast_runtime::SystemRuntime;
use holdfast_shard::generation;
use holdfast_store::cluster_rows::{Cluster, KEY};
use holdfast_store::rows::embedded::ScannedRow;
use holdfast_store::rows::{Batch, Mutation, Rows, Swap, Table, WriteRejection};
use holdfast_store::status::StoreStatus;
use indicatif::{HumanBytes, ProgressBar, ProgressStyle};
use xxhash_rust::xxh3::{xxh3_128, xxh3_128_with_seed};

use self::stores::Scanner;
use super::Local;
use crate::cli::UsageError;
use crate::encryption::{self, Keys, OpenStore, UNFINISHED_COPY};
use crate::exit::Exit;
use crate::settings::{FilesAt, Settings, Sources, StoreKind, load};
use crate::startup::{files, restore, unprepared};

/// The most rows and bytes of one write.
const BATCH: (usize, usize) = (256, 1 << 20);
/// Writes or files that are copied at once.
const CONCURRENCY: usize = 4;
/// A write is tried this often, a second apart.
const ATTEMPTS: usize = 10;
const FILE_TIMEOUT: Duration = Duration::from_secs(600);
const NOT_EMPTY: &str = "the target is not empty; use a new store.directory, or a keyspace that `holdfast \
     schema apply` has just created";

/// Options of `store copy`.
#[derive(Debug, Args)]
#[command(after_help = "\
Example:
  holdfast store copy --from holdfast.toml --config new.toml

Stop the source's nodes first. The source is only read. If the copy is interrupted, run it again.
Variables and --data apply only to the target. See docs/runbook/copy.md.")]
pub struct CopyStore {
    /// The process configuration of the source
    #[arg(long, value_name = "FILE")]
    from: PathBuf,
    #[command(flatten)]
    local: Local,
}

/// The number of rows, and a hash of them that is independent of their order.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Digest {
    rows: u64,
    hash: u128,
}

/// One side of the copy.
struct Side<'a> {
    scanner: &'a Scanner,
    cipher: Option<RowCipher>,
    /// Whether the source stores its files as rows. Otherwise, files are verified separately.
    with_file_rows: bool,
}

impl CopyStore {
    pub(super) async fn run(self) -> anyhow::Result<Exit> {
        let from = load(&Sources { file: Some(self.from), ..Sources::default() })
            .map_err(|findings| UsageError(format!("invalid configuration of the source\n{findings}")))?;
        let to = self.local.settings()?;
        let has_files = check_locations(&from, &to)?;
        let (scanner, rows) = Scanner::open(&from).await.context("cannot open the source")?;
        let store = encryption::open(&from.encryption, rows).await.context("cannot open the source")?;
        let cluster = check_source(&from, &to, &*store.rows).await?;
        let with_file_rows = from.files_at() == FilesAt::Store;
        let source =
            Side { scanner: &scanner, cipher: store.keys.as_ref().map(Keys::cipher), with_file_rows };
        let digest = source.digest("Reading the source", None).await?;
        let files = if has_files { contents(&from, &store)? } else { None };
        let listed = if let Some(files) = &files { files.list().await? } else { Vec::new() };

        let placeholder = Bytes::from([UNFINISHED_COPY, &digest.hash.to_be_bytes()].concat());
        let Some(target) = begin(&to, &source, &placeholder, &cluster).await? else {
            let (scanner, rows) = Scanner::open(&to).await?;
            let cipher = encryption::open(&to.encryption, rows).await?.keys.as_ref().map(Keys::cipher);
            let copy = Side { scanner: &scanner, cipher, with_file_rows };
            ensure!(copy.digest("Verifying", Some(digest)).await? == digest, NOT_EMPTY);
            println!("The copy was already complete. Start the new nodes.");
            return Ok(Exit::Stopped);
        };
        source.copy_to(&*target.rows, digest.rows).await?;
        if let Some(files) = &files
            && let Some(new) = contents(&to, &target)?
        {
            copy_files(files, &new, &listed).await?;
        }
        let cipher = target.keys.as_ref().map(Keys::cipher);
        // An embedded store closes here, so the verification reads its files.
        drop(target);
        let (scanner, _) = Scanner::open(&to).await?;
        let copy = Side { scanner: &scanner, cipher: cipher.clone(), with_file_rows };
        let mut is_equal = copy.digest("Verifying", Some(digest)).await? == digest;
        if from.store.kind == StoreKind::Cassandra {
            is_equal &= source.digest("Reading the source again", Some(digest)).await? == digest;
        }
        ensure!(is_equal, "the copy differs from its source; stop all nodes, and copy into an empty target");
        drop(scanner);

        let row = cluster.bytes();
        let row = cipher.map_or(row.clone(), |cipher| cipher.encrypt((Table::Cluster, KEY.0, KEY.1), &row));
        swap_cluster_row(&*stores::writable(&to).await?, Some(placeholder), row).await?;
        let bytes = HumanBytes(listed.iter().map(|(_, size)| size).sum());
        let files = if has_files { format!(" and {} files ({bytes})", listed.len()) } else { String::new() };
        println!(
            "Copied and verified {} rows{files}. Start the new nodes, and not the old ones.",
            digest.rows
        );
        Ok(Exit::Stopped)
    }
}

/// Returns the target's cluster row. Its generation is incomplete, so that new nodes bootstrap the next one.
async fn check_source(from: &Settings, to: &Settings, rows: &dyn Rows) -> anyhow::Result<Cluster> {
    let cluster = generation::stored(rows).await?.context("the source is empty; check --from")?;
    if let Some(found) = unprepared::check(from, &*SystemRuntime::start(), rows).await? {
        bail!("the source cannot be copied: {found}");
    }
    let is_held = StoreStatus::read(rows).await?.is_held();
    ensure!(!is_held, "the source's restore is unfinished; start it, and run `holdfast store release`");
    if let Some(location) = restore::existing_location(to)? {
        ensure!(
            !location.of_store(&cluster.secret).exists().await?,
            "the target's decision_log.url already has a log of this store; the copy needs a new location"
        );
    }
    Ok(Cluster { generation: cluster.generation + 1, replication: None, ..cluster })
}

/// Marks the target as unfinished, and opens it. Returns `None` if it may be a finished copy.
async fn begin(
    to: &Settings,
    source: &Side<'_>,
    placeholder: &Bytes,
    finished: &Cluster,
) -> anyhow::Result<Option<OpenStore>> {
    let rows = stores::writable(to).await.context("cannot open the target")?;
    match encryption::cluster_row(&*rows).await? {
        Some(row) if row == *placeholder => {}
        Some(row) if row.starts_with(UNFINISHED_COPY) => {
            bail!("the source has changed since the interrupted copy, and {NOT_EMPTY}")
        }
        Some(_) => {
            let store = encryption::open(&to.encryption, rows).await.context(NOT_EMPTY)?;
            ensure!(generation::stored(&*store.rows).await?.as_ref() == Some(finished), NOT_EMPTY);
            return Ok(None);
        }
        None => {
            // An embedded store has no rows before its cluster row, but a keyspace may be half imported.
            if to.store.kind == StoreKind::Cassandra {
                let side = Side { scanner: &Scanner::open(to).await?.0, cipher: None, ..*source };
                ensure!(side.digest("Checking the target", None).await?.rows == 0, NOT_EMPTY);
            }
            encryption::open_or_create(&to.encryption, &rows).await?;
            swap_cluster_row(&*rows, None, placeholder.clone()).await?;
        }
    }
    Ok(Some(encryption::open_unfinished(&to.encryption, rows).await?))
}

async fn swap_cluster_row(rows: &dyn Rows, old: Option<Bytes>, new: Bytes) -> anyhow::Result<()> {
    let swap = rows.compare_and_set(Table::Cluster, (KEY.0.into(), KEY.1.into()), old, new).await?;
    ensure!(swap == Swap::Won, "another process is using the target; stop it");
    Ok(())
}

fn contents(settings: &Settings, store: &OpenStore) -> anyhow::Result<Option<Contents>> {
    let backend = files::backend(settings, &SystemRuntime::start(), store.rows.clone())?;
    Ok(backend.map(|backend| Contents::new(backend, store.keys.as_ref().map(|keys| &keys.data_key))))
}

/// Names a stage, which also shows in a log, and draws its progress on a terminal.
fn stage(name: &str, total: Option<u64>) -> anyhow::Result<ProgressBar> {
    eprintln!("{name}{}", total.map(|total| format!(" ({total})")).unwrap_or_default());
    let template = if total.is_some() { "{bar:30} {pos}/{len}, {eta} left" } else { "{pos}" };
    let bar = total.map_or_else(ProgressBar::no_length, ProgressBar::new);
    Ok(bar.with_style(ProgressStyle::with_template(template)?))
}

impl Side<'_> {
    /// The rows that are copied. `cluster` describes its own store, and the copy begins a new decision log.
    fn rows(&self) -> impl Stream<Item = anyhow::Result<(Table, ScannedRow)>> {
        let tables = stream::iter(Table::ALL.into_iter().filter(|table| *table != Table::Cluster));
        let scan = |table| self.scanner.rows(table, self.cipher.as_ref()).map_ok(move |row| (table, row));
        tables.flat_map(scan).try_filter(|(table, row)| {
            let is_skipped = !self.with_file_rows && is_file_row(*table, &row.partition);
            std::future::ready(!is_skipped && !is_log_row(*table, &row.partition))
        })
    }

    async fn digest(&self, name: &str, expected: Option<Digest>) -> anyhow::Result<Digest> {
        let bar = stage(name, expected.map(|digest| digest.rows))?;
        let add = |sum: Digest, (table, row): (Table, ScannedRow)| {
            bar.inc(1);
            let timestamp = if table.rewritten() { row.timestamp } else { 0 };
            let parts =
                [&row.partition, &row.clustering, &row.value].map(|part| xxh3_128(part).to_be_bytes());
            let bytes = [parts.as_flattened(), &timestamp.to_be_bytes()].concat();
            let hash = sum.hash.wrapping_add(xxh3_128_with_seed(&bytes, table as u64));
            std::future::ready(Ok(Digest { rows: sum.rows + 1, hash }))
        };
        self.rows().try_fold(Digest::default(), add).await
    }

    async fn copy_to(&self, target: &dyn Rows, total: u64) -> anyhow::Result<()> {
        let bar = &stage("Copying rows", Some(total))?;
        let batches = stream::try_unfold(Box::pin(self.rows().fuse()), |mut rows| async move {
            let (mut mutations, mut bytes) = (Vec::new(), 0);
            while mutations.len() < BATCH.0
                && bytes < BATCH.1
                && let Some((table, row)) = rows.try_next().await?
            {
                let ScannedRow { partition, clustering, value, timestamp } = row;
                bytes += value.len();
                mutations.push(Mutation::Put { table, partition, clustering, value, timestamp });
            }
            anyhow::Ok((!mutations.is_empty()).then_some((Batch { mutations }, rows)))
        });
        let runtime = &SystemRuntime::start();
        let write = |batch: Batch| async move {
            ensure!(target.admits() != Some(WriteRejection::Full), "the target's disk is full");
            let mut attempts = 1..ATTEMPTS;
            while let Err(error) = target.write(batch.clone()).await {
                attempts.next().ok_or(error).context("cannot write to the target; run the command again")?;
                runtime.sleep(Duration::from_secs(1)).await;
            }
            bar.inc(batch.mutations.len() as u64);
            anyhow::Ok(())
        };
        batches.try_for_each_concurrent(CONCURRENCY, write).await
    }
}

async fn copy_files(from: &Contents, to: &Contents, listed: &[(FileCopy, u64)]) -> anyhow::Result<()> {
    let bar = &stage("Copying files", Some(listed.len() as u64))?;
    let runtime = &SystemRuntime::start();
    let copy = |(copy, size): (FileCopy, u64)| async move {
        let failed = || format!("cannot copy the file {}/{:032x}", copy.session, copy.key);
        tokio::select! {
            copied = from.copy_to(to, copy, size) => copied.with_context(failed)?,
            () = runtime.sleep(FILE_TIMEOUT) => bail!("{}: timed out", failed()),
        }
        bar.inc(1);
        Ok(())
    };
    stream::iter(listed.iter().copied().map(Ok)).try_for_each_concurrent(CONCURRENCY, copy).await
}

/// The absolute path without symbolic links, also if its last parts do not exist.
fn resolve(path: &Path) -> PathBuf {
    let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let existing = |base: &Path| Some(base.canonicalize().ok()?.join(path.strip_prefix(base).ok()?));
    path.ancestors().find_map(existing).unwrap_or_else(|| path.clone())
}

/// Returns whether the files of a directory or bucket must be copied.
fn check_locations(from: &Settings, to: &Settings) -> Result<bool, UsageError> {
    let wrong = |text: &str| Err(UsageError(text.into()));
    let (old, new) = (&from.store, &to.store);
    if new.kind == StoreKind::Embedded && resolve(&new.directory).starts_with(resolve(&old.directory)) {
        return wrong("the target's store.directory must be outside the source's");
    }
    let is_shared = match (from.files_at(), to.files_at()) {
        (FilesAt::Nowhere, _) | (FilesAt::Store, FilesAt::Store) => return Ok(false),
        (FilesAt::Store, _) => {
            return wrong("the source's files are in the store; set files.url = \"store\"");
        }
        (_, FilesAt::Nowhere) => {
            return wrong("the source has files, so the target's files.url must not be off");
        }
        (FilesAt::Directory(old), _) if !old.is_dir() => {
            return wrong(&format!("the source's files.url, {}, does not exist; mount it", old.display()));
        }
        (FilesAt::Directory(old), FilesAt::Directory(new)) => {
            let (old, new) = (resolve(&old), resolve(&new));
            if old != new && new.starts_with(&old) {
                return wrong("the target's files.url must be outside the source's");
            }
            old == new
        }
        // Endpoints are not compared, because one server can have several names.
        (FilesAt::Bucket(old), FilesAt::Bucket(new)) if old == new => {
            if from.files.endpoint != to.files.endpoint {
                return wrong("two buckets of one name may be the same; give the target's another name");
            }
            true
        }
        (FilesAt::Directory(_) | FilesAt::Bucket(_), _) => false,
    };
    if is_shared && (from.encryption.is_on() || to.encryption.is_on()) {
        return wrong("the copy has its own data key, so it needs its own files.url");
    }
    Ok(!is_shared)
}
