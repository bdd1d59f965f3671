//! Reads one person's data and adds it to the archive, one conversation or page of items at a time.

use std::collections::BTreeSet;
use std::sync::Arc;

use futures_util::TryStreamExt as _;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_domain::contact::{Contact, ExternalItem, limits};
use holdfast_domain::session::event::Event;
use holdfast_files::FileCopy;
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::background::{Scan, SourceError};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};
use serde_json::{Value, json};

use super::archive::{Archive, internal};
use super::conversation::{EventPrescan, JSON_END, Transcript, UploadedFile};
use super::html;
use crate::http::download::BodySender;
use crate::policy::ApiState;
use crate::policy::contacts::summary::ContactSummary;
use crate::policy::files::stream_without_links;
use crate::routes::admin::unavailable;

type Result<T = ()> = std::result::Result<T, Problem>;

pub(super) struct Export {
    pub state: Arc<ApiState>,
    pub router: Arc<dyn StaffRouter>,
    /// `None` if the request names a conversation.
    pub contact: Option<Contact>,
    /// Oldest first.
    pub sessions: Vec<SessionId>,
    /// They hold one person's text and are addressed to another, so all of their content is internal.
    pub forwards: BTreeSet<SessionId>,
    pub excluded: Vec<SessionId>,
    pub includes_internal: bool,
}

/// The start page and the manifest, which are written last. Neither mentions the internal folder, so the admin
/// can delete that.
struct Index {
    page: String,
    conversations: Vec<Value>,
}

impl Export {
    pub(super) async fn write(&self, sender: BodySender) -> Result {
        let mut archive = Archive::new(&self.state, sender);
        let now = self.state.runtime.now();
        let page = html::page_start("Your data")
            + &html::paragraph(&format!("Exported on {}.", html::format_time(now)));
        let mut index = Index { page, conversations: Vec::new() };
        if let Some(contact) = &self.contact {
            index.page += &html::profile(contact);
            index.page += &html::link("items.html", "Interactions in other systems");
            self.write_contact(&mut archive, contact).await?;
        }
        index.page += &html::heading("Conversations");
        for session in &self.sessions {
            self.write_conversation(&mut archive, *session, &mut index).await?;
        }
        let manifest = json!({"format": 1, "exported_at": Moment(now), "conversations": index.conversations});
        archive.start_file("manifest.json".into(), format!("{manifest:#}")).await?;
        archive.start_file("index.html".into(), index.page).await?;
        archive.finish().await
    }

    async fn write_contact(&self, archive: &mut Archive<'_>, contact: &Contact) -> Result {
        let profile = serde_json::to_vec_pretty(&ContactSummary::new(contact, true)).map_err(internal)?;
        archive.start_file("profile.json".into(), profile).await?;
        archive.start_file("items.json".into(), "[").await?;
        let mut separator = "\n";
        let as_json = |item: &ExternalItem| {
            let ExternalItem { kind, at, title, text, url, .. } = item;
            let item = json!({"kind": kind, "at": Moment(*at), "title": title, "text": text, "url": url});
            format!("{}{item:#}", std::mem::replace(&mut separator, ",\n"))
        };
        self.append_items(archive, contact, as_json).await?;
        archive.append("\n]\n").await?;
        archive.start_file("items.html".into(), html::page_start("Interactions in other systems")).await?;
        self.append_items(archive, contact, html::item).await?;
        if self.includes_internal { self.write_notes(archive, contact).await } else { Ok(()) }
    }

    async fn append_items(
        &self,
        archive: &mut Archive<'_>,
        contact: &Contact,
        mut render: impl FnMut(&ExternalItem) -> String + Send,
    ) -> Result {
        // A profile also names the units that are no longer configured.
        let mut units: Vec<String> = self.state.center().units.keys().cloned().collect();
        units.extend(contact.profiles().iter().flat_map(|profile| profile.units.clone()));
        let mut query = HistoryQuery {
            units,
            limit: limits::HISTORY_ENTRIES_PER_PAGE,
            cursor: None,
            include_items: true,
        };
        let reader = self.router.contacts();
        loop {
            let page = reader.history(contact, &query).await.map_err(unavailable)?;
            let mut rendered = String::new();
            for entry in &page.entries {
                if let HistoryEntry::Item(item) = entry {
                    rendered += &render(item);
                }
            }
            archive.append(rendered).await?;
            let Some(cursor) = page.cursor else { return Ok(()) };
            query.cursor = Some(cursor);
        }
    }

    async fn write_notes(&self, archive: &mut Archive<'_>, contact: &Contact) -> Result {
        let mut notes = self.router.contacts().notes(contact).await.map_err(unavailable)?;
        notes.retain(|note| note.session.is_none_or(|session| !self.excluded.contains(&session)));
        let mut page = html::page_start("Notes about the contact");
        page += &html::paragraph(&format!("Tags: {}", contact.tags().join(", ")));
        page += &html::heading("Notes");
        let mut listed = Vec::new();
        for note in notes {
            page += &(html::entry_heading(&note.author, note.at) + &html::paragraph(&note.text));
            listed.push(
                json!({"author": note.author, "unit": note.unit, "at": Moment(note.at), "text": note.text}),
            );
        }
        let json = json!({"tags": contact.tags(), "notes": listed});
        archive.start_file("internal/contact.json".into(), format!("{json:#}")).await?;
        archive.start_file("internal/contact.html".into(), page).await
    }

    async fn write_conversation(
        &self,
        archive: &mut Archive<'_>,
        id: SessionId,
        index: &mut Index,
    ) -> Result {
        let scan = match self.router.journals().scan(id).await {
            Ok(scan) => scan.ok_or_else(|| "It was erased.".to_owned()),
            // It would fail every time, and must not block the rest.
            Err(SourceError::Unreadable(reason)) => Err(format!("It cannot be read: {reason}.")),
            Err(error @ SourceError::Unavailable(_)) => return Err(unavailable(error)),
        };
        let is_forward = self.forwards.contains(&id);
        let scan = match scan {
            Ok(scan) => scan,
            Err(_) if is_forward => return Ok(()),
            Err(reason) => {
                index.omit(id, &reason);
                return Ok(());
            }
        };
        let mut prescan = EventPrescan::default();
        scan.for_each(|event| prescan.collect(event)).await.map_err(unavailable)?;
        let [visible, internal] = prescan.split(&scan.state, is_forward, &self.sessions);
        if is_forward {
            return self.write_transcript(archive, &scan, internal).await;
        }
        let folder = visible.folder();
        let session = &visible.session;
        let title = format!("{}, {}", html::format_time(session.created_at()), session.service());
        index.page += &html::link(&format!("{folder}/transcript.html"), &title);
        index.conversations.push(json!({"session": id.to_string(), "folder": folder}));
        self.write_transcript(archive, &scan, visible).await?;
        if self.includes_internal { self.write_transcript(archive, &scan, internal).await } else { Ok(()) }
    }

    async fn write_transcript(
        &self,
        archive: &mut Archive<'_>,
        scan: &Scan,
        mut transcript: Transcript,
    ) -> Result {
        let folder = transcript.folder();
        let session = transcript.session.id();
        for (seq, file) in std::mem::take(&mut transcript.files) {
            let copy = FileCopy { session, key: file.key };
            let path = format!("{folder}/{}", file.path);
            if self.write_file(archive, path, copy, &file).await? {
                transcript.files.insert(seq, file);
            }
        }
        let transcript = Arc::new(transcript);
        archive
            .start_file(format!("{folder}/transcript.json"), transcript.json_start().map_err(internal)?)
            .await?;
        self.append_events(archive, scan, &transcript, ",", Transcript::json_event).await?;
        archive.append(JSON_END).await?;
        archive.start_file(format!("{folder}/transcript.html"), html::transcript_start(&transcript)).await?;
        self.append_events(archive, scan, &transcript, "", |transcript, event| {
            Ok(html::event_html(transcript, event))
        })
        .await
    }

    /// Renders the transcript's events into the latest file, a page at a time.
    async fn append_events(
        &self,
        archive: &mut Archive<'_>,
        scan: &Scan,
        transcript: &Arc<Transcript>,
        separator: &str,
        render: fn(&Transcript, &Event) -> serde_json::Result<String>,
    ) -> Result {
        let mut pages = scan.pages();
        let mut before = "";
        while let Some(page) = pages.next().await.map_err(unavailable)? {
            let transcript = transcript.clone();
            let work = move || -> serde_json::Result<Vec<String>> {
                let included = page.iter().filter(|event| transcript.includes(event));
                included.map(|event| render(&transcript, event)).collect()
            };
            let mut text = String::new();
            for rendered in self.state.run_blocking(work).await?.map_err(internal)? {
                text.extend([std::mem::replace(&mut before, separator), &rendered]);
            }
            archive.append(text).await?;
        }
        Ok(())
    }

    /// Returns false if the file has expired or was deleted.
    async fn write_file(
        &self,
        archive: &mut Archive<'_>,
        path: String,
        copy: FileCopy,
        file: &UploadedFile,
    ) -> Result<bool> {
        let Some(files) = &self.state.files else { return Ok(false) };
        if !files.is_available(copy).await? {
            return Ok(false);
        }
        archive.start_file(path, "").await?;
        let content = if file.may_have_links {
            stream_without_links(files.clone(), copy, 0, file.bytes, file.bytes)
        } else {
            axum::body::Body::from_stream(files.read(copy, 0, file.bytes))
        };
        let mut pieces = content.into_data_stream();
        let mut written = 0;
        while written < file.bytes {
            let piece = pieces.try_next().await.map_err(unavailable)?;
            let piece = piece.ok_or_else(|| internal("a stored file is truncated"))?;
            written += piece.len() as u64;
            archive.append(piece).await?;
        }
        Ok(true)
    }
}

impl Index {
    fn omit(&mut self, id: SessionId, reason: &str) {
        self.page += &html::paragraph(&format!("The conversation {id} is missing. {reason}"));
        self.conversations.push(json!({"session": id.to_string(), "omitted": reason}));
    }
}
