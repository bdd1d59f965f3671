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
use holdfast_files::transfer::FileContents;
use holdfast_files::{FileCopy, is_file_row};
use holdfast_runtime::SystemRuntime;
use holdfast_shard::generation;
use holdfast_store::cluster_rows::{ClusterRow, ROW_KEY};
use holdfast_store::rows::embedded::ScannedRow;
use holdfast_store::rows::{Batch, Mutation, Rows, SwapOutcome, Table, WriteRejection};
use holdfast_store::status::StoreStatus;
use indicatif::{HumanBytes, ProgressBar, ProgressStyle};
use xxhash_rust::xxh3::{xxh3_128, xxh3_128_with_seed};

use self::stores::TableScanner;
use super::LocalOptions;
use crate::cli::UsageError;
use crate::encryption::{self, OpenStore, StoreKeys, UNFINISHED_COPY_MARKER};
use crate::exit::Exit;
use crate::settings::{FilesLocation, Settings, Sources, StoreKind, load};
use crate::startup::{files, restore, unprepared};

const BATCH_ROWS_AND_BYTES: (usize, usize) = (256, 1 << 20);
const CONCURRENT_COPIES: usize = 4;
/// A write is tried this often, a second apart.
const WRITE_ATTEMPTS_MAX: usize = 10;
const FILE_TIMEOUT: Duration = Duration::from_secs(600);
const NOT_EMPTY_ERROR: &str = "the target is not empty; use a new store.directory, or a keyspace that `holdfast \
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
    local: LocalOptions,
}

/// The number of rows, and a hash of them that is independent of their order.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Digest {
    rows: u64,
    hash: u128,
}

struct CopySide<'a> {
    scanner: &'a TableScanner,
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
        let (scanner, rows) = TableScanner::open(&from).await.context("cannot open the source")?;
        let store = encryption::open(&from.encryption, rows).await.context("cannot open the source")?;
        let cluster = check_source(&from, &to, &*store.rows).await?;
        let with_file_rows = from.files_location() == FilesLocation::Store;
        let source = CopySide {
            scanner: &scanner,
            cipher: store.keys.as_ref().map(StoreKeys::cipher),
            with_file_rows,
        };
        let digest = source.digest("Reading the source", None).await?;
        let files = if has_files { open_files(&from, &store)? } else { None };
        let listed = if let Some(files) = &files { files.list().await? } else { Vec::new() };

        let placeholder = Bytes::from([UNFINISHED_COPY_MARKER, &digest.hash.to_be_bytes()].concat());
        let Some(target) = open_target(&to, &source, &placeholder, &cluster).await? else {
            let (scanner, rows) = TableScanner::open(&to).await?;
            let cipher = encryption::open(&to.encryption, rows).await?.keys.as_ref().map(StoreKeys::cipher);
            let copy = CopySide { scanner: &scanner, cipher, with_file_rows };
            ensure!(copy.digest("Verifying", Some(digest)).await? == digest, NOT_EMPTY_ERROR);
            println!("The copy was already complete. Start the new nodes.");
            return Ok(Exit::Success);
        };
        source.copy_to(&*target.rows, digest.rows).await?;
        if let Some(files) = &files
            && let Some(new) = open_files(&to, &target)?
        {
            copy_files(files, &new, &listed).await?;
        }
        let cipher = target.keys.as_ref().map(StoreKeys::cipher);
        // An embedded store closes here, so the verification reads its files.
        drop(target);
        let (scanner, _) = TableScanner::open(&to).await?;
        let copy = CopySide { scanner: &scanner, cipher: cipher.clone(), with_file_rows };
        let mut is_equal = copy.digest("Verifying", Some(digest)).await? == digest;
        if from.store.kind == StoreKind::Cassandra {
            is_equal &= source.digest("Reading the source again", Some(digest)).await? == digest;
        }
        ensure!(is_equal, "the copy differs from its source; stop all nodes, and copy into an empty target");
        drop(scanner);

        let row = cluster.to_bytes();
        let row =
            cipher.map_or(row.clone(), |cipher| cipher.encrypt((Table::Cluster, ROW_KEY.0, ROW_KEY.1), &row));
        swap_cluster_row(&*stores::open_writable(&to).await?, Some(placeholder), row).await?;
        let bytes = HumanBytes(listed.iter().map(|(_, size)| size).sum());
        let files = if has_files { format!(" and {} files ({bytes})", listed.len()) } else { String::new() };
        println!(
            "Copied and verified {} rows{files}. Start the new nodes, and not the old ones.",
            digest.rows
        );
        Ok(Exit::Success)
    }
}

/// Returns the target's cluster row. Its generation is incomplete, so that new nodes bootstrap the next one.
async fn check_source(from: &Settings, to: &Settings, rows: &dyn Rows) -> anyhow::Result<ClusterRow> {
    let cluster = generation::read_cluster(rows).await?.context("the source is empty; check --from")?;
    if let Some(found) = unprepared::check(from, &*SystemRuntime::start(), rows).await? {
        bail!("the source cannot be copied: {found}");
    }
    let is_held = StoreStatus::read(rows).await?.is_held();
    ensure!(!is_held, "the source's restore is unfinished; start it, and run `holdfast store release`");
    if let Some(location) = restore::existing_location(to)? {
        ensure!(
            !location.store_log(&cluster.secret).exists().await?,
            "the target's decision_log.url already has a log of this store; the copy needs a new location"
        );
    }
    Ok(ClusterRow { generation: cluster.generation + 1, replication: None, ..cluster })
}

/// Marks the target as unfinished, and opens it. Returns `None` if it may be a finished copy.
async fn open_target(
    to: &Settings,
    source: &CopySide<'_>,
    placeholder: &Bytes,
    finished: &ClusterRow,
) -> anyhow::Result<Option<OpenStore>> {
    let rows = stores::open_writable(to).await.context("cannot open the target")?;
    match encryption::cluster_row(&*rows).await? {
        Some(row) if row == *placeholder => {}
        Some(row) if row.starts_with(UNFINISHED_COPY_MARKER) => {
            bail!("the source has changed since the interrupted copy, and {NOT_EMPTY_ERROR}")
        }
        Some(_) => {
            let store = encryption::open(&to.encryption, rows).await.context(NOT_EMPTY_ERROR)?;
            ensure!(
                generation::read_cluster(&*store.rows).await?.as_ref() == Some(finished),
                NOT_EMPTY_ERROR
            );
            return Ok(None);
        }
        None => {
            // An embedded store has no rows before its cluster row, but a keyspace may be half imported.
            if to.store.kind == StoreKind::Cassandra {
                let side = CopySide { scanner: &TableScanner::open(to).await?.0, cipher: None, ..*source };
                ensure!(side.digest("Checking the target", None).await?.rows == 0, NOT_EMPTY_ERROR);
            }
            encryption::open_or_create(&to.encryption, &rows).await?;
            swap_cluster_row(&*rows, None, placeholder.clone()).await?;
        }
    }
    Ok(Some(encryption::open_unfinished(&to.encryption, rows).await?))
}

async fn swap_cluster_row(rows: &dyn Rows, old: Option<Bytes>, new: Bytes) -> anyhow::Result<()> {
    let swap = rows.compare_and_set(Table::Cluster, (ROW_KEY.0.into(), ROW_KEY.1.into()), old, new).await?;
    ensure!(swap == SwapOutcome::Won, "another process is using the target; stop it");
    Ok(())
}

fn open_files(settings: &Settings, store: &OpenStore) -> anyhow::Result<Option<FileContents>> {
    let backend = files::backend(settings, &SystemRuntime::start(), store.rows.clone())?;
    Ok(backend.map(|backend| FileContents::new(backend, store.keys.as_ref().map(|keys| &keys.data_key))))
}

/// Names a stage, which also shows in a log, and draws its progress on a terminal.
fn begin_stage(name: &str, total: Option<u64>) -> anyhow::Result<ProgressBar> {
    eprintln!("{name}{}", total.map(|total| format!(" ({total})")).unwrap_or_default());
    let template = if total.is_some() { "{bar:30} {pos}/{len}, {eta} left" } else { "{pos}" };
    let bar = total.map_or_else(ProgressBar::no_length, ProgressBar::new);
    Ok(bar.with_style(ProgressStyle::with_template(template)?))
}

impl CopySide<'_> {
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
        let bar = begin_stage(name, expected.map(|digest| digest.rows))?;
        let add = |sum: Digest, (table, row): (Table, ScannedRow)| {
            bar.inc(1);
            let timestamp = if table.is_overwritable() { row.timestamp } else { 0 };
            let parts =
                [&row.partition, &row.clustering, &row.value].map(|part| xxh3_128(part).to_be_bytes());
            let bytes = [parts.as_flattened(), &timestamp.to_be_bytes()].concat();
            let hash = sum.hash.wrapping_add(xxh3_128_with_seed(&bytes, table as u64));
            std::future::ready(Ok(Digest { rows: sum.rows + 1, hash }))
        };
        self.rows().try_fold(Digest::default(), add).await
    }

    async fn copy_to(&self, target: &dyn Rows, total: u64) -> anyhow::Result<()> {
        let bar = &begin_stage("Copying rows", Some(total))?;
        let batches = stream::try_unfold(Box::pin(self.rows().fuse()), |mut rows| async move {
            let (mut mutations, mut bytes) = (Vec::new(), 0);
            while mutations.len() < BATCH_ROWS_AND_BYTES.0
                && bytes < BATCH_ROWS_AND_BYTES.1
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
            ensure!(target.input_rejection() != Some(WriteRejection::Full), "the target's disk is full");
            let mut attempts = 1..WRITE_ATTEMPTS_MAX;
            while let Err(error) = target.write(batch.clone()).await {
                attempts.next().ok_or(error).context("cannot write to the target; run the command again")?;
                runtime.sleep(Duration::from_secs(1)).await;
            }
            bar.inc(batch.mutations.len() as u64);
            anyhow::Ok(())
        };
        batches.try_for_each_concurrent(CONCURRENT_COPIES, write).await
    }
}

async fn copy_files(
    from: &FileContents,
    to: &FileContents,
    listed: &[(FileCopy, u64)],
) -> anyhow::Result<()> {
    let bar = &begin_stage("Copying files", Some(listed.len() as u64))?;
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
    stream::iter(listed.iter().copied().map(Ok)).try_for_each_concurrent(CONCURRENT_COPIES, copy).await
}

/// The absolute path without symbolic links, also if its last parts do not exist.
fn resolve(path: &Path) -> PathBuf {
    let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let existing = |base: &Path| Some(base.canonicalize().ok()?.join(path.strip_prefix(base).ok()?));
    path.ancestors().find_map(existing).unwrap_or_else(|| path.clone())
}

/// Returns whether the files of a directory or bucket must be copied.
fn check_locations(from: &Settings, to: &Settings) -> Result<bool, UsageError> {
    let usage_error = |text: &str| Err(UsageError(text.into()));
    let (old, new) = (&from.store, &to.store);
    if new.kind == StoreKind::Embedded && resolve(&new.directory).starts_with(resolve(&old.directory)) {
        return usage_error("the target's store.directory must be outside the source's");
    }
    let is_shared = match (from.files_location(), to.files_location()) {
        (FilesLocation::Disabled, _) | (FilesLocation::Store, FilesLocation::Store) => return Ok(false),
        (FilesLocation::Store, _) => {
            return usage_error("the source's files are in the store; set files.url = \"store\"");
        }
        (_, FilesLocation::Disabled) => {
            return usage_error("the source has files, so the target's files.url must not be off");
        }
        (FilesLocation::Directory(old), _) if !old.is_dir() => {
            return usage_error(&format!(
                "the source's files.url, {}, does not exist; mount it",
                old.display()
            ));
        }
        (FilesLocation::Directory(old), FilesLocation::Directory(new)) => {
            let (old, new) = (resolve(&old), resolve(&new));
            if old != new && new.starts_with(&old) {
                return usage_error("the target's files.url must be outside the source's");
            }
            old == new
        }
        // Endpoints are not compared, because one server can have several names.
        (FilesLocation::Bucket(old), FilesLocation::Bucket(new)) if old == new => {
            if from.files.endpoint != to.files.endpoint {
                return usage_error(
                    "two buckets of one name may be the same; give the target's another name",
                );
            }
            true
        }
        (FilesLocation::Directory(_) | FilesLocation::Bucket(_), _) => false,
    };
    if is_shared && (from.encryption.is_enabled() || to.encryption.is_enabled()) {
        return usage_error("the copy has its own data key, so it needs its own files.url");
    }
    Ok(!is_shared)
}
