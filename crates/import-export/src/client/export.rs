//! Writes a node's records to an archive.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use futures_util::future::{OptionFuture, join};
use holdfast_base::types::file::FileId;
use holdfast_base::types::{JournalId, Time};

use super::{Node, Observer, TransferError};
use crate::api::{ExportPage, Exported};
use crate::archive::{ArchiveWriter, FileName, Filter, io_context};
use crate::body::JournalBody;
use crate::entry::{Entry, Kind, Section};

/// The totals of one export. After a resumption they lack the files that were finished before.
#[derive(Debug, Default)]
pub struct ExportReport {
    pub entries: BTreeMap<Kind, u64>,
    pub files: u64,
    /// Conversations and working days that have not ended.
    pub open_counts: BTreeMap<Section, u64>,
    pub problems: u64,
}

struct Export<'a, N> {
    node: &'a N,
    observer: &'a dyn Observer,
    directory: &'a Path,
    writer: ArchiveWriter,
    current_file: Option<FileName>,
    report: ExportReport,
}

/// Exports what `writer` has not finished, and completes the archive in `directory`.
pub async fn export(
    node: &impl Node,
    writer: ArchiveWriter,
    directory: &Path,
    filter: &Filter,
    observer: &dyn Observer,
) -> Result<ExportReport, TransferError> {
    let mut export =
        Export { node, observer, directory, writer, current_file: None, report: ExportReport::default() };
    let is_whole = *filter == Filter::default();
    for section in Section::ALL.into_iter().rev() {
        let oldest =
            export.writer.finished_files().iter().map(|file| file.name).find(|name| name.section == section);
        if section == Section::Conversations {
            let to = oldest
                .and_then(FileName::month_start)
                .map(|start| start.0)
                .into_iter()
                .chain(filter.to)
                .min();
            export.export_section(section, &Filter { to, ..filter.clone() }, is_whole).await?;
        } else if oldest.is_none() && is_whole {
            export.current_file = Some(FileName::for_entry(section, Time(0)));
            export.export_section(section, filter, is_whole).await?;
        }
    }
    export.writer.finish()?;
    Ok(export.report)
}

impl<N: Node> Export<'_, N> {
    /// `remaining` selects what is not finished. Only a whole export has the markers of erased conversations.
    async fn export_section(
        &mut self,
        section: Section,
        remaining: &Filter,
        is_whole: bool,
    ) -> Result<(), TransferError> {
        let node = self.node;
        let mut next = Some(node.export_page(section, remaining, None).await?);
        while let Some(mut page) = next {
            let cursor = page.cursor.take();
            let following = OptionFuture::from(
                cursor.as_deref().map(|cursor| node.export_page(section, remaining, Some(cursor))),
            );
            page.entries.retain(|exported| exported.entry.kind != Kind::Erased || is_whole);
            let (following, written) = join(following, self.write(section, page)).await;
            written?;
            next = following.transpose()?;
        }
        self.switch_to(None)
    }

    async fn write(&mut self, section: Section, page: ExportPage) -> Result<(), TransferError> {
        *self.report.open_counts.entry(section).or_default() += page.open;
        self.report.problems += page.problems.len() as u64;
        page.problems.iter().for_each(|problem| self.observer.report_problem(problem));
        for Exported { mut entry, started } in page.entries {
            let name = FileName::for_entry(section, Time(started));
            self.switch_to(Some(name))?;
            if entry.kind == Kind::Conversation {
                self.download_files(name, &mut entry).await?;
            }
            self.writer.append(name, &entry)?;
            let is_complete = entry.piece().is_none_or(|piece| piece.is_last);
            *self.report.entries.entry(entry.kind).or_default() += u64::from(is_complete);
            self.observer.advance(&name.to_string(), 1);
        }
        Ok(())
    }

    /// Finishes the current file unless it is this one.
    fn switch_to(&mut self, next: Option<FileName>) -> Result<(), TransferError> {
        if let Some(finished) =
            std::mem::replace(&mut self.current_file, next).filter(|name| Some(*name) != next)
        {
            self.writer.finish_file(finished)?;
        }
        Ok(())
    }

    /// A file that has been deleted in the meantime is removed from the entry's list.
    async fn download_files(&mut self, name: FileName, entry: &mut Entry) -> Result<(), TransferError> {
        let Ok(mut body) = entry.body::<JournalBody>() else { return Ok(()) };
        let (JournalId::Session(session), listed) = (body.id.clone(), std::mem::take(&mut body.file_ids))
        else {
            return Ok(());
        };
        for file in listed.iter().filter_map(|file| FileId::parse(file)) {
            let path = name.upload_path(self.directory, file);
            if let Some(parent) = path.parent() {
                std::fs::create_dir_all(parent).map_err(io_context("create", parent))?;
            }
            if self.node.download((session, file), &path).await? {
                body.file_ids.push(file.to_string());
                self.report.files += 1;
            }
        }
        if body.file_ids != listed {
            *entry = Entry::new(Kind::Conversation, session, &body);
        }
        Ok(())
    }
}

impl fmt::Display for ExportReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "Conversations: {}", self.entries.get(&Kind::Conversation).unwrap_or(&0))?;
        for (kind, count) in self.entries.iter().filter(|(kind, _)| **kind != Kind::Conversation) {
            writeln!(f, "{}: {count}", kind.singular_and_plural().1)?;
        }
        writeln!(f, "Files: {}", self.files)?;
        for (section, what) in
            [(Section::Conversations, "conversations"), (Section::AgentDays, "working days")]
        {
            if let Some(open @ 1..) = self.open_counts.get(&section) {
                writeln!(f, "Open {what}, which are not exported: {open}")?;
            }
        }
        if self.problems > 0 {
            writeln!(f, "Records that could not be exported: {}", self.problems)?;
        }
        Ok(())
    }
}
