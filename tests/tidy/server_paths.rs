//! Names every public item of `holdfast` 0.4.0, so that removing or moving one does not compile.
#![expect(unused_imports, deprecated, reason = "resolving the paths is the check")]

#[rustfmt::skip]
const _: () = {
    { use holdfast::{agent, center, codec, contact, flow, limits, masking, metrics, routing, runtime, session,
        shard, store, text, types}; }
    { use holdfast::cassandra::{Cassandra, Check, unchecked}; }
    { use holdfast::cassandra::connect::{ConnectError, upkeep}; }
    { use holdfast::cassandra::connect::listener::{Listener}; }
    { use holdfast::cassandra::connect::policy::{Retry, Speculation}; }
    { use holdfast::cassandra::options::{Credentials, Options, Tls}; }
    { use holdfast::cassandra::preflight::{ClusterConfig, Facts, Finding, Severity, check, worst}; }
    { use holdfast::cassandra::preflight::checks::{CODES, QUORUM, run}; }
    { use holdfast::cassandra::preflight::expected::{parse, tables}; }
    { use holdfast::cassandra::preflight::facts::{ClusterConfig, Facts, Fences, Server, ServerInfo,
        TableOptions}; }
    { use holdfast::cassandra::preflight::finding::{Finding, Severity, worst}; }
    { use holdfast::cassandra::preflight::gather::{gather}; }
    { use holdfast::cassandra::schema::{Replication, SchemaError, SchemaStatus}; }
    { use holdfast::cassandra::schema::keyspace::{Keyspace, decide, read}; }
    { use holdfast::cassandra::schema::notes::{Book, Lease, State}; }
    { use holdfast::cassandra::schema::replication::{Replication}; }
    { use holdfast::cassandra::schema::runner::{MigrationConfig, Progress, Runner}; }
    { use holdfast::cassandra::schema::status::{Note, Notes, SchemaStatus, next_statement, status_of}; }
    { use holdfast::cassandra::schema::steps::{STEPS, Step, WHOLE, headline, named, statements}; }
    { use holdfast::cassandra::statements::{columns, every}; }
    { use holdfast::cassandra::stats::{Fault, Kind, LATENCY_BUCKETS_MICROS, Requests, Stats}; }
    { use holdfast::decisions::{Backlog, ContactChange, Decision, DecisionLog, Location, LogError,
        LoggedTable, Redaction, RowChange, StoreLog, is_store_behind, last_served}; }
    { use holdfast::edge::{ApiState, Audit, AuditLine, Relay, admin, answer_relayed, files_of_edges, public};
        }
    { use holdfast::edge::acts::{ACTS, ActRoute, describe_sockets, parse_frame, routes}; }
    { use holdfast::edge::api::{routes}; }
    { use holdfast::edge::api::files::{receive_upload}; }
    { use holdfast::edge::api::ops::{write}; }
    { use holdfast::edge::api::sessions::{begin, no_service, normalized}; }
    { use holdfast::edge::api::stream::{Reader, events}; }
    { use holdfast::edge::auth::{Customer, Event, Party, Session, Staff}; }
    { use holdfast::edge::auth::access::{Grant, Holder, Lapse, expiry}; }
    { use holdfast::edge::auth::access::guard::{enforce, guard_response}; }
    { use holdfast::edge::auth::attempts::{Attempt, Attempts, Who}; }
    { use holdfast::edge::auth::bearer::{PROTOCOL, token}; }
    { use holdfast::edge::auth::callers::{Customer, Event, Origin, Party, Renewal, Session, Staff, actor_name,
        authenticate, by_token, password_mark, way_mark}; }
    { use holdfast::edge::auth::creations::{Bounds, Creations}; }
    { use holdfast::edge::auth::identity::{Identity, read, verify}; }
    { use holdfast::edge::auth::keys::{PREFIX, find, hex}; }
    { use holdfast::edge::auth::links::{Recipient, seal}; }
    { use holdfast::edge::auth::oidc::{Claims, Groups, Identity, Providers, Return, SUBJECT_BYTES}; }
    { use holdfast::edge::auth::password::{MIN_CHARS, Passwords, TemporaryPassword, hash, temporary}; }
    { use holdfast::edge::auth::token::{Claim, Purpose, SharedFile, Signer, customers_key}; }
    { use holdfast::edge::channels::{start, status}; }
    { use holdfast::edge::files::{FileLimits, Link, NewFile, download, limits, link, remove, upload,
        upload_at_least}; }
    { use holdfast::edge::files::import::{ChannelFiles}; }
    { use holdfast::edge::files::relay::{FileRelay, NotRelayed, forward, intercept}; }
    { use holdfast::edge::gms_fuzzed::{bayeux, form, multipart}; }
    { use holdfast::edge::http::{Address, Body, Key, Params, wants_stream}; }
    { use holdfast::edge::http::address::{Address, Proxies, network}; }
    { use holdfast::edge::http::body::{Body, decode, is_json, parse, read_json}; }
    { use holdfast::edge::http::buffer::{REQUESTS, Reader, UNMETERED_BYTES, read, reserve}; }
    { use holdfast::edge::http::download::{BodySender}; }
    { use holdfast::edge::http::forward::{without_own}; }
    { use holdfast::edge::http::ids::{Caller, Key, fresh, hashed}; }
    { use holdfast::edge::http::json_limits::{JsonLimits}; }
    { use holdfast::edge::http::layers::{REQUEST_ID, StreamError, Surface, around, around_ops, wants_stream};
        }
    { use holdfast::edge::http::meter::{Sent, Socket, outcome, request, shed, sockets}; }
    { use holdfast::edge::http::params::{FLAG, Given, IGNORED, Known, Params, choice, report_ignored}; }
    { use holdfast::edge::http::unread::{Account, Charge, SharedBody, charge, is_under_pressure,
        note_progress}; }
    { use holdfast::edge::live::{deliver, frames}; }
    { use holdfast::edge::live::agent_side::{About, AgentSide, Follows, offer, state}; }
    { use holdfast::edge::live::connection::{Asked, AtWork, Connection, Peer, serve}; }
    { use holdfast::edge::live::drain::{StaggeredClose}; }
    { use holdfast::edge::live::follow::{Follower, News}; }
    { use holdfast::edge::live::follows::{Follows}; }
    { use holdfast::edge::live::jobs::{Done, Jobs, about, ask_agent, attach, attach_agent, board, delay,
        followed, meet_demand, offer, page, present, prioritize, sign_in}; }
    { use holdfast::edge::live::render::{Out}; }
    { use holdfast::edge::live::socket::{End, accept, close, write}; }
    { use holdfast::edge::live::watches::{Subscriptions, Watch}; }
    { use holdfast::edge::openapi::{describe, documented, ops_only}; }
    { use holdfast::edge::pages::{public, staff}; }
    { use holdfast::edge::policy::{OrphanCache, Permission, Reach, Rights}; }
    { use holdfast::edge::policy::rules::{Permission, Reach, Rights}; }
    { use holdfast::edge::policy::through::{RelatedAccess, held_summary, related_record, requested_access,
        still_holds, through_session}; }
    { use holdfast::edge::resource::{Binary, Routes, SharedState, StaffBackend}; }
    { use holdfast::edge::responses::{Found, Known, Latest, Listing, Response, Responses, Wording, edit,
        edit_all, find, read, read_change, read_stored, removal_warning, visible_text, with_files,
        with_hidden}; }
    { use holdfast::edge::staff::{join_act, require_writer, routes}; }
    { use holdfast::edge::staff::admin::{DryRun, IdempotencyKey, LEVEL, LargeBody, RawBody, contains,
        ops_routes, require_level, routes, sign_out_devices, unavailable}; }
    { use holdfast::edge::staff::admin::audit::{AuditedChange, EVENTS_READ, Event, Outcome, outcome}; }
    { use holdfast::edge::staff::admin::config::{BaseVersion, ConfigError, Console, ConsoleMode, Listeners,
        Outcome, RetentionEstimates, Submission, hide_if_off, ops_routes, public_url, submit}; }
    { use holdfast::edge::staff::admin::guard::{REJECTED_REQUEST, require_admin}; }
    { use holdfast::edge::staff::admin::integrations::{publish}; }
    { use holdfast::edge::staff::admin::privacy::{privacy}; }
    { use holdfast::edge::staff::board::{board}; }
    { use holdfast::edge::staff::lookup::{resolve_target}; }
    { use holdfast::edge::staff::records::contact_links::{fill_last_agent, link_head}; }
    { use holdfast::edge::staff::records::related_sessions::{RelatedAccess, held_summary, related_record,
        requested_access, still_holds, through_session}; }
    { use holdfast::edge::staff::search::{Indexes, SearchPeers}; }
    { use holdfast::edge::staff::sign_in::{issue_token}; }
    { use holdfast::edge::staff::statistics::{Reporting, require_level}; }
    { use holdfast::edge::staff::statistics::today::{DayFigures, TodayCache, latest, recent}; }
    { use holdfast::edge::transcript::{Format, Writer, answer, format}; }
    { use holdfast::edge::transcript::csv::{MARK, SEPARATORS, write}; }
    { use holdfast::edge::transcript::xml::{Xml}; }
    { use holdfast::files::{FileCopy, Files, FilesError, Upload}; }
    { use holdfast::files::backend::{BackendWriter, Bucket, FileBackend, open_bucket, open_directory}; }
    { use holdfast::files::kind::{Detector, is_playable, is_shown, served_as}; }
    { use holdfast::files::ledger::{Ledger, Noted, Why}; }
    { use holdfast::files::library::{LibraryId}; }
    { use holdfast::files::retrying_store::{RetryingStore}; }
    { use holdfast::files::scanner::{Daemon, Scan, Scanner, ScannerAway, Verdict, read}; }
    { use holdfast::files::slots::{Slot, Slots}; }
    { use holdfast::files::sweep::{Sweeper}; }
    { use holdfast::json::{Malformed}; }
    { use holdfast::json::acts::{ActBody, Write, audience, message_id, required, reservation, state}; }
    { use holdfast::json::acts::consult::{Consult, EndConsult}; }
    { use holdfast::json::acts::messaging::{Resend, Retract, template}; }
    { use holdfast::json::acts::park::{Park}; }
    { use holdfast::json::acts::pull::{Pull}; }
    { use holdfast::json::acts::tags::{Tags}; }
    { use holdfast::json::bodies::{Bare, BotAct, BotTurn, Close, Conclude, Create, Data, Disposition, Join,
        Leave, Note, Notice, Offer, Send, SignIn, StaffCreate, StaffJoin, State, TextRange, Transfer, Typing};
        }
    { use holdfast::json::bot_turn::{BotAct, BotTurn, plain}; }
    { use holdfast::json::center_schema::{center_schema}; }
    { use holdfast::json::content::{ActionJson, AnswerJson, ContentJson, ItemJson, rich, schema}; }
    { use holdfast::json::enums::{AfterLeaveJson, AttachmentFailureJson, AudienceGroup, AudienceJson,
        CloseReasonJson, ConcludeReasonJson, ConsultEndJson, ConsultModeJson, DeadlineKindJson,
        DeliveryOutcomeJson, DeliveryReasonJson, FileGoneReasonJson, InputJson, KindJson, LeaveReasonJson,
        OfferEndReasonJson, OnDueJson, ReceiptStatusJson, RecordStateJson, RoleJson, SessionState,
        StaffRoleJson, StopReasonJson, TagScopeJson, TargetKindJson, TargetRemovalJson, UnparkReasonJson,
        ViaJson, session_state}; }
    { use holdfast::json::errors::{Code, ErrorSpec, Problem, ProblemJson, markdown}; }
    { use holdfast::json::event::{EventJson, PartyJson}; }
    { use holdfast::json::event::center::{PreferenceJson, PreviousJson, ReasonsJson, RequirementsJson,
        TierJson}; }
    { use holdfast::json::frames::{AgentState, Availability, CustomerServerFrame, EndedOffer, EndedSession,
        ExternalWorkJson, FollowedSession, Frame, OfferDetails, OfferOutcome, Op, OriginalText, Rejection,
        RenewedToken, Resume, StaffOp, StaffServerFrame, StreamEnd, StreamPayload, Text, TypingIndicator,
        WorkbinAlertJson}; }
    { use holdfast::json::gms::{alias, user_id}; }
    { use holdfast::json::gms::attributes::{ATTRIBUTES, TEXT, TYPE, relating_to, sent}; }
    { use holdfast::json::gms::events::{CUSTOM, Cast, Message, shown}; }
    { use holdfast::json::gms::position::{Typing, after, index, seen, typing}; }
    { use holdfast::json::push::{PushKeys, PushKind, PushRegistration, ResumeLink}; }
    { use holdfast::json::responses::{Entered, Invited, NewVersion, Shown, SignedIn, Written}; }
    { use holdfast::json::responses::board::{AgentRow, AgentRowState, Board, More, OpenRow, QueueRow, Today,
        TodayRow, WaitingRow}; }
    { use holdfast::json::responses::channel::{ChannelCapabilities, OfferedTemplate, ReplyQuota,
        ReplyWindowState, SessionChannel}; }
    { use holdfast::json::responses::routing::{SessionRouting, VisibleNames}; }
    { use holdfast::json::responses::search::{Snippet}; }
    { use holdfast::json::responses::session::{PageJson, RecordHead, SessionStatus, Transcript}; }
    { use holdfast::json::schema::{Schemas, name_variants, register}; }
    { use holdfast::json::time::{Moment, parse, parse_end, parse_in}; }
    { use holdfast::node::{fuzz_replay_file}; }
    { use holdfast::node::addresses::{Addresses, FILE, read, remove, write}; }
    { use holdfast::node::assembly::{Build, Built, Peering, RunError, Within, prepare, run}; }
    { use holdfast::node::backend::{build}; }
    { use holdfast::node::backend::cassandra::{cluster_config, options}; }
    { use holdfast::node::cli::{Apply, Cli, Command, Config, Diff, Export, Remote, Serve, Wrong, run}; }
    { use holdfast::node::cli::demo::{CENTER, Initial, RESPONSES, SampleOptions, greeting, sample_greeting}; }
    { use holdfast::node::config::{AddressList, Admin, ByteSize, Cassandra, Cluster, Create, DEFAULT_FILE,
        Export, ExportAt, Files, FilesAt, Finding, Findings, Flags, Found, KEYS, Key, Lines, Listen,
        ListenerConfig, Log, LogFormat, Messaging, Millis, Networks, Node, OTHERS, Origin, Origins, PeerTls,
        Role, Search, Secrets, Settings, Sources, Stop, Store, StoreKind, Traces, UnknownVariable, load,
        table, unknown_variables}; }
    { use holdfast::node::exit::{Exit}; }
    { use holdfast::node::lifecycle::{Lifecycle, Phase, Signals, reload}; }
    { use holdfast::node::listeners::{App, Closing, Io, ListenError, Listener, Mutual, Renew, Tls, TlsError};
        }
    { use holdfast::node::logs::{TraceError, Traces, audit, start}; }
    { use holdfast::node::logs::fields::{AUDIT, FIELDS, Field}; }
    { use holdfast::node::ops::{Admit, Check, ClusterAdmin, Inside, Ops, Person, Problem, openapi}; }
    { use holdfast::node::ops::channels::{CheckRequest, Checked, FurtherTemplate, TestProgress, TestRequest,
        WebhookSetup}; }
    { use holdfast::node::ops::cluster::{Act, ClusterAdmin, Node, Phase, Raft, Report, Shard, Takeover,
        Unable}; }
    { use holdfast::node::ops::drill::{hold}; }
    { use holdfast::node::ops::drill::clock::{runtime}; }
    { use holdfast::node::ops::drill::store::{FaultyStore, Trouble, end, trouble}; }
    { use holdfast::node::ops::statistics::{Activity, CheckPage, DateRange, Rebuild, Status}; }
    { use holdfast::outbound::{Failure, Outbound}; }
    { use holdfast::outbound::bots::dialogflow::{parse}; }
    { use holdfast::outbound::bots::lex::{parse}; }
    { use holdfast::outbound::bots::llm::{parse}; }
    { use holdfast::outbound::bots::rasa::{parse}; }
    { use holdfast::outbound::bots::webhook::{parse}; }
    { use holdfast::outbound::channels::{Account, Activity, ChannelTraits, Channels, ChannelsSlot, FileHost,
        ImportError, IncomingFile, JobError, NoAccount, Topic, check, has_our_correlation, is_expiring,
        is_test_phrase}; }
    { use holdfast::outbound::channels::hosts::{AllowedHosts, Forbidden, PublicResolver, Trust}; }
    { use holdfast::outbound::health::{Health, HealthLog, Kind, MAIL, Snapshot, Stage, TestFailure}; }
    { use holdfast::outbound::http_client::{ClientError, LazyClient, build, check_root_certificates,
        describe}; }
    { use holdfast::outbound::link::{Link, SealLink}; }
    { use holdfast::outbound::push::{vapid_key}; }
    { use holdfast::tools::check::{CheckArgs, Expect, Figures, Finding, Findings, Kind, Report, Silence,
        Verdict, check, check_file, shrink}; }
    { use holdfast::tools::corpus::{Conversation, CorpusArgs, Turn, convert, read, write}; }
    { use holdfast::tools::drill::{DrillArgs, mend}; }
    { use holdfast::tools::drill::canaries::{AGENTS, NAME, center, start}; }
    { use holdfast::tools::history::{Actor, ActorLog, Answer, Assignment, Digest, Event, Header,
        HistoryWriter, Line, Listen, Micros, Outcome, Owner, ReadError, Send, Session, Side, Transcript,
        VERSION, digest, memory, read, read_file}; }
    { use holdfast::tools::load::{CANARIES, Content, Credential, LoadArgs, Options, Pace, PaceName, Playing,
        Transport, run, start}; }
};
