//! Limits of file uploads, downloads and cleanup.

/// The number of recent files that a session tracks. It is also the highest file count that a service may
/// allow.
pub const SESSION_FILES: usize = 200;
/// The highest file size limit that a service may set, in bytes.
pub const FILE_BYTES_MAX: u64 = 5 << 30;
/// Maximum bytes of a file that is kept in the conversation store instead of a directory or bucket.
pub const STORED_FILE_BYTES: u64 = 100 << 20;
/// Maximum bytes of the file of a standard response.
pub const RESPONSE_FILE_BYTES: u64 = 10 << 20;
/// The longest retention period of files that a service may set, in milliseconds: ten years.
pub const FILE_KEEP_MAX: u64 = 3_660 * 86_400_000;
/// Bytes per write to a directory or to the store.
pub const FILE_PART: usize = 1 << 20;
/// Bytes per part of a multipart upload to a bucket. S3 accepts no smaller parts.
pub const BUCKET_PART: usize = 5 << 20;
/// The number of leading bytes that are used to detect a file's type.
pub const FILE_HEAD: usize = 8 * 1024;
/// Milliseconds without data after which an upload is aborted.
pub const UPLOAD_STALLED: u64 = 30_000;
/// An upload is aborted once it is this many milliseconds behind the minimum rate, [`UPLOAD_PACE`].
pub const UPLOAD_SLOW: u64 = 120_000;
/// Minimum upload rate in bytes per millisecond, well below that of a slow mobile connection.
pub const UPLOAD_PACE: u64 = 4;
/// Timeout of one operation on the file store, in milliseconds.
pub const FILES_WITHIN: u64 = 10_000;
/// Milliseconds between retries of a write to a busy or unresponsive store.
pub const FILES_AGAIN: u64 = 100;
/// Timeout of a virus scan in milliseconds, measured from the moment the scanner has received the whole file.
pub const SCAN_WITHIN: u64 = 60_000;
/// Lifetime of a download link, in milliseconds.
pub const FILE_LINK: u64 = 300_000;
/// The same for a link that a channel sends in place of a file.
pub const CHANNEL_FILE_LINK: u64 = 7 * 86_400_000;
/// Milliseconds after which an upload with an unknown outcome is deleted, unless an event refers to the file.
pub const FILE_ORPHANED: u64 = 86_400_000;
/// Milliseconds between sweeps. A sweep deletes orphaned and expired files.
pub const SWEEP_EVERY: u64 = 3_600_000;
/// The number of past days that a sweep covers, in case the cluster was down for that long.
pub const SWEEP_DAYS: u64 = 60;
/// Milliseconds for which the body of a rejected upload is still read, so that the client receives the error.
pub const REJECTED_UPLOAD_DRAIN: u64 = 5_000;
/// Attempts to add a completely uploaded file to its conversation.
pub const NOTICE_TRIES: u32 = 4;
