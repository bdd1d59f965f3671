//! The one table of refusals: every "no" that a client can see, with its status, its meaning and what the client should
//! do. `docs/reference/errors.md` is made from it. Never decides to refuse.

mod people;
mod problem;
#[cfg(test)]
mod tests;

pub use problem::Problem;

/// One line of the table.
#[derive(Debug)]
pub struct Row {
    /// Stable word for programs.
    pub code: &'static str,
    /// HTTP status.
    pub status: u16,
    /// What it means, for people.
    pub title: &'static str,
    /// What the client should do.
    pub advice: &'static str,
    /// What a person is told who has never heard of requests.
    pub says: &'static str,
}

macro_rules! table {
    ($($name:ident $status:literal $code:literal $title:literal $advice:literal $says:literal)+) => {
        /// A kind of refusal; its line of the table is [`Code::row`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Code {
            $(#[doc = $title] $name,)+
        }

        /// All lines, in the order of the documentation.
        pub const TABLE: &[Row] =
            &[$(Row { code: $code, status: $status, title: $title, advice: $advice, says: $says },)+];

        impl Code {
            /// Every code, in the table's order.
            pub const ALL: &[Self] = &[$(Self::$name,)+];
        }
    };
}

impl Code {
    /// Its line of the table.
    #[must_use]
    pub const fn row(self) -> &'static Row {
        &TABLE[self as usize]
    }
}

table! {
    MalformedJson 400 "malformed_json" "The body is not the JSON that is expected here"
        "Correct the request; repeating it will be refused again."
        "The request is not what is expected here."
    MalformedUtf8 400 "malformed_utf8" "The body is not UTF-8"
        "Encode the request as UTF-8."
        "The request is not UTF-8."
    MalformedQuery 400 "malformed_query" "A query parameter has no such value"
        "Correct the parameter that is named."
        "A part of the address is not understood."
    ShortKey 400 "creation_key_short" "The creation key does not fit"
        "Anonymous callers need an Idempotency-Key of 22 to 128 visible characters made from at least 16 random bytes."
        "This page began the conversation in a way that is not safe. Please reload it."
    TokenMissing 401 "token_missing" "There is no token"
        "Send `Authorization: Bearer TOKEN`; on a WebSocket from a browser the protocols `holdfast.v1, bearer.TOKEN`."
        "You are not signed in here."
    TokenBad 401 "token_bad" "The token is not one of ours"
        "Create the session, sign in, or use the API key again."
        "This sign-in is not known here. Please begin again."
    TokenExpired 401 "token_expired" "The token has expired or was signed out"
        "Sign in again, or create a session again with the same creation key."
        "Your sign-in has ended. Please sign in or begin again."
    IdentityRequired 401 "identity_required" "This service takes no anonymous customers"
        "Send `identity`, a signed JWT of the customer."
        "Please sign in on the website first: this chat is for customers who are known there."
    IdentityBad 401 "identity_bad" "The identity cannot be verified"
        "Have a fresh one signed (HS256 or ES256 by the service's key, with `sub` and `exp`)."
        "Your sign-in on the website could not be confirmed. Please sign in there again."
    SignInFailed 401 "sign_in_failed" "Agent or password is wrong"
        "Check both; after several failures wait a minute."
        "The name or the password is wrong."
    NoGroup 403 "no_group" "None of this person's groups works here"
        "Ask an admin to let one of your groups in."
        "You are known, but none of your groups may work here. Ask an admin to let one of them in."
    WrongSession 403 "wrong_session" "The token belongs to another session"
        "Use the token that this session's create or join gave."
        "That belongs to another conversation."
    NotInSession 403 "not_in_session" "The caller is not, or no longer, in this session"
        "Join the session first."
        "You are not in this conversation, or no longer."
    NotAllowed 403 "not_allowed" "This role may not do that"
        "Ask someone who may."
        "You may not do that. Ask someone who may."
    WrongNamespace 403 "wrong_namespace" "The userdata key belongs to a name space that the caller may not write"
        "Customers write keys that begin with `customer.`, staff also `staff.`, integrations also `system.`."
        "That cannot be changed from here."
    FilesOff 403 "files_off" "This service takes no files"
        "Send words; what may be sent is answered by `GET /v1/sessions/{session}/files`."
        "Files cannot be sent here."
    NoRoute 404 "not_found" "There is nothing at this path"
        "See /openapi.json on this listener."
        "There is nothing at this address."
    NoSession 404 "no_session" "There is no such session"
        "Check the id; a session that was never acknowledged may not exist."
        "There is no such conversation."
    NoService 404 "no_service" "There is no such service"
        "Use the name of a configured service."
        "There is no such service."
    NoParty 404 "no_party" "There is no such party in this session"
        "Read the session's parties again."
        "This person is not in the conversation any more."
    NoFile 404 "no_file" "There is no such file"
        "Use the `seq` of a notice of kind `file` that says `here`; other files lie elsewhere."
        "There is no such file."
    WrongMethod 405 "wrong_method" "This path has no such method"
        "See /openapi.json on this listener."
        "That cannot be done at this address."
    CreationKeyReused 409 "creation_key_reused" "This creation key already made a session with other content"
        "Draw a new key for a new session."
        "This conversation was begun with other words already. Please begin a new one."
    MessageIdReused 409 "message_id_reused" "This id was used before with other content"
        "Draw a new id for new content; repeat only the same content under the same id."
        "Another message was sent in the place of this one. Please send it again."
    Rewound 409 "rewound" "The session was restored to an earlier state: it ends before what the caller knows"
        "Forget its events, read it again from the beginning, and then send again."
        "The latest messages were lost when the server was restored. Please look at the conversation again."
    NotAssigned 409 "not_assigned" "The caller has no assignment in this session"
        "Accept an offer of this session first."
        "This conversation is not yours to work on. Accept it first."
    NotSignedIn 409 "not_signed_in" "This device is not signed in"
        "Sign in again."
        "You are not signed in on this device any more. Please sign in again."
    AgentState 409 "agent_state" "The agent's day does not allow that now"
        "Read the agent's state again and do as the detail says."
        "That is not possible at the moment."
    NoAgentYet 409 "no_agent_yet" "Files can be sent once an agent is there"
        "Wait until an agent has joined, then send it again."
        "Files can be sent as soon as somebody from our team is here."
    SessionClosed 410 "session_closed" "The chat is closed"
        "Create a new session; staff may still file and annotate this one."
        "This chat is closed."
    SessionStopped 410 "session_stopped" "The interaction is over"
        "Read its record; nothing can be added."
        "This conversation is over."
    OfferOver 410 "offer_over" "There is no such offer, or it has ended"
        "Wait for the next offer."
        "This offer has ended. The next one will come."
    InvitationUsed 410 "invitation_used" "Somebody else has used this invitation"
        "Have another one made. Whoever used it comes back with the Idempotency-Key of the first join."
        "Somebody has used this invitation already. If it was you, come back in the browser in which you did; otherwise ask for a new one."
    FileGone 410 "file_gone" "The file is deleted"
        "Nothing brings it back."
        "This file has been deleted."
    LinkOver 410 "link_over" "This link to a file has ended"
        "Ask for another one: `GET /v1/sessions/{session}/files/{seq}`."
        "This link has ended. Please open the file from the conversation again."
    VersionConflict 412 "version_conflict" "Another version is in force"
        "Read the version in force, make the change in it, and send that."
        "Somebody else has changed this meanwhile. Please look at it again."
    TooLarge 413 "too_large" "A field or body is over its limit"
        "Send less; the limit is named."
        "That is too long."
    FileTooLarge 413 "file_too_large" "The file is larger than this service takes"
        "Send a smaller one; `limit` has the bytes."
        "This file is too large."
    TooManyFiles 413 "too_many_files" "The conversation has as many files as it may"
        "Delete one first; `limit` has their number."
        "No more files can be sent in this conversation."
    FilesFull 413 "files_full" "The conversation's files would be too large together"
        "Send a smaller one, or delete one first; `limit` has the bytes."
        "There is no room for this file in this conversation."
    MediaType 415 "media_type" "The body must be JSON"
        "Send `Content-Type: application/json`."
        "The request is not JSON."
    FileType 415 "file_type" "Files of this type are not taken"
        "Send a file whose true type is allowed; what its name or the request says of it does not count."
        "Files of this type cannot be sent here."
    Malformed 422 "malformed_field" "A field has no such value"
        "Correct the field that is named."
        "Something in it does not fit."
    NoTarget 422 "no_target" "There is no such queue or agent"
        "Use a configured queue or agent."
        "There is no such queue or agent."
    NoDisposition 422 "no_disposition" "The service has no such disposition"
        "Use one of the service's dispositions."
        "There is no such code to file this conversation under."
    FileHarmful 422 "file_harmful" "The scanner found something harmful in the file"
        "Do not send it again."
        "This file was not sent: it seems to hold a virus."
    UploadBroken 422 "upload_broken" "The file did not come whole"
        "Send it again, from the beginning, under the same id."
        "The file did not arrive as a whole. Please send it again."
    NotUpgrade 426 "not_a_websocket" "This path speaks WebSocket only"
        "Open it as a WebSocket, version 13."
        "This address is for live connections only."
    NoBase 428 "if_match" "It is not said from which version this was made"
        "Send the version that was read in `If-Match`; 0 for the first."
        "Please read it again before you change it."
    TooFast 429 "too_fast" "The sender is over its rate"
        "Wait as long as Retry-After says, then repeat under the same id."
        "You write faster than this chat can follow. Please wait a moment."
    TooManyAttempts 429 "too_many_attempts" "Too many sign-ins were tried"
        "Wait as long as Retry-After says."
        "Too many sign-ins were tried. Please wait a moment."
    TooManySessions 429 "too_many_sessions" "Too many sessions were created"
        "Wait as long as Retry-After says, then repeat under the same creation key."
        "Too many conversations were begun from here. Please wait a moment."
    TooMany 429 "too_many" "There are as many of these as there may be"
        "End some first."
        "There are as many as there may be. End some first."
    Internal 500 "internal" "The server failed"
        "Report the request id. Repeat under the same id."
        "Something went wrong on the server. Please try again."
    Quarantined 503 "quarantined" "This session is quarantined after a fault of the server"
        "Its events can still be read; report it to the operator."
        "This conversation is halted after a fault of the server. What was said can still be read."
    Unknown 503 "unknown" "The outcome is unknown"
        "It may be stored now, later or never. Repeat it under the same id until it is answered."
        "It is not certain yet whether this has arrived. It is safe to send it again."
    Busy 503 "busy" "Too much is waiting"
        "Nothing was stored. Wait as long as Retry-After says, then repeat under the same id."
        "A lot is going on at the moment. Please wait a moment."
    StoreFull 503 "store_full" "The store is below its reserve of free space"
        "Nothing was stored. Reads go on; repeat under the same id later."
        "Nothing new can be stored at the moment. Please try again later."
    Behind 503 "behind" "This node knows less than the client does"
        "Nothing was stored. Repeat under the same id; a newer owner will answer."
        "One moment, please. This is being moved to another server."
    CutOff 503 "cut_off" "This node is cut off from the others"
        "Nothing was stored. Repeat it elsewhere under the same id; this node answers again when it is back."
        "This server cannot reach the others. Please connect again."
    ProviderAway 503 "provider_away" "The identity provider does not answer as it should"
        "Nobody was signed in. Begin again in a moment, or use a password if you may."
        "The company's sign-in does not answer at the moment. Please try again, or use a password if you have one."
    NoFileStore 503 "no_file_store" "This process has no place for files"
        "Set `files.url` on the nodes, and bring them to the release of their edges; `holdfast doctor` says more."
        "Files cannot be sent here."
    FilesAway 503 "files_away" "The file store does not answer"
        "Nothing was shared. Send it again later under the same id; words go through."
        "Files cannot be sent or opened at the moment. Please try again in a while."
    ScannerAway 503 "scanner_away" "The scanner does not answer"
        "Nothing was shared. Send it again later under the same id."
        "Files cannot be checked at the moment, so they are not sent. Please try again in a while."
    Closing 503 "closing" "This node is starting or stopping"
        "Connect again; another node, or this one a little later, will answer."
        "This server is starting or stopping. Please connect again."
}

/// The table as Markdown, for `docs/reference/errors.md`.
#[must_use]
pub fn markdown() -> String {
    use std::fmt::Write as _;
    let mut out = String::from(
        "# Refusals\n\nEvery refusal is `application/problem+json` with `type`, `title`, `status`, `code`, `detail` and, \
         where it helps, `field`, `limit`, `line`, `column` and `retry_ms`.\nThe statuses 429 and 503 carry \
         `Retry-After`. `detail` is for people: a page may show it as it is. `code`, `field` and `advice`, what to do, are for \
         programs and those who write them.\nThis table is made from the code (`src/edge/refusals/mod.rs`).\n\n\
         | code | status | meaning | what to do | what people are told |\n|---|---|---|---|---|\n",
    );
    for row in TABLE {
        // Writing to a String cannot fail.
        let _ = writeln!(
            out,
            "| `{}` | {} | {} | {} | {} |",
            row.code, row.status, row.title, row.advice, row.says
        );
    }
    out
}
