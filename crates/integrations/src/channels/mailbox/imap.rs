//! The IMAP commands that a channel uses. The library's `fetch` and `search` ignore the final status, so a
//! failure would look like a missing email; these check it.

use std::io;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use async_imap::Session;
use async_imap::imap_proto::{
    AttributeValue, Capability, MailboxDatum, NameAttribute, Response, ResponseCode, Status,
};
use holdfast_base::types::Time;
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Mailbox;
use jiff::Timestamp;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};

use super::connect::{Stream, connection_lost, login_rejected, sign_in, unavailable};
use crate::Shared;

const SIGN_IN_TIMEOUT: Duration = Duration::from_secs(30);
/// Enough for the largest email at 3 Mbit/s.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(120);
/// The UIDs that fit the command line of any server.
pub(super) const COMMAND_UIDS_MAX: usize = 500;
const HEADER_BYTES_MAX: usize = 32 << 10;

/// The usual names of a junk folder, for servers that do not flag it.
const JUNK_FOLDER_NAMES: [&str; 7] =
    ["Junk", "Spam", "Junk Email", "Junk E-mail", "Junk-E-Mail", "Junk Mail", "Bulk Mail"];

/// A connection that is signed in.
pub(in crate::channels) struct Connection {
    session: Session<Stream>,
    shared: Arc<Shared>,
    /// In upper case.
    capabilities: Vec<String>,
    mailbox: Mailbox,
    /// The folders that this server only accepts below the inbox.
    inbox_subfolders: Vec<String>,
    /// The selected folder and its `UIDVALIDITY`.
    selected_folder: (String, u32),
}

#[derive(Clone, Copy)]
pub(super) struct ListedEmail {
    pub(super) uid: u32,
    pub(super) arrived: Time,
    pub(super) size: usize,
}

/// Whether the server rejected a command, after which the connection remains usable.
pub(super) fn is_rejection(error: &FailureReason) -> bool {
    error.code.is_some()
}

fn default_if_rejected<T: Default>(result: Result<T, FailureReason>) -> Result<T, FailureReason> {
    result.or_else(|error| if is_rejection(&error) { Ok(T::default()) } else { Err(error) })
}

impl Connection {
    pub(super) async fn open(shared: Arc<Shared>, mailbox: &Mailbox) -> Result<Self, FailureReason> {
        let session =
            shared.timeout(SIGN_IN_TIMEOUT, sign_in(&shared, mailbox)).await.ok_or_else(timed_out)??;
        let mut connection = Self {
            session,
            shared,
            capabilities: Vec::new(),
            mailbox: mailbox.clone(),
            inbox_subfolders: Vec::new(),
            selected_folder: (String::new(), 0),
        };
        connection.capabilities = connection.query("CAPABILITY", parse_capabilities).await?.concat();
        // Some providers open no folder for an anonymous client.
        if connection.supports("ID") {
            let id = concat!("ID (\"name\" \"Holdfast\" \"version\" \"", env!("CARGO_PKG_VERSION"), "\")");
            default_if_rejected(connection.run(id).await)?;
        }
        Ok(connection)
    }

    /// Creates the processed and the review folder, unless they exist.
    pub(super) async fn create_folders(&mut self, mailbox: &Mailbox) -> Result<(), FailureReason> {
        for folder in [&mailbox.processed_folder, &mailbox.review_folder] {
            match self.ensure_folder(folder).await {
                Err(error) if is_rejection(&error) => {
                    self.inbox_subfolders.push(folder.clone());
                    self.ensure_folder(folder).await?;
                }
                result => result?,
            }
        }
        Ok(())
    }

    async fn ensure_folder(&mut self, folder: &str) -> Result<(), FailureReason> {
        let path = self.quoted_path(folder);
        let status = format!("STATUS {path} (UIDVALIDITY)");
        match self.run(&status).await {
            Err(error) if is_rejection(&error) => {}
            result => return result,
        }
        match self.run(&format!("CREATE {path}")).await {
            // Another connection may have created it.
            Err(error) => self.run(&status).await.map_err(|_| error),
            // Many mail programs show only subscribed folders.
            Ok(()) => default_if_rejected(self.run(&format!("SUBSCRIBE {path}")).await),
        }
    }

    /// The folder into which the server sorts spam, unless the channel uses it for another purpose.
    pub(super) async fn junk_folder(&mut self) -> Result<Option<String>, FailureReason> {
        let mut found = default_if_rejected(self.query("LIST \"\" \"*\"", junk_candidate).await)?;
        let used = [&self.mailbox.folder, &self.mailbox.processed_folder, &self.mailbox.review_folder];
        found.retain(|(_, name)| used.iter().all(|it| self.quoted_path(it) != self.quoted_path(name)));
        Ok(found.into_iter().max().map(|(_, name)| name))
    }

    /// The account's folders, each with whether it is the trash: the channel's own first, and the trash last.
    pub(super) async fn folders(&mut self) -> Result<Vec<(bool, String)>, FailureReason> {
        let namespaces = self.namespaces().await?;
        let mut others =
            self.query("LIST \"\" \"*\"", |it| selectable_folder(it, &NameAttribute::Trash)).await?;
        others.retain(|(_, name)| is_personal(&namespaces, name));
        let own = [&self.mailbox.folder, &self.mailbox.processed_folder, &self.mailbox.review_folder];
        others.retain(|(_, name)| own.iter().all(|it| self.quoted_path(it) != self.quoted_path(name)));
        others.sort();
        Ok(own.into_iter().map(|name| (false, name.clone())).chain(others).collect())
    }

    /// The response to `NAMESPACE` (RFC 2342), which the library cannot parse; empty if the server lacks it.
    async fn namespaces(&mut self) -> Result<String, FailureReason> {
        if !self.supports("NAMESPACE") {
            return Ok(String::new());
        }
        let mut stream = BufReader::new(self.session.get_mut());
        let exchange = async move {
            stream.write_all(b"N NAMESPACE\r\n").await?;
            stream.flush().await?;
            let (mut lines, mut found) = (stream.take(HEADER_BYTES_MAX as u64).lines(), String::new());
            while let Some(line) = lines.next_line().await?.filter(|line| !line.starts_with("N ")) {
                found.extend(line.strip_prefix("* NAMESPACE "));
            }
            io::Result::Ok(found)
        };
        self.shared.timeout(COMMAND_TIMEOUT, exchange).await.ok_or_else(timed_out)?.map_err(connection_lost)
    }

    fn quoted_path(&self, folder: &str) -> String {
        let prefix = if self.inbox_subfolders.iter().any(|it| it == folder) { "INBOX." } else { "" };
        format!("\"{prefix}{folder}\"")
    }

    /// Returns the folder's `UIDVALIDITY`.
    pub(super) async fn select(&mut self, folder: &str) -> Result<u32, FailureReason> {
        let command = format!("SELECT {}", self.quoted_path(folder));
        self.selected_folder =
            (folder.to_owned(), self.query(&command, parse_uid_validity).await?.pop().unwrap_or(0));
        Ok(self.selected_folder.1)
    }

    /// The UIDs that match, oldest first.
    pub(super) async fn search(&mut self, criteria: &str) -> Result<Vec<u32>, FailureReason> {
        self.search_with_deleted(&format!("UNDELETED {criteria}")).await
    }

    pub(super) async fn search_with_deleted(&mut self, criteria: &str) -> Result<Vec<u32>, FailureReason> {
        let mut uids = self.query(&format!("UID SEARCH {criteria}"), parse_search).await?.concat();
        uids.sort_unstable();
        Ok(uids)
    }

    /// Those of the emails that the server lists, oldest first. One damaged email can make it list none.
    pub(super) async fn list(&mut self, uids: &[u32]) -> Result<Vec<ListedEmail>, FailureReason> {
        if uids.is_empty() {
            return Ok(Vec::new());
        }
        let command = format!("UID FETCH {} (INTERNALDATE RFC822.SIZE)", uid_set(uids));
        let mut emails = default_if_rejected(self.query(&command, parse_listed).await)?;
        emails.sort_by_key(|email| email.uid);
        Ok(emails)
    }

    pub(super) async fn fetch_headers(
        &mut self,
        uids: &[u32],
        fields: &str,
    ) -> Result<Vec<(ListedEmail, Vec<u8>)>, FailureReason> {
        let items =
            format!("INTERNALDATE RFC822.SIZE BODY.PEEK[HEADER.FIELDS ({fields})]<0.{HEADER_BYTES_MAX}>");
        self.query(&format!("UID FETCH {} ({items})", uid_set(uids)), |it| {
            parse_listed(it).zip(parse_content(it))
        })
        .await
    }

    /// These bytes of an email, as far as it has them; `None` if it is gone.
    pub(super) async fn fetch(
        &mut self,
        uid: u32,
        bytes: Range<usize>,
    ) -> Result<Option<Vec<u8>>, FailureReason> {
        let command = format!("UID FETCH {uid} (BODY.PEEK[]<{}.{}>)", bytes.start, bytes.len());
        Ok(self.query(&command, parse_content).await?.pop())
    }

    /// Like [`Self::fetch`], but also `None` if the server cannot read the email.
    pub(super) async fn try_fetch(
        &mut self,
        uid: u32,
        bytes: Range<usize>,
    ) -> Result<Option<Vec<u8>>, FailureReason> {
        default_if_rejected(self.fetch(uid, bytes).await)
    }

    pub(super) async fn move_to(&mut self, uids: &[u32], folder: &str) -> Result<(), FailureReason> {
        let mut uids = uids.to_vec();
        let path = self.quoted_path(folder);
        if self.supports("MOVE") {
            match self.run(&format!("UID MOVE {} {path}", uid_set(&uids))).await {
                Err(error) if error == invalid_response() => self.reconnect_without_move().await?,
                result => return result,
            }
            let remaining = self.search(&format!("UID {}", uid_set(&uids))).await?;
            uids.retain(|uid| remaining.contains(uid));
        }
        if uids.is_empty() {
            return Ok(());
        }
        self.run(&format!("UID COPY {} {path}", uid_set(&uids))).await?;
        self.delete(&uids).await
    }

    /// Older Exchange servers answer `MOVE` with an invalid line, after which the library cannot continue.
    async fn reconnect_without_move(&mut self) -> Result<(), FailureReason> {
        self.session = Self::open(self.shared.clone(), &self.mailbox).await?.session;
        self.capabilities.retain(|name| name != "MOVE");
        let (folder, validity) = self.selected_folder.clone();
        if self.select(&folder).await? == validity {
            Ok(())
        } else {
            Err(unavailable("its UIDs have changed"))
        }
    }

    /// Without UIDPLUS they are only flagged, because `EXPUNGE` would also remove what others have flagged.
    pub(super) async fn delete(&mut self, uids: &[u32]) -> Result<(), FailureReason> {
        self.flag_deleted(uids, '+').await?;
        if self.supports("UIDPLUS") {
            self.run(&format!("UID EXPUNGE {}", uid_set(uids))).await?;
        }
        Ok(())
    }

    /// Deletes the emails for good, and checks that they are gone. Gmail does that only in its trash.
    pub(super) async fn purge(&mut self, uids: &[u32], trash: Option<&str>) -> Result<(), FailureReason> {
        if let Some(trash) = trash.filter(|it| self.supports("X-GM-EXT-1") && *it != self.selected_folder.0) {
            return self.move_to(uids, trash).await;
        }
        self.delete(uids).await?;
        if !self.supports("UIDPLUS") {
            // `EXPUNGE` removes every flagged email, so the others lose their flag meanwhile (RFC 4315).
            let others = self.search_with_deleted(&format!("DELETED NOT UID {}", uid_set(uids))).await?;
            self.flag_deleted(&others, '-').await?;
            self.run("EXPUNGE").await?;
            self.flag_deleted(&others, '+').await?;
        }
        let remaining = self.search_with_deleted(&format!("UID {}", uid_set(uids))).await?;
        if remaining.is_empty() { Ok(()) } else { Err(rejection("EXPUNGE")) }
    }

    async fn flag_deleted(&mut self, uids: &[u32], sign: char) -> Result<(), FailureReason> {
        for uids in uids.chunks(COMMAND_UIDS_MAX) {
            self.run(&format!("UID STORE {} {sign}FLAGS.SILENT (\\Deleted)", uid_set(uids))).await?;
        }
        Ok(())
    }

    /// Adds an email that counts as read and as decades old.
    pub(super) async fn append_old(&mut self, folder: &str, email: &str) -> Result<(), FailureReason> {
        let flags = Some("(\\Seen)");
        let date = Some("\"01-Jan-1990 00:00:00 +0000\"");
        let appending = self.session.append(folder.to_owned(), flags, date, email.to_owned());
        let result = self.shared.timeout(COMMAND_TIMEOUT, appending).await.ok_or_else(timed_out)?;
        result.map_err(|_| rejection("APPEND"))
    }

    fn supports(&self, capability: &str) -> bool {
        self.capabilities.iter().any(|known| known == capability)
    }

    async fn run(&mut self, command: &str) -> Result<(), FailureReason> {
        self.query(command, |_| None::<()>).await.map(drop)
    }

    /// Runs a command, and returns what `read` finds in its responses.
    async fn query<T>(
        &mut self,
        command: &str,
        read: fn(&Response<'_>) -> Option<T>,
    ) -> Result<Vec<T>, FailureReason> {
        let session = &mut self.session;
        let exchange = async move {
            let id = session.run_command(command.to_owned()).await.map_err(connection_lost)?;
            let mut values = Vec::new();
            while let Some(response) = session.read_response().await.map_err(read_failure)? {
                match response.parsed() {
                    Response::Done { tag, status: Status::Ok, .. } if *tag == id => return Ok(values),
                    Response::Done { outcome, .. }
                        if outcome.information.as_deref().is_some_and(denies_access) =>
                    {
                        return Err(login_rejected());
                    }
                    Response::Done { .. } => return Err(rejection(command)),
                    other => values.extend(read(other)),
                }
            }
            Err(unavailable("it closed the connection"))
        };
        self.shared.timeout(COMMAND_TIMEOUT, exchange).await.ok_or_else(timed_out)?
    }
}

pub(super) fn timed_out() -> FailureReason {
    unavailable("it did not respond in time")
}

/// Microsoft 365 accepts the login of an application without access to the mailbox, and then rejects its commands.
fn denies_access(text: &str) -> bool {
    text.contains("authenticated but not connected")
}

fn invalid_response() -> FailureReason {
    FailureReason::new(ErrorClass::Transient, "The IMAP server sent an invalid response.")
}

fn read_failure(error: io::Error) -> FailureReason {
    if error.kind() == io::ErrorKind::Other { invalid_response() } else { connection_lost(error) }
}

fn rejection(command: &str) -> FailureReason {
    FailureReason::new(ErrorClass::Transient, "The IMAP server rejected a command.")
        .with_code(command.trim_start_matches("UID ").split(' ').next().unwrap_or_default())
        .with_fix("Check the mailbox's quota and permissions, and `folder`, `processed_folder` and `review_folder`.")
}

fn uid_set(uids: &[u32]) -> String {
    uids.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
}

fn parse_capabilities(response: &Response<'_>) -> Option<Vec<String>> {
    let Response::Capabilities(all) = response else { return None };
    let names = all.iter().filter_map(|it| if let Capability::Atom(name) = it { Some(name) } else { None });
    Some(names.map(|name| name.to_ascii_uppercase()).collect())
}

fn parse_uid_validity(response: &Response<'_>) -> Option<u32> {
    let Response::Data { outcome, .. } = response else { return None };
    if let Some(ResponseCode::UidValidity(value)) = &outcome.code { Some(*value) } else { None }
}

fn parse_search(response: &Response<'_>) -> Option<Vec<u32>> {
    if let Response::MailboxData(MailboxDatum::Search(uids)) = response { Some(uids.clone()) } else { None }
}

/// A folder that can be selected: whether it has this attribute, and its name.
fn selectable_folder(response: &Response<'_>, attribute: &NameAttribute<'_>) -> Option<(bool, String)> {
    let Response::MailboxData(MailboxDatum::List(folder)) = response else { return None };
    let name: &str = &folder.name;
    let is_usable = !folder.name_attributes.contains(&NameAttribute::NoSelect)
        && name.chars().all(|c| matches!(c, ' '..='~') && !"\"\\".contains(c));
    is_usable.then(|| (folder.name_attributes.contains(attribute), name.to_owned()))
}

/// Whether a folder is the account's own: the longest prefix that it has is in the first of the three lists of
/// namespaces. The others are those of other accounts and of public folders.
fn is_personal(namespaces: &str, folder: &str) -> bool {
    let (personal, others) =
        namespaces.split_once("))").filter(|_| !namespaces.starts_with("NIL")).unwrap_or(("", namespaces));
    let longest = |list: &str| {
        let prefixes = list.split("(\"").skip(1).filter_map(|rest| rest.split('"').next());
        prefixes.filter(|prefix| folder.starts_with(prefix)).map(str::len).max()
    };
    longest(personal) >= longest(others) || folder.eq_ignore_ascii_case("INBOX")
}

/// Whether the folder is flagged as the junk folder and not only named so, and its name.
fn junk_candidate(response: &Response<'_>) -> Option<(bool, String)> {
    selectable_folder(response, &NameAttribute::Junk).filter(|(is_flagged, name)| {
        let short = name.strip_prefix("INBOX.").or_else(|| name.strip_prefix("INBOX/")).unwrap_or(name);
        *is_flagged || JUNK_FOLDER_NAMES.iter().any(|it| it.eq_ignore_ascii_case(short))
    })
}

fn parse_listed(response: &Response<'_>) -> Option<ListedEmail> {
    let Response::Fetch(_, attributes) = response else { return None };
    let mut uid = None;
    let mut date = None;
    let mut size = 0;
    for attribute in attributes {
        match attribute {
            AttributeValue::Uid(value) => uid = Some(*value),
            AttributeValue::InternalDate(text) => {
                date = Timestamp::strptime("%d-%b-%Y %H:%M:%S %z", text.trim()).ok()
            }
            AttributeValue::Rfc822Size(value) => size = *value as usize,
            _ => {}
        }
    }
    Some(ListedEmail { uid: uid?, arrived: Time(u64::try_from(date?.as_millisecond()).unwrap_or(0)), size })
}

fn parse_content(response: &Response<'_>) -> Option<Vec<u8>> {
    let Response::Fetch(_, attributes) = response else { return None };
    attributes.iter().find_map(|attribute| match attribute {
        AttributeValue::BodySection { data: Some(data), .. } => Some(data.to_vec()),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn namespaces_tell_own_folders_from_shared_ones() {
        let cyrus = r#"(("INBOX." ".")) (("user." ".")) (("" "."))"#;
        let dovecot = r#"(("" "/")) NIL (("Public/" "/")("Team/" "/"))"#;
        for (namespaces, own, shared) in [
            (cyrus, ["INBOX", "INBOX.Customers.2026"], ["user.kim", "Legal"]),
            (dovecot, ["Customers/2026", "Publications"], ["Public/Legal", "Team/Old"]),
        ] {
            assert_eq!(own.map(|folder| super::is_personal(namespaces, folder)), [true; 2]);
            assert_eq!(shared.map(|folder| super::is_personal(namespaces, folder)), [false; 2]);
        }
    }
}
