//! Limits of file uploads, downloads and cleanup.

/// The number of recent files that a session tracks. It is also the highest file count that a service may
/// allow.
pub const SESSION_FILES_MAX: usize = 200;
/// The highest file size limit that a service may set, in bytes.
pub const FILE_BYTES_MAX: u64 = 5 << 30;
/// Maximum bytes of a file that is kept in the conversation store instead of a directory or bucket.
pub const IN_STORE_FILE_BYTES_MAX: u64 = 100 << 20;
/// Maximum bytes of the file of a standard response.
pub const RESPONSE_FILE_BYTES: u64 = 10 << 20;
/// The longest retention period of files that a service may set, in milliseconds: ten years.
pub const FILE_RETENTION_MAX_MS: u64 = 3_660 * 86_400_000;
/// Bytes per write to a directory or to the store.
pub const FILE_PART_BYTES: usize = 1 << 20;
/// Bytes per part of a multipart upload to a bucket. S3 accepts no smaller parts.
pub const BUCKET_PART_BYTES: usize = 5 << 20;
/// The number of leading bytes that are used to detect a file's type.
pub const FILE_SNIFF_BYTES: usize = 8 * 1024;
/// Milliseconds without data after which an upload is aborted.
pub const UPLOAD_IDLE_TIMEOUT_MS: u64 = 30_000;
/// An upload is aborted once it is this many milliseconds behind the minimum rate, [`UPLOAD_BYTES_PER_MS_MIN`].
pub const UPLOAD_LAG_MAX_MS: u64 = 120_000;
/// Minimum upload rate in bytes per millisecond, well below that of a slow mobile connection.
pub const UPLOAD_BYTES_PER_MS_MIN: u64 = 4;
/// Timeout of one operation on the file store, in milliseconds.
pub const FILE_STORE_TIMEOUT_MS: u64 = 10_000;
/// Milliseconds between retries of a write to a busy or unresponsive store.
pub const FILE_STORE_RETRY_MS: u64 = 100;
/// Timeout of a virus scan in milliseconds, measured from the moment the scanner has received the whole file.
pub const VIRUS_SCAN_TIMEOUT_MS: u64 = 60_000;
/// Lifetime of a download link, in milliseconds.
pub const FILE_LINK_TTL_MS: u64 = 300_000;
/// The same for a link that a channel sends in place of a file.
pub const CHANNEL_FILE_LINK_TTL_MS: u64 = 7 * 86_400_000;
/// Milliseconds after which an upload with an unknown outcome is deleted, unless an event refers to the file.
pub const FILE_ORPHANED_AFTER_MS: u64 = 86_400_000;
/// Milliseconds between sweeps. A sweep deletes orphaned and expired files.
pub const FILE_SWEEP_INTERVAL_MS: u64 = 3_600_000;
/// The number of past days that a sweep covers, in case the cluster was down for that long.
pub const FILE_SWEEP_LOOKBACK_DAYS: u64 = 60;
/// Milliseconds for which the body of a rejected upload is still read, so that the client receives the error.
pub const REJECTED_UPLOAD_DRAIN_MS: u64 = 5_000;
/// Attempts to add a completely uploaded file to its conversation.
pub const FILE_ATTACH_ATTEMPTS: u32 = 4;
