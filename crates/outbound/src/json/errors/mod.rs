//! Every error that a client can receive, with its status, meaning and remedy. `docs/reference/errors.md` is
//! generated from this table.

#[doc(hidden)]
pub mod conversions;
mod field_messages;
mod problem;
mod response;
#[cfg(test)]
mod tests;

use serde::Serialize;
use utoipa::ToSchema;

pub use problem::{Problem, ProblemJson};

/// The definition of an error code.
#[derive(Debug)]
pub struct ErrorSpec {
    /// The stable identifier that programs match on.
    pub code: &'static str,
    /// The HTTP status.
    pub status: u16,
    /// A summary for developers.
    pub title: &'static str,
    /// What the client should do.
    pub advice: &'static str,
    /// The default message for end users.
    pub detail: &'static str,
}

macro_rules! errors {
    ($($name:ident $status:literal $code:tt $title:literal $advice:literal $detail:literal)+) => {
        /// Identifies an error. Later releases add codes; handle an unknown one by its `status`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
        #[schema(as = ErrorCode)]
        pub enum Code {
            $(#[doc = $title] #[serde(rename = $code)] $name,)+
        }

        const SPECS: &[ErrorSpec] = &[$(
            ErrorSpec { code: $code, status: $status, title: $title, advice: $advice, detail: $detail },
        )+];
    };
}

impl Code {
    /// The definition of this code.
    #[must_use]
    pub const fn spec(self) -> &'static ErrorSpec {
        &SPECS[self as usize]
    }
}

errors! {
    MalformedJson 400 "malformed_json" "The body is not the expected JSON"
        "Correct the request; an unchanged retry is rejected again."
        "The request is invalid."
    MalformedUtf8 400 "malformed_utf8" "The body is not valid UTF-8"
        "Encode the request as UTF-8."
        "The request is not valid UTF-8."
    MalformedQuery 400 "malformed_query" "A query parameter is invalid"
        "Correct the parameter named in the error."
        "The URL contains an invalid parameter."
    CreationKeyShort 400 "creation_key_short" "The creation key is invalid"
        "Anonymous clients must send an Idempotency-Key of 22 to 128 visible characters, generated from at \
         least 16 random bytes."
        "This page could not start the conversation securely. Please reload it."
    TokenMissing 401 "token_missing" "The token is missing"
        "Send `Authorization: Bearer TOKEN`; for a browser WebSocket, use the subprotocols `holdfast.v1, \
         bearer.TOKEN`."
        "You are not signed in."
    TokenInvalid 401 "token_bad" "The token is invalid"
        "Create the session again, sign in again, or check the API key."
        "Your sign-in is not valid. Please start again."
    TokenExpired 401 "token_expired" "The token has expired or was revoked"
        "Sign in again, or create the session again with the same creation key."
        "Your sign-in has expired. Please sign in or start again."
    IdentityRequired 401 "identity_required" "This service does not accept anonymous customers"
        "Send `identity`, a signed JWT that identifies the customer."
        "Please sign in on the website first. This chat is for signed-in customers."
    IdentityInvalid 401 "identity_bad" "The identity cannot be verified"
        "Sign a new JWT (HS256 or ES256 with the service's key, with `sub` and `exp`)."
        "Your sign-in on the website could not be verified. Please sign in there again."
    SignInFailed 401 "sign_in_failed" "The agent name or password is incorrect"
        "Check both; after several failures, wait a minute."
        "The name or password is incorrect."
    NoGroup 403 "no_group" "None of the user's groups has access"
        "Ask an admin to grant access to one of your groups."
        "None of your groups has access. Ask an admin to grant access to one of them."
    WrongSession 403 "wrong_session" "The token belongs to another session"
        "Use the token returned when you created or joined this session."
        "That belongs to another conversation."
    NotInSession 403 "not_in_session" "The caller is not a participant in this session"
        "Join the session first."
        "You are not a participant in this conversation."
    SignatureBad 403 "signature_bad" "The provider's signature is missing or wrong"
        "Check that the channel's secret and `messaging.public_url` match the provider's settings."
        "The signature of this request is invalid."
    NotAllowed 403 "not_allowed" "The caller's role does not permit this"
        "Use an account or API key with the required role."
        "You do not have permission to do that."
    WrongPassword 403 "wrong_password" "The current password is incorrect"
        "Check the password; after several failures, wait a minute."
        "The current password is incorrect."
    PasswordChangeRequired 403 "password_change_required" "The temporary password must be changed first"
        "Call `POST /v1/agents/me/password`, and use the token that it returns."
        "Please choose a new password first."
    SecondFactorRequired 403 "second_factor_required" "The account has a second factor"
        "Send the password and a code to `POST /v1/sign-in/second-factor`. Programs should use an API key."
        "This account also needs a code from its authenticator app."
    SecondFactorSetupRequired 403 "second_factor_setup_required" "The account must add a second factor"
        "Sign in on a staff page, or call `POST /v1/sign-in/second-factor/secret` and then `/enable`."
        "Please set up an authenticator app first."
    WrongCode 403 "wrong_code" "The code is incorrect or was already used"
        "Use the app's next code or a recovery code, and check the device's clock."
        "The code is incorrect or was already used."
    LinkInvalid 403 "link_invalid" "The link is invalid, has expired or was used"
        "Request a new invitation or password reset."
        "This link has expired or was already used. Please ask for a new one."
    WrongNamespace 403 "wrong_namespace" "The caller may not write to this userdata namespace"
        "Customers write keys that begin with `customer.`, staff also `staff.`, integrations also `system.`."
        "You do not have permission to change that."
    FilesDisabled 403 "files_off" "File sharing is disabled for this service"
        "Send text instead; `GET /v1/sessions/{session}/files` returns what is allowed."
        "Files cannot be sent here."
    NotFound 404 "not_found" "The path was not found"
        "See /openapi.json on this listener."
        "This address was not found."
    NoSession 404 "no_session" "The session was not found"
        "Check the id; a session that was never acknowledged may not exist."
        "The conversation was not found."
    NoService 404 "no_service" "The service was not found"
        "Use the name of a configured service."
        "The service was not found."
    NoParty 404 "no_party" "The party was not found in this session"
        "Read the session's parties again."
        "This person is no longer in the conversation."
    NoFile 404 "no_file" "The file was not found"
        "Use the `seq` of a `file` notice that has `here` set; other files are stored externally."
        "The file was not found."
    NoContact 404 "no_contact" "The contact was not found"
        "Check the id; contacts of other units are not visible."
        "The contact was not found."
    NoChannel 404 "no_channel" "The channel was not found"
        "Use a configured channel, or a conversation that is on one. Web chats have no channel."
        "This channel was not found."
    NoWebhook 404 "no_webhook" "The webhook was not found"
        "Use the name of a `[webhook.NAME]` that has `events`."
        "This webhook was not found."
    NoMessage 404 "no_message" "The message was not found"
        "Use the `seq` of a message of this session."
        "This message was not found."
    NoConsult 404 "no_consult" "The consult was not found"
        "Use the `seq` of a `consult_requested` event of this session."
        "This consult was not found."
    NoHold 404 "no_hold" "The legal hold was not found"
        "List the holds again; this one may have been released."
        "This legal hold was not found."
    NoErasure 404 "no_erasure" "The erasure request was not found"
        "Use an id that `GET /v1/admin/erasures` lists."
        "This erasure request was not found."
    NoCertificate 404 "no_certificate" "The erasure request has no certificate yet"
        "Wait until the request's status is `complete` or `partial`."
        "The certificate is issued when the erasure has finished."
    WrongMethod 405 "wrong_method" "The method is not allowed for this path"
        "See /openapi.json on this listener."
        "This address does not support that action."
    BodyIncomplete 408 "body_incomplete" "The request body was not received completely"
        "Nothing was stored. Retry with the same ID."
        "The request did not arrive completely. Please try again."
    CreationKeyReused 409 "creation_key_reused" "This creation key was already used with different content"
        "Generate a new key for each new session."
        "This conversation was already started with different details. Please start a new one."
    MessageIdReused 409 "message_id_reused" "This id was already used with different content"
        "Generate a new id for new content; reuse an id only to retry the same content."
        "This message conflicts with an earlier one. Please send it again."
    Rewound 409 "rewound" "The session was restored to a state older than the caller's"
        "Discard the cached events, read the session from the beginning, then send again."
        "The latest messages were lost when the server was restored. Please review the conversation."
    NotAssigned 409 "not_assigned" "The caller is not assigned to this session"
        "Accept an offer for this session first."
        "This conversation is not assigned to you. Accept it first."
    NotSignedIn 409 "not_signed_in" "This device is not signed in"
        "Sign in again."
        "You are no longer signed in on this device. Please sign in again."
    NoPassword 409 "no_password" "The agent signs in only through an identity provider"
        "Change the password at the identity provider."
        "You sign in through your company's identity provider. Change your password there."
    AgentState 409 "agent_state" "The agent's current state does not allow this"
        "Read the agent's state again; `detail` gives the reason."
        "That is not possible at the moment."
    ConfigReadOnly 409 "config_read_only" "The console cannot change the configuration"
        "Change the configuration files and run `holdfast apply`, or set `admin.console` to `edit`."
        "The configuration is managed in files, so it cannot be changed here."
    AssistOff 409 "assist_off" "Agent assist is not enabled for this service"
        "Set the service's `assist`, and its `assist_model` for drafts, summaries and translations."
        "This assistance is not available for this conversation."
    LevelTooLow 409 "level_too_low" "This requires a higher storage level"
        "Nothing was stored. Upgrade all nodes and apply a configuration that raises the level."
        "This feature is not enabled yet. Please contact your administrator."
    NoAgentYet 409 "no_agent_yet" "Files can be sent only after an agent has joined"
        "Wait until an agent has joined, then send the file again."
        "You can send files once an agent has joined."
    AtCapacity 409 "at_capacity" "The agent has no free capacity"
        "Retry after one of the agent's conversations has ended."
        "There is no free capacity for another conversation."
    AlreadyAssigned 409 "already_assigned" "Another agent has the conversation"
        "Read the session again; a supervisor names the current agent in `from` to take over."
        "Another agent has already taken this conversation."
    AlreadyInvited 409 "already_invited" "The colleague or queue is already invited"
        "Wait for the open request, or end it first."
        "This colleague is already invited or taking part."
    NotAsync 409 "not_async" "The service is not asynchronous"
        "Set `async = true` on the service to park or reopen its conversations."
        "This conversation cannot be continued later."
    UnreadMessages 409 "unread_messages" "The customer has written since `after`"
        "Read the new events, then send the request with a new id and the latest `after`."
        "The customer has just written. Please read the message first."
    AlreadyAnswered 409 "already_answered" "A colleague has replied since `after`"
        "Read the new events. If the message is still needed, send it with a new id and the latest `after`."
        "A colleague has just replied. Please read their message first."
    ReplyWindowClosed 409 "reply_window_closed" "The channel's reply window is closed or its quota is used up"
        "Send a template if the channel has one, or wait until the customer writes."
        "You can reply again when the customer writes. Until then, only a template can be sent."
    OptedOut 409 "opted_out" "The customer has opted out of messages on this channel"
        "Send nothing until the customer opts in again."
        "The customer has asked not to receive messages on this channel."
    OnHold 409 "on_hold" "A legal hold covers the conversation or contact"
        "Nothing was changed. An admin must release the hold first."
        "This data is on legal hold and cannot be changed."
    NotFailed 409 "not_failed" "The delivery of the message has not failed"
        "Resend only a message whose delivery has failed."
        "This message has not failed, so it was not sent again."
    AlreadySent 409 "already_sent" "A message to a channel cannot be retracted"
        "Send a correction instead."
        "This message is addressed to the customer's device and cannot be retracted."
    NoIdentifier 409 "no_identifier" "The customer has no identifier"
        "Close the conversation instead. A block needs an identity, an email address or a phone number."
        "This visitor is anonymous and cannot be blocked."
    PushNotConfigured 409 "push_not_configured" "This kind of push notification is not configured"
        "Use a kind that has a `[push.KIND]` table."
        "Notifications are not available here."
    SessionOpen 409 "session_open" "The conversation is still open"
        "Send the message to this session instead of reopening it or starting another."
        "This conversation is still open."
    FollowUpResolved 409 "follow_up_resolved" "The conversation no longer needs a follow-up"
        "Somebody has replied to it or dismissed it. After a reply, `Location` names that conversation."
        "A colleague has already dealt with this conversation."
    SameContact 409 "same_contact" "Both ids belong to the same contact"
        "Read the contact again; the two may already be merged."
        "These are already the same contact."
    NotMerged 409 "not_merged" "The contact is not a merged member"
        "Use one of the ids in `members`."
        "This contact was not merged into this one."
    ErasureChanged 409 "erasure_changed" "The erasure covers another number of conversations than was confirmed"
        "Nothing was erased. Review a new preview, and confirm its `count`."
        "The list of conversations has changed. Please review it again."
    BackfillRunning 409 "backfill_running" "Older conversations are still being linked to their contacts"
        "Nothing was changed. Retry when the contact backfill has finished."
        "Older conversations are still being linked to their contacts. Please try again later."
    SessionClosed 410 "session_closed" "The chat is closed"
        "Create a new session; staff can still set a disposition and add notes to this one."
        "This chat is closed."
    SessionStopped 410 "session_stopped" "The interaction has ended"
        "Read its record; nothing can be added."
        "This conversation has ended."
    SessionErased 410 "session_erased" "The conversation was erased"
        "Discard any copy of it. Its id and creation key cannot be used again."
        "This conversation has been erased."
    OfferEnded 410 "offer_over" "The offer does not exist or has ended"
        "Wait for the next offer."
        "This offer is no longer available."
    InvitationUsed 410 "invitation_used" "The invitation has already been used"
        "Request a new invitation. To rejoin, send the Idempotency-Key of the first join."
        "This invitation has already been used. If you used it, open it in the same browser; otherwise ask \
         for a new one."
    FileGone 410 "file_gone" "The file has been deleted"
        "Do not retry; a deleted file cannot be recovered."
        "This file has been deleted."
    LinkExpired 410 "link_over" "The file link has expired"
        "Request a new link: `GET /v1/sessions/{session}/files/{seq}`."
        "This link has expired. Please open the file from the conversation again."
    RetractExpired 410 "retract_expired" "The message can no longer be retracted"
        "Retract a message within the service's `retract_within`, or send a correction."
        "It is too late to retract this message."
    ReopenExpired 410 "reopen_expired" "The conversation can no longer be reopened"
        "Create a new session."
        "This conversation can no longer be continued. Please start a new one."
    ChangesExpired 410 "changes_expired" "The change feed does not reach back to this time"
        "List all records without `changed_since`, then poll from the time at which you started."
        "Changes from that time are not available."
    VersionConflict 412 "version_conflict" "A different version is active"
        "Read the active version, apply your change to it, and send the result."
        "Someone else has changed this in the meantime. Please reload it."
    TooLarge 413 "too_large" "A field or the body exceeds its size limit"
        "Send less; `limit` gives the maximum."
        "That is too long."
    FileTooLarge 413 "file_too_large" "The file exceeds the service's size limit"
        "Send a smaller file; `limit` gives the maximum in bytes."
        "This file is too large."
    TooManyFiles 413 "too_many_files" "The conversation has reached its file limit"
        "Delete a file first; `limit` gives the maximum number."
        "No more files can be sent in this conversation."
    FilesFull 413 "files_full" "The conversation's files would exceed their total size limit"
        "Send a smaller file or delete one first; `limit` gives the maximum in bytes."
        "This file would exceed the storage limit of this conversation."
    MediaType 415 "media_type" "The body must be JSON"
        "Send `Content-Type: application/json`."
        "The request is not JSON."
    FileType 415 "file_type" "This file type is not allowed"
        "Send a file of an allowed type. The type is detected from the content, not from the name or headers."
        "Files of this type cannot be sent here."
    Malformed 422 "malformed_field" "A field is invalid"
        "Correct the field named in `field`."
        "The request contains an invalid value."
    InvalidConfig 422 "invalid_config" "The configuration is invalid"
        "Nothing was applied. Correct the keys that `errors` lists."
        "The configuration is invalid."
    NoTarget 422 "no_target" "The queue or agent was not found"
        "Use a configured queue, agent or workbin of the unit, or a flow step that has a title."
        "The queue, agent, flow step or workbin was not found."
    NoDisposition 422 "no_disposition" "The disposition is not defined for this service"
        "Use one of the service's dispositions."
        "This disposition is not available for this conversation."
    NoTemplate 422 "no_template" "The template is not defined for this channel"
        "Use one of the templates that `GET /v1/sessions/{session}/channel` lists."
        "This template is not available."
    NoTag 422 "no_tag" "The tag is not defined for this unit"
        "Use one of the tags that `GET /v1/choices` lists."
        "This tag is not available."
    FileInfected 422 "file_harmful" "The virus scanner rejected the file"
        "Do not send it again."
        "This file was not sent because it appears to contain a virus."
    UploadIncomplete 422 "upload_broken" "The upload was incomplete"
        "Upload the whole file again with the same id."
        "The upload was incomplete. Please send the file again."
    ModelFailed 424 "model_failed" "The model failed, or its result was rejected"
        "Nothing was stored or sent. Retry, or continue without it."
        "The model gave no usable result. Please try again."
    UpgradeRequired 426 "not_a_websocket" "This path requires a WebSocket upgrade"
        "Open it as a WebSocket, version 13."
        "This address accepts only WebSocket connections."
    IfMatchRequired 428 "if_match" "The If-Match header is required"
        "Send the version that you read in `If-Match`, or 0 for the first version."
        "Please reload this before you change it."
    TooFast 429 "too_fast" "The sender exceeded the rate limit"
        "Wait for Retry-After, then retry with the same id."
        "You are sending messages too quickly. Please wait a moment."
    TooManyAttempts 429 "too_many_attempts" "The sign-in rate limit was exceeded"
        "Wait for Retry-After, then retry."
        "Too many sign-in attempts. Please wait a moment."
    TooManySessions 429 "too_many_sessions" "The rate limit for new sessions was exceeded"
        "Wait for Retry-After, then retry with the same creation key."
        "Too many conversations were started from your network. Please wait a moment."
    TooMany 429 "too_many" "The maximum number has been reached"
        "Close some of the existing ones first."
        "The limit has been reached. Close some first."
    Internal 500 "internal" "Internal server error"
        "Report the request id. Retry with the same id."
        "Something went wrong on the server. Please try again."
    Quarantined 503 "quarantined" "The session is quarantined after a server fault"
        "Its events can still be read; report it to the operator."
        "This conversation was stopped by a server error. You can still read its messages."
    Unknown 503 "unknown" "The outcome is unknown"
        "The change may be stored now, later or never. Retry with the same id until the outcome is definite."
        "Delivery has not been confirmed yet. It is safe to send this again."
    Busy 503 "busy" "The server is overloaded"
        "Nothing was stored. Wait for Retry-After, then retry with the same id."
        "The server is busy. Please wait a moment."
    StoreFull 503 "store_full" "The store's free space is below its reserve"
        "Nothing was stored. Reads still work; retry later with the same id."
        "Nothing new can be stored at the moment. Please try again later."
    Behind 503 "behind" "This node's state is older than the client's"
        "Nothing was stored. Retry with the same id; the new owner will respond."
        "One moment, please. This conversation is moving to another server."
    Partitioned 503 "cut_off" "This node is partitioned from the cluster"
        "Nothing was stored. Retry on another node with the same id."
        "This server is temporarily unavailable. Please reconnect."
    ProviderUnavailable 503 "provider_away" "The identity provider is unavailable"
        "The sign-in did not complete. Try again shortly, or use a password if you have one."
        "Single sign-on is unavailable at the moment. Please try again, or use a password if you have one."
    NoFileStore 503 "no_file_store" "No file store is configured"
        "Set `files.url` on the nodes and upgrade them to the release of their edges; run `holdfast \
         doctor` for details."
        "Files cannot be sent here."
    FileStoreUnavailable 503 "files_away" "The file store is unavailable"
        "Nothing was shared. Retry later with the same id; text messages still work."
        "Files cannot be sent or opened at the moment. Please try again later."
    ScannerUnavailable 503 "scanner_away" "The virus scanner is unavailable"
        "Nothing was shared. Retry later with the same id."
        "Files cannot be scanned at the moment, so they cannot be sent. Please try again later."
    SearchUnavailable 503 "search_unavailable" "No search index is reachable"
        "Retry later, or list records without `q`, `channel` and `data.KEY`. If it persists, check \
         `search.index` and the nodes' logs."
        "Search is unavailable at the moment. Please try again later."
    Closing 503 "closing" "This node is starting or stopping"
        "Reconnect to another node, or to this one shortly."
        "This server is starting or stopping. Please reconnect."
}

/// The table as Markdown, for `docs/reference/errors.md`.
#[must_use]
pub fn markdown() -> String {
    use std::fmt::Write as _;
    let mut out = String::from(
        "# Errors\n\n\
         Every error response is `application/problem+json` with `type`, `title`, `status`, `code`, `detail` and\n\
         `advice`, plus `field`, `limit`, `line`, `column` and `retry_ms` where they apply. Statuses 429 and 503 carry\n\
         `Retry-After`. Programs should match on `code` and `field`: the texts can change between releases. `detail`\n\
         is written for end users, so a page can display it unchanged. `advice` is for developers.\n\n\
         This page is generated from `crates/outbound/src/json/errors/mod.rs`.\n\n\
         | Code | Status | Title | Advice | Default detail |\n|---|---|---|---|---|\n",
    );
    for spec in SPECS {
        // Writing to a String cannot fail.
        let _ = writeln!(
            out,
            "| `{}` | {} | {} | {} | {} |",
            spec.code, spec.status, spec.title, spec.advice, spec.detail
        );
    }
    out
}
