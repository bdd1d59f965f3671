//! Builds the document or the snippets of a conversation of any size, one page of events at a time.

use holdfast_config_store::upgrade::MASKED_LEVEL;
use holdfast_domain::session::Reader;
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::event::Event;
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::{JournalSource, Scan, SourceError};
use holdfast_text::masking::{self, Masks};

use crate::indexer::document::{EventSummary, summary_document};
use crate::indexer::handle::run_blocking;
use crate::indexer::text::Passages;
use crate::{Document, Excerpts, Query};

/// The first release stored text unmasked. What is masked in new text must not become searchable in it.
async fn missing_masks(source: &dyn JournalSource, scan: &Scan) -> Result<Masks, SourceError> {
    let began_in = source.center_version(scan.state.config_version()).await?;
    let is_unmasked = began_in.is_some_and(|center| center.level < MASKED_LEVEL);
    Ok(if is_unmasked { Masks::new(masking::DEFAULT_RULES, |_| None) } else { Masks::default() })
}

pub(crate) async fn scan_document(source: &dyn JournalSource, scan: &Scan) -> Result<Document, SourceError> {
    let passages = Passages::new(scan.amendments().await?, missing_masks(source, scan).await?);
    let collected =
        fold_events(&*source.runtime(), scan, EventSummary::new(passages), EventSummary::add).await?;
    Ok(summary_document(&scan.state.head(), collected))
}

/// The snippets of the events that `reader` may see, keyed by seq; `None` unless the whole query matches.
///
/// # Errors
/// If the events cannot be read.
pub async fn scan_excerpts(
    source: &dyn JournalSource,
    scan: &Scan,
    reader: Reader,
    query: Query,
) -> Result<Option<Excerpts>, SourceError> {
    let runtime = source.runtime();
    let mut amendments = Amendments::default();
    let collect = |event: &Event| {
        if reader.may_see(event) {
            amendments.collect(event);
        }
    };
    scan.for_each(collect).await?;
    let passages = Passages::new(amendments, missing_masks(source, scan).await?);
    let (passages, _) = fold_events(&*runtime, scan, (passages, reader), add_visible).await?;
    let center = source.center();
    let service = scan.state.service().to_owned();
    off_thread(&*runtime, move || passages.excerpts(&query, &center, Some(&service))).await
}

fn add_visible((passages, reader): &mut (Passages, Reader), event: &Event) {
    if reader.may_see(event) {
        passages.add(event);
    }
}

/// Adds every event to `state`. The first page is only copied; later ones are split into words, which would
/// delay the tasks that deliver messages.
async fn fold_events<T: Send + 'static>(
    runtime: &dyn Runtime,
    scan: &Scan,
    mut state: T,
    add: fn(&mut T, &Event),
) -> Result<T, SourceError> {
    let mut pages = scan.pages();
    let mut is_first = true;
    while let Some(page) = pages.next().await? {
        let work = move || {
            page.iter().for_each(|event| add(&mut state, event));
            state
        };
        state = if std::mem::take(&mut is_first) { work() } else { off_thread(runtime, work).await? };
    }
    Ok(state)
}

async fn off_thread<T: Send + 'static>(
    runtime: &dyn Runtime,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, SourceError> {
    run_blocking(runtime, move || Ok(work()))
        .await
        .map_err(|error| SourceError::Unavailable(error.to_string()))
}
