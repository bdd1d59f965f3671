//! The limits of what people send each other beside words, each with its unit.

/// Files that a session remembers, the latest: as many as a service may allow.
pub const SESSION_FILES: usize = 200;
/// Bytes of the largest file that a service may allow: 5 GiB.
pub const FILE_BYTES_MAX: u64 = 5 << 30;
/// Bytes of the largest file that is kept in the store itself, beside conversations: 10 MiB.
pub const STORED_FILE_BYTES: u64 = 10 << 20;
/// Longest that a service may have files kept, milliseconds: ten years.
pub const FILE_KEEP_MAX: u64 = 3_660 * 86_400_000;
/// Bytes that are written to a directory or to the store at once.
pub const FILE_PART: usize = 1 << 20;
/// Bytes of a part in a bucket: S3 takes none that is smaller.
pub const BUCKET_PART: usize = 5 << 20;
/// Bytes of a file by which its type is told.
pub const FILE_HEAD: usize = 8 * 1024;
/// Milliseconds without a byte after which an upload is given up.
pub const UPLOAD_STALLED: u64 = 30_000;
/// Milliseconds that an upload may take whatever its size, and bytes that it has to bring in each further one.
pub const UPLOAD_SLOW: u64 = 120_000;
/// See [`UPLOAD_SLOW`]: four kilobytes a second, less than any phone has.
pub const UPLOAD_PACE: u64 = 4;
/// Milliseconds that a file store may take for one thing.
pub const FILES_WITHIN: u64 = 10_000;
/// Milliseconds between two tries to write to a store that is busy or has not answered.
pub const FILES_AGAIN: u64 = 100;
/// Milliseconds that a scanner may take to judge a file once it has all of it.
pub const SCAN_WITHIN: u64 = 60_000;
/// Milliseconds for which a link to a file is good.
pub const FILE_LINK: u64 = 300_000;
/// Milliseconds after which it is looked whether anybody names a file whose upload had no certain end.
pub const FILE_ORPHANED: u64 = 86_400_000;
/// Milliseconds between two sweeps.
pub const SWEEP_EVERY: u64 = 3_600_000;
/// Days back from today in which a sweep looks for files that are left: a cluster may have been off for as long.
pub const SWEEP_DAYS: u64 = 60;
/// Milliseconds for which a node still listens to whoever sends a file that was refused: else they would not hear why.
pub const REFUSED_LISTENS: u64 = 5_000;
/// How often a conversation is told of a file whose bytes are all here.
pub const NOTICE_TRIES: u32 = 4;
