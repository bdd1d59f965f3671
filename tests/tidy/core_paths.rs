//! Names every public item of `holdfast_core` 0.4.0, so that removing or moving one does not compile.
#![expect(unused_imports, reason = "resolving the paths is the check")]

#[rustfmt::skip]
const _: () = {
    { use holdfast_core::{messaging_event, nested_rows, redact_as_debug}; }
    { use holdfast_core::agent::{AgentDay, AgentDecision, AgentDraft, AgentEffect, AgentReceipt, AgentRefusal,
        CarriedOver, Device, DevicePresence, EXTERNAL_TTL_MAX, EXTERNAL_WORK_MAX, FREE_CONSULTS_MAX, Load,
        NO_ANSWER, PULL_TIMEOUT, Past, PendingAgentEffect, Reservation, SavedAgentDay}; }
    { use holdfast_core::agent::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput, ExternalWork, Held,
        Pull, ReleaseWhy, Stage, WorkbinAlert}; }
    { use holdfast_core::center::{AGENT_NAME, AccountRules, Agent, ApiKey, Appearance, Asynchronous,
        AtClosing, Center, Change, Contacts, CrmLink, Difference, FIELD_KINDS, FeatureKeys, Features,
        FieldKind, FileRefusal, Files, FilesSent, FormField, FormGroup, Gms, Group, Hours, IdentifyBy,
        KeyInfo, Label, Monitoring, OnMissed, OnUnanswered, Origin, Overflow, PARK_FOR_MAX, Parsed, Passwords,
        Person, Placement, Problem, Queue, RETENTION_DELAY, Rate, Repeats, ReplyDeadlines, Reports, Routing,
        SKILL_LEVEL_MAX, SURVEY_SCORES_MAX, Scan, SecondFactorRule, Secret, SecretFiles, Service, ServiceText,
        Shape, Side, SignIn, Skill, SkillLevels, Source, StaffRole, Survey, TableInfo, Tag, Texts, Timers,
        Unit, Upstream, VariantInfo, Workbin, built_in, check_nesting, diff, explain, export,
        is_secret_file_name, keys, meant, parse, quoted, read, read_duration, read_size, with_current_header,
        write_duration, write_size}; }
    { use holdfast_core::center::flow::answers::{BOT, NAME, SOLVED, bot, flow}; }
    { use holdfast_core::center::flow::steps::{ANSWERED, Ask, CLOSED, Call, Expect, Flow, Mail, OTHER, Pause,
        QueueStep, Say, Set, SetValues, Step, StepAction}; }
    { use holdfast_core::center::flow::survey::{ASK_KEY, COMMENT, COMMENT_KEY, NAME, STARS, flow, text,
        typed_stars}; }
    { use holdfast_core::center::flow::templates::{Budget, Context, TemplateError, Value, Variables,
        arguments_of, check_condition, check_text, is_template, map}; }
    { use holdfast_core::center::integrations::{AnswerTexts, AwsKey, Bot, BotProtocol, CUSTOMER_EVENT_TYPES,
        Dialogflow, KnowledgeBot, KnowledgeSettings, Lex, Llm, Mail, Model, OAuthClient, STAFF_EVENT_TYPES,
        SigningSecrets, Subscription, Webhook}; }
    { use holdfast_core::center::level::{NEWEST, Requirement, applied, beyond_first, required, stored}; }
    { use holdfast_core::center::messaging::{Apns, Apple, Channel, ChannelKind, ChannelTemplate, CustomPush,
        DeriveVapidKey, Fcm, Header, Instagram, Mailbox, Messaging, Messenger, MetaApp, NativeContent,
        OnUnknown, Open, OpenSignature, Provider, PublicPush, Push, PushContent, ReceiptIds, ReplyWindow,
        Smpp, SmsAlphabet, Telegram, Twilio, TwilioApiKey, WebPush, Wechat, Whatsapp, X}; }
    { use holdfast_core::center::sign_in::{Binding, EmailVerified, Group, Passwords, Person, Revocation,
        SignIn, is_sign_in_name}; }
    { use holdfast_core::center::templates::{Budget, Context, TemplateError, Value, Variables, arguments_of,
        check_condition, check_text, is_template, map}; }
    { use holdfast_core::center::version::{Document, Provenance, VersionInfo, VersionRow, VersionSource,
        text_hash}; }
    { use holdfast_core::codec::{DecodeError, Decoded, Field, Fields, Keys, Kinds, Peer, Redact, Redacted,
        Redacting, Row, Store, Writer, is_default, nested, not_redacted}; }
    { use holdfast_core::codec::interned::{get_field_name}; }
    { use holdfast_core::contact::{Applied, Change, ChangeRequest, ChannelAddress, Contact, ContactBlock,
        ContactErased, ContactErasure, ContactError, ContactRequest, ContactRow, ContactTags, Conversation,
        Decision, Doubt, Edit, EntryId, Identification, Identifier, IdentifierKind, Identify,
        InvalidIdentifier, Item, KeyKind, LEVEL, Link, Member, NAME_ATTRIBUTE, NewItem, Note, Outcome, Policy,
        Profile, Reading, SearchKey, SearchTerm, SharedNumbers, Written, Year, is_placeholder,
        search_identifiers}; }
    { use holdfast_core::contact::attribute_sources::{AttributeSource}; }
    { use holdfast_core::contact::disclosure::{TagSource}; }
    { use holdfast_core::contact::edit::{ContactRow, apply, change_tags, set_attributes}; }
    { use holdfast_core::contact::import::{ContactImport, ContactImported, DeletedNote, ProfileImport}; }
    { use holdfast_core::contact::limits::{ATTRIBUTES, ATTRIBUTE_BYTES, CANDIDATES, HISTORY_PAGE, IDENTIFIERS,
        IDENTIFIER_BYTES, ITEM_BYTES, KEY_CHARS, LINK_REQUESTS, MEMBERS, NAMES, NAME_BYTES, NAME_KEYS,
        NAME_WORDS, NOTES, NOTE_BYTES, PROFILE_REQUESTS, RECENT, RESULTS, TAGS, TAG_SOURCES, UNITS, VISITS}; }
    { use holdfast_core::contact::matching::{Match, absorb, confirm, create, select}; }
    { use holdfast_core::contact::merge::{merge, split}; }
    { use holdfast_core::contact::names::{matches, stored, terms, words}; }
    { use holdfast_core::contact::provenance::{LEVEL, Source, Supplied, Value, Visit}; }
    { use holdfast_core::contact::replaced::{Replaced}; }
    { use holdfast_core::contact::scope::{readable_units}; }
    { use holdfast_core::contact::signed::{CUSTOMER, EMAIL, ID_PREFIX, PHONE, is_key}; }
    { use holdfast_core::flow::{At, Command, Facts, World, at_closing, is_after_chat, is_queue, next}; }
    { use holdfast_core::limits::{ACCEPT_PAUSE_MS, ADRIFT_AFTER, ADRIFT_GLANCE, AGENT_ABSENT_AFTER,
        AGENT_CAPACITY_MAX, AGENT_DAY_MAX, AGENT_DEVICES_MAX, AGENT_ENGAGED_CHECK, AGENT_HOLDS_GRACE,
        AGENT_NAME_MAX, AGENT_PAST_MAX, AGENT_QUEUES_MAX, AGENT_SEEN_MAX, ANNOUNCE_AFTER, ASKED_MAX,
        ASKED_WITHIN, ATTEMPT_KEYS, AVOIDED_AGENTS, AVOID_MAX, AVOID_PAUSE, BETWEEN_POLLS, BOARD_EVERY,
        BUCKET_PART, CARD_ACTIONS, CASSANDRA_APART, CASSANDRA_BATCH_BYTES, CASSANDRA_BATCH_ROWS,
        CASSANDRA_CIRCUIT_FAULTS, CASSANDRA_CIRCUIT_MS, CASSANDRA_COMPANY, CASSANDRA_COMPANY_ROWS,
        CASSANDRA_CONNECTIONS_PER_NODE, CASSANDRA_CONNECT_MS, CASSANDRA_HALVES, CASSANDRA_HELD_BATCHES,
        CASSANDRA_HELD_BYTES, CASSANDRA_KEEPALIVE_MS, CASSANDRA_LANE_REQUESTS, CASSANDRA_LATE_MEDIANS,
        CASSANDRA_LATE_MS, CASSANDRA_OPENING_REQUESTS, CASSANDRA_PAGE_BYTES, CASSANDRA_PAGE_ROWS,
        CASSANDRA_PATIENCE_MS, CASSANDRA_PREPARES_AT_ONCE, CASSANDRA_PULSE_MS, CASSANDRA_READS,
        CASSANDRA_RECONNECT_MAX_MS, CASSANDRA_RECONNECT_MS, CASSANDRA_RENEW_MS, CASSANDRA_REQUEST_MS,
        CASSANDRA_SILENCE_MS, CASSANDRA_SPECULATE_MAX_MS, CASSANDRA_SPECULATE_MEDIANS, CASSANDRA_SPECULATE_MS,
        CASSANDRA_TOGETHER_BYTES, CASSANDRA_TOGETHER_LANES, CASSANDRA_TOGETHER_ROWS, CASSANDRA_UPKEEP_MS,
        CASSANDRA_WRITE_REQUESTS, CENTER_BYTES, CENTER_EVERY, CHECKPOINT_EVENTS, CHECK_FINDINGS_SHOWN_MAX,
        CHECK_SHRINK, CHRONICLE, CHRONICLE_QUIET, CHRONICLE_WAIT, CLOCK_ASLEEP, CLOCK_BELIEVED, CLOCK_NEAR,
        CLOCK_PATIENCE, CLOSE_WITHIN, CLOSING_TOLD, CONFIG_DURATION_MAX, CONFIG_FILE_MAX, CONFIG_LIST_MAX,
        CONTACT_BYTES, CONTACT_KEYS, CONTENT_BYTES, CONTENT_CARDS, CONTENT_ID_CHARS, CONTENT_ITEMS,
        CORPUS_CONVERSATIONS_MAX, CREATION_KEY_MAX, CREATION_KEY_MIN, CUSTOMER_TOKEN, DATA_BYTES, DATA_KEYS,
        DATA_KEY_BYTES, DECISION_EVENTS, DEVICE_BYTES, DORMANT_AFTER, DORMANT_AHEAD, DRAIN_GLANCE,
        DRILL_AHEAD_MS, DRILL_ANSWER_WAIT, DRILL_FLOOD, DRILL_GUARD_LEAST, DRILL_GUARD_SECONDS,
        DRILL_HOLD_EVERY, DRILL_LASTS, DRILL_MS, DRILL_SILENCE_MS, DRILL_SLOW_MS, DRILL_SOON_MS,
        DRILL_UNDRAIN_TRIES, DRILL_WARM_UP, EDGE_AGAIN, EDGE_BEAT, EDGE_DENIED_TOLD, EDGE_FORGOTTEN,
        EDGE_GONE, EDGE_SILENT, ENDED_RESERVATIONS, EVENT_BYTES, FAILURES_OF_ADDRESS, FAILURES_OF_AGENT,
        FAILURES_OF_SOURCE, FAREWELL, FILES_AGAIN, FILES_WITHIN, FILE_BYTES_MAX, FILE_HEAD, FILE_KEEP_MAX,
        FILE_LINK, FILE_ORPHANED, FILE_PART, FLUSH_EVERY, FOUNDERS_WAITED_FOR, FOUND_WITHIN, Failures,
        GOODBYE_APART, GOODBYE_SPREAD_MAX, GOODBYE_WITHIN, HANDED_OVER_AT_ONCE, HAND_OVER, HELD_FRAMES,
        HISTORY_ACTOR_BUFFER_BYTES, HISTORY_BUFFERS_IN_FLIGHT, HISTORY_LINE_BYTES_MAX, IDENTITY_LEEWAY,
        IDLE_LOOK_MS, INVITATION, IN_FLIGHT, JOIN_AGAIN, JOIN_WITHIN, KEEP_ALIVE_FREE, KEEP_ALIVE_LOOK_MS,
        KEEP_ALIVE_MS, KUBERNETES_WITHIN, LANE_DOWNS, LISTEN_BACKLOG, LIST_AHEAD, LIST_ANEW, LIST_MARK_EVERY,
        LIST_TOMBSTONES, LOAD_ANSWER_WAIT, LOAD_ASIDE_EVERY, LOAD_CONNECT_WAIT, LOAD_CREATE_WAIT,
        LOAD_END_WAIT, LOAD_GLANCE, LOAD_INBOX_FRAMES, LOAD_LEISURE, LOAD_OWNERS_EVERY, LOAD_QUIET,
        LOAD_READ_BACK_AT_ONCE, LOAD_RECONNECT_WAIT, LOAD_RECONNECT_WAIT_MAX, LOAD_REPEAT_WAIT, LOAD_SILENCE,
        LOAD_SLOT_LATE, LOOKS_IN_FLIGHT, LOOKS_IN_FLIGHT_MAX, MAILBOX_PLACES, MALFORMED_FRAMES, MARKS_AT_ONCE,
        MASK_PATTERN_BYTES, MOVED_AGAIN, NAME_CHARS, NICK_CHARS, NOTICE_TRIES, OFFER_TIMEOUT_MAX, ON_THE_WAY,
        OPERATE_WITHIN, ORIGINALS, ORIGINAL_SHOWN, OVERDUE_AGAIN, OWNER_AGAIN, OWNER_AGAIN_DOUBLES,
        OWNER_WAIT, PAGE_BYTES, PAGE_EVENTS, PAGE_RECORDS, PAGE_RESPONSES, PARTIES, PARTY_EVENTS_BURST,
        PARTY_EVENTS_PER_SECOND, PASSWORDS_AT_ONCE, PASSWORDS_WAITING, PAST_PARTIES, PING_EVERY, PIPE_AGAIN,
        POLL_SECONDS, PROBLEMS_MAX, PROPOSALS_MAX, PROPOSAL_MAX, PROPOSE_WITHIN, QUEUE_LIMIT_MAX, QUIET_AFTER,
        QUIET_EACH_US, QUIET_LONGEST, RATE_MAX, READ_AGAIN_AT_ONCE, RECENT_BYTES, RECENT_EVENTS,
        RECORDS_LOOKED, RECORDS_MONTHS, RECORDS_PAGE, RECOVERED_WITHIN, RECOVERIES, RECOVERIES_IN_ALL,
        RECOVERIES_UNASKED, RECOVERY_EARNED, RECOVERY_REST, RECOVERY_SLOWED, REFUSED_LISTENS, REFUSED_PAUSE,
        REPEAT_AFTER, REQUEST_HEAD_BYTES, REQUEST_HEAD_MS, REQUEST_WAIT, RESPONSES_BYTES, REST, REST_MAX,
        RESUME_ALLOWANCE_MAX, REWRITE_AFTER, REWRITE_MAX, SAID_MAX, SCAN_WITHIN, SCHEMA_HEARD,
        SCHEMA_LEASE_SECONDS, SCHEMA_PATIENCE, SCHEMA_PAUSE_MS, SCHEMA_STATEMENT, SEEKS_MAX, SESSION_FILES,
        SESSION_FOLLOWERS, SESSION_HELD, SHARDS, SHARD_QUEUE, SHARD_TURN, SHORT_LIFE, SILENT_AFTER,
        SKIPPED_MAX, SLEEPERS_AFTER, SOCKET_GATHER_BYTES, SOCKET_READ_BYTES, SOCKET_WRITE_BYTES, STAFF_TOKEN,
        STALE_TRIES, START_AGAIN_MS, STOP_CUT_MS, STOP_GRACE, STOP_MAX, STORED_FILE_BYTES, STORE_ASKED,
        STORE_CACHE_BYTES, STORE_COMMIT_BYTES, STORE_COMMIT_OPS, STORE_DELETE_ROWS_PER_COMMIT,
        STORE_LOG_BYTES, STORE_PAGE_BYTES, STORE_PAGE_ROWS, STORE_QUEUE_BYTES, STORE_QUEUE_OPS,
        STORE_READS_PER_VIEW, STORE_READ_QUEUE, STORE_READ_THREADS, STORE_RESERVE_BYTES, STORE_RETRY_MS,
        STORE_RETURNS, STORE_SILENT, STORE_SPACE_CHECK_MS, STORE_TURN, STREAM_FRAMES, SWEEP_DAYS, SWEEP_EVERY,
        TEXT_BYTES, TITLE_MAX, TLS_HANDSHAKE_MS, TLS_RELOAD_MS, TOKEN_BYTES, TURNED_AWAY, TURNED_AWAY_MS,
        TYPING_LASTS, UPLOAD_PACE, UPLOAD_SLOW, UPLOAD_STALLED, URL_BYTES, WAKEUPS_MARK_EVERY, WAKEUPS_PAGE,
        WATCHES, WIRE_BYTES, WRITE_WITHIN}; }
    { use holdfast_core::masking::{BadPattern, DEFAULT, Keys, Masked, Masks, Pattern, is_json, is_known,
        known_names}; }
    { use holdfast_core::metrics::{BacklogEntry, Cassandra, Cluster, Contacts, Copied, Edge, Files, IntGauge,
        Knowledge, Listeners, Messaging, Offers, Privacy, Process, Reports, Restore, Shard, Sites, Store,
        before_scrape, cassandra, catch_up, cluster, contacts, edge, files, knowledge, listeners, messaging,
        page, privacy, process, reports, restore, scrape, sent, shard, shed, sites, sockets, store,
        store_reads, takeover}; }
    { use holdfast_core::metrics::table::{ALL, ARTICLE_SEARCHES, AUDIT_DROPPED, BACKFILL_REACHED, BEAT_GAP,
        BUILD, CASSANDRA_BATCHES, CASSANDRA_BYTES, CASSANDRA_CIRCUIT_OPEN, CASSANDRA_CIRCUIT_OPENED,
        CASSANDRA_CONNECTED, CASSANDRA_CONNECTIONS, CASSANDRA_CONNECTS, CASSANDRA_CONNECT_FAILURES,
        CASSANDRA_HALVED, CASSANDRA_HELD_BYTES, CASSANDRA_IN_FLIGHT, CASSANDRA_MERGED, CASSANDRA_QUEUED,
        CASSANDRA_READ_TOGETHER, CASSANDRA_REFUSED, CASSANDRA_REQUESTS, CASSANDRA_RETRIES, CASSANDRA_ROWS,
        CASSANDRA_ROWS_READ, CASSANDRA_SECONDS, CASSANDRA_SPECULATED, CERTIFICATE_ENDS, CHANNEL_BILLABLE,
        CHANNEL_INBOUND, CHANNEL_WEBHOOKS, CONFIG_BEHIND, CONFIG_VERSION, CONNECTIONS, CONNECTIONS_TOTAL,
        CONSULTS, CONTACTS, DECISIONS_DROPPED, DECISIONS_PENDING, DELIVERIES, DELIVERIES_PENDING,
        DELIVERY_FAILING, DELIVERY_OLDEST, DEPOSITIONS, EDGES, EDGE_DENIED, EMAIL_OLDEST, EMAIL_REVIEW,
        ERASED, ERASURES_FAILING, ERASURES_HELD, ERASURES_OPEN, EVENTS_LATER, EXPORT_AGE, FILES, FILES_SWEPT,
        FLOW_STEPS, FOLLOW_UPS, HANDED_OVER, IDENTIFY_SECONDS, ISOLATED, Kind, LINKS, LIVES_ENDED, LIVE_WAITS,
        LOOKS, LOOKS_FAILED, LOOKS_SHARED, LOOK_SECONDS, MAP_APPLIED, MESSAGE_WAITS, MODEL_REQUESTS,
        MODEL_TOKENS, Metric, NODES_HEARD, NODES_UP, OFFERS, OPENED, OUTSIDE_SECONDS, PARKED, PATIENCE,
        PEER_HELLOS, PODS_UNREADY, PROPOSALS, QUEUE_MESSAGES, QUEUE_WAIT, QUEUE_WAITING, RAFT_LEADS,
        RAFT_TERM, RAFT_VOTERS, RAFT_VOTES, READY, RECOVERING, RECOVERY_TURNS, REQUESTS, REQUEST_SECONDS,
        RESTORE_HELD, RETENTION_PAUSED, ROUND_TRIP_LIMIT, SCANNER_AWAY, SCAN_SECONDS, SEARCH_BEHIND,
        SEARCH_FREE, SEARCH_REBUILDING, SECONDS, SENDS_ACKNOWLEDGED, SEND_SECONDS, SERVICE_LEVEL_TARGET,
        SERVICE_LEVEL_WAITS, SESSIONS_ACTIVE, SESSIONS_QUARANTINED, SHARDS_OWNED, SHED, SOCKETS, STALL,
        STATISTICS_BEHIND, STATISTICS_REPAIRS, STORE_ASSUMPTION, STORE_BYTES, STORE_CHECKPOINTS,
        STORE_CHECKPOINT_SECONDS, STORE_COMMITS, STORE_COMMIT_SECONDS, STORE_FREE, STORE_FULL,
        STORE_MAINTAINED, STORE_QUEUE, STORE_READS, STORE_REFUSED, STORE_REOPENED, STORE_ROWS, STORE_UNKNOWN,
        STORE_WRITE_SECONDS, SUSPECT_AFTER, TAKEOVER_SECONDS, TEMPLATE_FAILURES, TIMERS_FIRED, TLS_FAILURES,
        UNPARKED, ZONE_NODES_UP, ZONE_ROUND_TRIP, ZONE_SHARDS, ZONE_VOTERS}; }
    { use holdfast_core::routing::{Ignored, Matchmaker, Proposal, WaitReport}; }
    { use holdfast_core::runtime::{EXIT_GAVE_UP, Real, Runtime, Steady, TimeOfDay, mpsc, oneshot,
        system_clock, watch}; }
    { use holdfast_core::runtime::paused::{Clock}; }
    { use holdfast_core::session::{Colleague, DEFERRED, Decision, DecisionContext, Deferral, Draft, Effect,
        Ephemeral, FollowUp, FollowUpReason, Head, Hidden, Level, NextSend, OpenConsult, OutboundId,
        PUSH_RECIPIENT, PUSH_WHILE_PRESENT, ParkStage, Parking, PendingAttachment, PendingEffect, Phase,
        Presence, Queues, Reader, Receipt, Recipient, RecordState, Refusal, ReplyOutlook, Session,
        TargetState, TemplateFailure, Undelivered, WRONG_ADDRESS, address_hash, requirements}; }
    { use holdfast_core::session::amendments::{Amendments}; }
    { use holdfast_core::session::content::{Action, Answer, Content, FieldInput, Item, Kind, LEVEL, Question,
        Rich, Template}; }
    { use holdfast_core::session::email::{AUTOMATIC_REPLY, CC, CHANNEL, CONTENT_BYTES, KIND, MESSAGE_ID,
        NEW_LINES, PERSONAL, PICTURE, REFERENCES, RESUMES, SIGNATURE_FILE, SUBJECT, UNATTENDED, WEB_SESSION,
        download_probe, write_range}; }
    { use holdfast_core::session::event::{Actor, AfterLeave, AttachmentFailed, AttachmentFailure,
        AttachmentPending, AttachmentStored, CHANNEL_EMOJI_CHARS, CHANNEL_FILES, CHANNEL_OPAQUE_BYTES,
        CHANNEL_TEXT_BYTES, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, ChannelReceipt,
        CharRange, CloseWhy, ConcludeWhy, Consult, ConsultAccepted, ConsultEnd, ConsultEnded,
        ConsultOfferEnded, ConsultOffered, ConsultRequested, ConsultTarget, Correlation, DeadlineKind,
        DeliveryOutcome, DeliveryReason, DeliveryRecorded, DeliveryStatus, DeliveryTarget,
        DeliveryTargetAdded, DeliveryTargetRemoved, Demand, Entered, Event, EventKind, FOLLOW_UP_LEVEL,
        FollowUpResolved, GoneWhy, Identified, LeaveReason, MESSAGING_LEVEL, MediaRef, MessageDeleted,
        MessageEdited, MessageMeta, MessageRedacted, Notice, OfferEnd, OnDue, OptOutChanged, Park, Parked,
        Party, Pull, PullReservation, Reaction, ReceiptStatus, Redirect, Referenced, RemoveDeliveryTarget,
        Reopened, ReplyDeadlineMissed, ResendRequested, ReservationCommand, SendHistory, SessionInit,
        StartOnChannel, StepState, StopWhy, TAGS_MAX, TagChange, TagScope, Target, TargetId, TargetKind,
        TargetRemoval, UnknownEvent, UnparkWhy, Unparked, Verdict, following_id, messaging_event}; }
    { use holdfast_core::session::input::{Act, ActRequest, BotAct, FromAgent, Input, ReservationReply}; }
    { use holdfast_core::session::lookup::{KEY, Lookup, Outcome}; }
    { use holdfast_core::session::outbound::{Email, EntryKind, OutboundRequest, TranscriptEntry, Turn}; }
    { use holdfast_core::session::redaction::{CONTENT, CopyFinder, FIELD_LEVEL, Planned, RANGES_MAX,
        Redactions, TEXT}; }
    { use holdfast_core::session::refusal::{Refusal}; }
    { use holdfast_core::shard::{Documents, FIRST_RECORD, LocalSettings, Many, NodeIdentity, Options, Ports,
        Shards, StartError, dated_workbin_rows, index_names, is_cursor, next_record_month, off_thread,
        password_mark, password_overrides, read_secret_files, record_matches, record_month,
        restore_password_overrides, start, start_edge, start_many, start_reaching, start_with, stored_level,
        thread_following, thread_successor, unlist_redacted, workbin_rows}; }
    { use holdfast_core::shard::account_security::{AccountSecurity, LEVEL, read, restore, update}; }
    { use holdfast_core::shard::api::{AgentSummary, ApplyError, Delivery, Document, EventPage, Mailbox,
        MailboxMeter, Original, PartyInfo, Principal, Receipt, RecordPage, RecordQuery, RequestError,
        SessionRouter, StaffRouter, Summary, Wait}; }
    { use holdfast_core::shard::api::access::{Access, Accounts, PasswordOverride}; }
    { use holdfast_core::shard::api::background::{Background, Journal, JournalSource, Lease, MaintenanceJob,
        RecordFilter, Scan, ScanPage, ScanPages, SourceError, Sourced}; }
    { use holdfast_core::shard::api::background::erasure::{Eraser, ErasurePorts, ErasureRequest, FileDeleter,
        Holds, IndexPurger, SearchPurged, Stopped}; }
    { use holdfast_core::shard::api::background::import::{RecordEnd, RecordImport, RecordImported, ToImporter,
        add_to_checksum}; }
    { use holdfast_core::shard::api::background::supplied::{supplied_by}; }
    { use holdfast_core::shard::api::capacity::{ask, complete}; }
    { use holdfast_core::shard::api::contacts::{DirectoryError, ToDirectory, erased, identification, written};
        }
    { use holdfast_core::shard::api::messages::{ErasureOrder, Msg, PendingReply, PublishedQuery, Query, Reply,
        ReplySink, ToAgent, ToMatchmaker, ToSession}; }
    { use holdfast_core::shard::api::messaging::delivery::{AMBIGUOUS_ATTEMPTS, Attempt, Author, Cause,
        Deferral, LastInbound, Notification, Outcome, OutgoingMessage, Payload, Sent, TypingIndicator,
        WebhookEvent}; }
    { use holdfast_core::shard::api::messaging::inbound::{Acknowledged, AddressFlags, Block, ChannelInbox,
        CorrelationId, DropReason, InboundEvent, InboundKind, InboundMessage, InboundReceipt,
        NextConversation, ThreadState}; }
    { use holdfast_core::shard::api::messaging::replay::{Replayed, WebhookReplay}; }
    { use holdfast_core::shard::api::nodes::{Lost, Method, Owner, Owners, Peers}; }
    { use holdfast_core::shard::api::outbound::{Answer, Download, NoOutbound, OutboundPort, Request}; }
    { use holdfast_core::shard::api::overview::{AgentOverview, LINES_OF_UNIT, Overview, Overviews, Seen,
        SessionFilter, SessionOverview, Totals, Waiting}; }
    { use holdfast_core::shard::api::ownership::{OwnershipLog, ProposalUnknown, View}; }
    { use holdfast_core::shard::api::parking::{FOLLOW_UPS_COUNTED, Paging, ParkingLists}; }
    { use holdfast_core::shard::api::place::{shard_of_agent, shard_of_directory, shard_of_journal,
        shard_of_matchmaker, shard_of_session}; }
    { use holdfast_core::shard::api::queues::{QueueStats, QueueStatus}; }
    { use holdfast_core::shard::api::request::{Request, Response}; }
    { use holdfast_core::shard::api::staffing::{AgentSummary, ChannelState, Staffing}; }
    { use holdfast_core::shard::fence::{CheckPace, FenceChecks}; }
    { use holdfast_core::shard::generation::{Change, GenerationError, abandon, begin, begin_after, finish,
        generation, is_in_force, note_replication, stored}; }
    { use holdfast_core::shard::matchmaker::{MatchmakerTask}; }
    { use holdfast_core::shard::membership::{Drain, Isolated, MapOwners, Membership}; }
    { use holdfast_core::shard::router::{CenterSource, ClusterRouter, OwnerSearch, PeerServer, PeerShards,
        StreamFrame, StreamOpen}; }
    { use holdfast_core::shard::router::edge::{Denied, EdgeFeed, EdgeView, OwnerTable, PeerRights}; }
    { use holdfast_core::shard::router::local_calls::{Called, LocalCalls, Missed}; }
    { use holdfast_core::shard::router::single_node::{SingleNodeRouter}; }
    { use holdfast_core::shard::takeovers::{Phases, SeenTakeover, TakeoverLog, What, reason}; }
    { use holdfast_core::shard::wire::{Answer, Down, Feed, Open, OwnerTable, PeerError, PeerNote,
        PublicCenter, PublicService, Up}; }
    { use holdfast_core::store::addresses::{AddressBook, AddressError, AddressFlags, AddressRows, Block,
        Latest, StoredFlags, event_id, is_channel_id, message_id}; }
    { use holdfast_core::store::changes::{Change, ChangeState, ExpiryError, FeedBatch, FeedCursor, FeedReader,
        FeedScan, LEVEL, List, ListWalk, Listed, RETENTION, SETTLED_AFTER, Subject, TIMELY, announce,
        delete_expired, list_item, try_announce}; }
    { use holdfast_core::store::codec::{decode_agent, decode_agent_event, decode_event, decode_head,
        decode_person, decode_session, encode_agent, encode_agent_event, encode_event, encode_head,
        encode_person, encode_session}; }
    { use holdfast_core::store::codec::access::{decode_binding, decode_person, decode_revocations,
        encode_binding, encode_person, encode_revocations}; }
    { use holdfast_core::store::codec::cluster::{Cluster, KEY}; }
    { use holdfast_core::store::contacts::{Backfill, ContactReader, Hasher, HistoryCursor, HistoryEntry,
        HistoryPage, HistoryQuery, HistoryRow}; }
    { use holdfast_core::store::contacts::erasure::{HistoryRow, delete_history, delete_item, delete_link,
        delete_listed, delete_term, emptied}; }
    { use holdfast_core::store::contacts::keys::{BACKFILL, Hasher, LINK, NAME_PARTS, Subject, history,
        history_entry, item, list, notes, parse_history_entry, profile, term}; }
    { use holdfast_core::store::contacts::prefixes::{LEVEL, PrefixRow, Progress}; }
    { use holdfast_core::store::contacts::rows::{Backfill, decode, delete_conversation, delete_note,
        delete_term, put_backfill, put_conversation, put_item, put_link, put_listed, put_note, put_profile,
        put_term}; }
    { use holdfast_core::store::contract::{Answered, Corner, Ground, all, bodies}; }
    { use holdfast_core::store::contract::death::{erased, half_deleted, late_writes_lose_to_a_rewrite,
        late_writes_lose_to_an_erasure, record_then_nothing, rewritten_part}; }
    { use holdfast_core::store::contract::lists::{late_delete, many_ends, marks_of_sleepers, wake_and_sleep};
        }
    { use holdfast_core::store::contract::owner::{Covers, Journal, Opened, Owner, Rules, What, Write, land}; }
    { use holdfast_core::store::contract::sizes::{across_segments, big_events, large_journal, long_journal}; }
    { use holdfast_core::store::contract::takeovers::{adopts, birth, checkpoints, generations, ghost, looks,
        one_take_per_epoch, torn_decision, torn_take}; }
    { use holdfast_core::store::erasure::{ERASED, Inventory, Marker, Stub, marker}; }
    { use holdfast_core::store::erasure::message_ids::{LEVEL, contains, put}; }
    { use holdfast_core::store::journal::{Epoch, Unreadable}; }
    { use holdfast_core::store::journal::adopt::{Adopted, Read, Verdict, adopt, epoch_of, extend}; }
    { use holdfast_core::store::journal::checkpoint::{Checkpoint}; }
    { use holdfast_core::store::journal::claim::{CONSTANT, birth, claim, put_event}; }
    { use holdfast_core::store::journal::epoch_start::{Chain, EpochStart}; }
    { use holdfast_core::store::journal::ids::{IdLookup, Ids, WINDOW, hash}; }
    { use holdfast_core::store::journal::keys::{SEGMENT, active, due_of, epoch_start, event, journal, number,
        parse_active, parse_event, parse_journal, parse_place, parse_wakeup, place, segment,
        segment_partition, shard, wakeup}; }
    { use holdfast_core::store::journal::lists::{ActiveList, K_MAX, ListClock, ListPosition, list,
        mark_active, mark_wakeups, read_mark, stamp, unlist, wake_at, woken}; }
    { use holdfast_core::store::journal::record::{PART_BYTES, Parts, RecordHead, delete_journal, encode_part,
        import_part, index, index_key, index_partition, parse_index_key, part_key, put_head, read_part,
        rewrite_part}; }
    { use holdfast_core::store::journal::row::{Stored, WriterState}; }
    { use holdfast_core::store::journal::window::{BYTES, EVENTS, Part, Window, publishable}; }
    { use holdfast_core::store::monthly::{BUCKET, BUSY_AFTER, ListPage, ListWriter, TRACKED_LISTS, deletes,
        lasting_deletes, read}; }
    { use holdfast_core::store::reading::{AFTER_MARK, Active, Due, PartitionRows, Proof, active, active_from,
        due, heads, mark, open, partition, proof, rows, segments}; }
    { use holdfast_core::store::revisions::{LEVEL, Watch}; }
    { use holdfast_core::store::rows::{Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError,
        Refused, Row, Rows, Slice, Swap, Table, WriteError}; }
    { use holdfast_core::store::rows::contract::{Ground, all, delete_at, put, put_at, row, whole}; }
    { use holdfast_core::store::rows::contract::claims::{fences, one_of_many, won_and_lost}; }
    { use holdfast_core::store::rows::contract::load::{many_readers, many_writers, read_your_writes}; }
    { use holdfast_core::store::rows::contract::slices::{big_values, bounds, empty_keys, limits, order,
        partition_delete, partitions_are_apart, reverse}; }
    { use holdfast_core::store::rows::contract::timestamps::{equal_timestamps, larger_wins, repeats}; }
    { use holdfast_core::store::rows::doubles::{Fault, Faulty, Memory}; }
    { use holdfast_core::store::rows::embedded::{COMMIT_BUCKETS_MICROS, CompactError, Compacted, Die,
        EXIT_STORE_FAILED, Embedded, OpenError, Options, Place, Stats, compact, die, open, open_at}; }
    { use holdfast_core::store::rows::fences::{BUCKETS, clustering, mutations, parse, partition}; }
    { use holdfast_core::store::status::{KeyRing, LEVEL, LostPeriod, PARTITION, Phase, RETIRED_KEYS_KEPT,
        StatusCell, StatusError, StoreStatus}; }
    { use holdfast_core::text::courtesy::{has_question_mark, is_courtesy, is_courtesy_to, is_goodbye_to,
        is_greeting}; }
    { use holdfast_core::text::cues::{is_promise, is_request}; }
    { use holdfast_core::text::email::{find_address, is_attempt, is_recipient, is_typo_of, unwrapped}; }
    { use holdfast_core::text::encoding::{Unreadable, text}; }
    { use holdfast_core::text::lookalike::{Lookalike}; }
    { use holdfast_core::text::matching::{Match, contains_phrase, match_choice, search_key}; }
    { use holdfast_core::text::normalize::{composed, distance, fold, hint, is_invisible, line, lines,
        nearest}; }
    { use holdfast_core::text::number::{digits, formats, is_rounded, ungrouped, without_zero_fraction}; }
    { use holdfast_core::text::phone::{Guess, alternative, e164, from_provider, is_filler, is_region, misread,
        read, readings, recipient, without_country_code}; }
    { use holdfast_core::types::{AgentId, Alert, Audience, ConsultMode, ContactId, Disclosure, Invitation,
        JournalId, MessageId, PartyId, Previous, Purpose, ReservationId, Role, Seq, SessionId, Terms, Time,
        Via, WorkbinEntry, WorkbinId}; }
    { use holdfast_core::types::file::{FileId}; }
    { use holdfast_core::types::routing::{Availability, Cause, Estimate, Preference, Reasons, RequestId,
        Requirements, RoutingRequest, Skills, Skipped, Tier}; }
};
