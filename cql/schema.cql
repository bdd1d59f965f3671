-- The complete schema of Holdfast. The operator chooses the keyspace, `${keyspace}`, and its replication:
-- NetworkTopologyStrategy with three replicas in one datacenter.
--
-- Every table has a partition key, a clustering key and a body, all of them blobs. Keys are encoded so that
-- their byte order is their logical order, and bodies are self-describing. There are no collections,
-- counters, static columns or TTLs. A row is always written and read whole, because read repair restores only
-- the columns that were read.
--
-- Options of all tables:
--   read_repair: BLOCKING is the default, but the protocol depends on it. Whatever one quorum read has seen,
--     all later ones see too.
--   speculative_retry: a read that waits for a slow replica queries the third one within 20 ms, so that a
--     paused replica does not stall it. Fence checks wait up to 40 ms, because on a busy store most take
--     longer than 20 ms and each extra read adds load.
--   compaction: SizeTieredCompactionStrategy behaves the same in 4.1 and 5.0. Never use time windows. A
--     journal's rows have small timestamps and its delete has a wall-clock one, so they would never be
--     compacted together.

-- The cluster row: generation, shard count and secrets. It is changed only by compare-and-set.
CREATE TABLE IF NOT EXISTS ${keyspace}.cluster (
    scope blob,
    item blob,
    body blob,
    PRIMARY KEY (scope, item)
) WITH compaction = {'class': 'SizeTieredCompactionStrategy'}
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'generation and constants of the cluster, changed by compare and set';

-- The evicted incarnations. A node reads this table before every acknowledgement. A fence is written once and
-- never deleted, because an evicted node could otherwise acknowledge writes again. The partitions are tiny,
-- and stay in the memtable and the page cache. Most fence checks find no partition, so the Bloom filter is
-- precise: each false positive would cost a disk read.
CREATE TABLE IF NOT EXISTS ${keyspace}.fences (
    bucket blob,
    incarnation blob,
    body blob,
    PRIMARY KEY (bucket, incarnation)
) WITH compaction = {'class': 'SizeTieredCompactionStrategy'}
  AND bloom_filter_fp_chance = 0.001
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,40ms)'
  AND default_time_to_live = 0
  AND comment = 'deposed incarnations, never deleted';

-- Each journal's epoch starts, and its checkpoint under the empty epoch. A checkpoint is rewritten often, so
-- compaction starts at two SSTables of similar size to merge its versions soon. gc_grace_seconds is ten days,
-- the interval within which repairs must run. Only disk usage and erasure depend on the deletes here.
CREATE TABLE IF NOT EXISTS ${keyspace}.heads (
    journal blob,
    epoch blob,
    body blob,
    PRIMARY KEY (journal, epoch)
) WITH CLUSTERING ORDER BY (epoch ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'cuts and checkpoints of open journals';

-- The events, in segments of 1,024 so that no partition exceeds 100 MB. They are written once, read when a
-- session is opened, and deleted by whole partitions once the record is stored. That leaves few tombstones,
-- and a compaction drops the rows that they cover. unchecked_tombstone_compaction lets an SSTable with many
-- tombstones be compacted by itself.
CREATE TABLE IF NOT EXISTS ${keyspace}.journal (
    segment blob,
    position blob,
    body blob,
    PRIMARY KEY (segment, position)
) WITH CLUSTERING ORDER BY (position ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'events of open journals';

-- The journals that a new owner must open. Every session adds and deletes a row, so a partition collects
-- tombstones, and Cassandra rejects a read that scans 100,000 of them. These options purge them quickly:
--   gc_grace_seconds is ten minutes, which also limits hints. A deleted row that reappears is harmless,
--     because the record takes precedence.
--   The memtable is flushed every five minutes, because tombstones are purged only from SSTables.
--   Any two small SSTables are compacted, and after ten minutes so is a single one with 1% of tombstones.
CREATE TABLE IF NOT EXISTS ${keyspace}.active_sessions (
    shard blob,
    journal blob,
    body blob,
    PRIMARY KEY (shard, journal)
) WITH CLUSTERING ORDER BY (journal ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32',
                    'tombstone_threshold': '0.01', 'tombstone_compaction_interval': '600',
                    'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 600
  AND memtable_flush_period_in_ms = 300000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'open sessions by shard';

-- The wake-up times of dormant journals. Rows are added and deleted as in active_sessions, so the options are
-- the same.
CREATE TABLE IF NOT EXISTS ${keyspace}.wakeups (
    shard blob,
    due blob,
    body blob,
    PRIMARY KEY (shard, due)
) WITH CLUSTERING ORDER BY (due ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32',
                    'tombstone_threshold': '0.01', 'tombstone_compaction_interval': '600',
                    'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 600
  AND memtable_flush_period_in_ms = 300000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'sleeping sessions by the time they wake';

-- The head of each record. It is rewritten during a session, so its versions should be compacted soon.
CREATE TABLE IF NOT EXISTS ${keyspace}.record_heads (
    journal blob,
    item blob,
    body blob,
    PRIMARY KEY (journal, item)
) WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'heads of records';

-- The archived records, in parts of up to 1 MiB. Part 0 marks a record as complete. They are written once,
-- kept long and rarely read, so large chunks are used for better compression. Erasure deletes whole
-- partitions.
CREATE TABLE IF NOT EXISTS ${keyspace}.records (
    journal blob,
    part blob,
    body blob,
    PRIMARY KEY (journal, part)
) WITH CLUSTERING ORDER BY (part ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'unchecked_tombstone_compaction': 'true'}
  AND compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': '64'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'sealed records';

-- The lists of records, one per search term. Their keys sort newest first, and they are read in slices.
CREATE TABLE IF NOT EXISTS ${keyspace}.record_index (
    list blob,
    position blob,
    body blob,
    PRIMARY KEY (list, position)
) WITH CLUSTERING ORDER BY (position ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'lists of records';

-- Versions of the contact center's configuration. They are changed only by compare-and-set.
CREATE TABLE IF NOT EXISTS ${keyspace}.config (
    kind blob,
    version blob,
    body blob,
    PRIMARY KEY (kind, version)
) WITH CLUSTERING ORDER BY (version ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy'}
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'versioned configuration';

-- The contact directory: profiles, identifiers, history, notes and items. The first byte of the partition key
-- is the kind of row. Profiles are rewritten, so their versions should be compacted soon.
CREATE TABLE IF NOT EXISTS ${keyspace}.contacts (
    subject blob,
    item blob,
    body blob,
    PRIMARY KEY (subject, item)
) WITH CLUSTERING ORDER BY (item ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'contacts with their identifiers, history and notes';

-- Parked conversations by workbin and due time. The options are those of wakeups. It is a separate table
-- because its constant write timestamps would delay the purging of tombstones there.
CREATE TABLE IF NOT EXISTS ${keyspace}.workbins (
    workbin blob,
    due blob,
    body blob,
    PRIMARY KEY (workbin, due)
) WITH CLUSTERING ORDER BY (due ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32',
                    'tombstone_threshold': '0.01', 'tombstone_compaction_interval': '600',
                    'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 600
  AND memtable_flush_period_in_ms = 300000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'parked conversations by workbin';

-- The latest conversation and the flags of each address on a messaging channel. Every inbound message reads
-- one partition. Rows are rewritten but never deleted.
CREATE TABLE IF NOT EXISTS ${keyspace}.channel_addresses (
    address blob,
    item blob,
    body blob,
    PRIMARY KEY (address, item)
) WITH CLUSTERING ORDER BY (item ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'threads and flags of channel addresses';

-- Encrypted parts of long SMS messages, by channel and hour. A row is deleted once its message is complete.
-- The options are those of wakeups: a row that reappears only causes a duplicate, which is recognized.
CREATE TABLE IF NOT EXISTS ${keyspace}.sms_parts (
    bucket blob,
    part blob,
    body blob,
    PRIMARY KEY (bucket, part)
) WITH CLUSTERING ORDER BY (part ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32',
                    'tombstone_threshold': '0.01', 'tombstone_compaction_interval': '600',
                    'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 600
  AND memtable_flush_period_in_ms = 300000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'parts of long SMS messages';

-- The change feed, by quarter hour. Rows are written once and read in order, and a whole partition is deleted
-- after 35 days. The options are those of record_index.
CREATE TABLE IF NOT EXISTS ${keyspace}.changes (
    quarter blob,
    position blob,
    body blob,
    PRIMARY KEY (quarter, position)
) WITH CLUSTERING ORDER BY (position ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'the change feed';

-- Summaries, intervals and rollups for reports. The first byte of the partition key is the kind of row. Rows
-- are rewritten often on their own day and rarely afterwards, so their versions should be compacted soon.
CREATE TABLE IF NOT EXISTS ${keyspace}.statistics (
    subject blob,
    item blob,
    body blob,
    PRIMARY KEY (subject, item)
) WITH CLUSTERING ORDER BY (item ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'statistics for reports';

-- Legal holds, erasure requests and the state of retention. Rows are changed by lightweight transactions only,
-- and one of them is rewritten for every batch of erasures, so its versions should be compacted soon.
CREATE TABLE IF NOT EXISTS ${keyspace}.privacy (
    subject blob,
    item blob,
    body blob,
    PRIMARY KEY (subject, item)
) WITH CLUSTERING ORDER BY (item ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': '2', 'max_threshold': '32'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'legal holds, erasure and retention';

-- The audit log, by period and by object. Rows are written once. The options are those of record_index.
CREATE TABLE IF NOT EXISTS ${keyspace}.audit (
    subject blob,
    entry blob,
    body blob,
    PRIMARY KEY (subject, entry)
) WITH CLUSTERING ORDER BY (entry ASC)
  AND compaction = {'class': 'SizeTieredCompactionStrategy', 'unchecked_tombstone_compaction': 'true'}
  AND gc_grace_seconds = 864000
  AND caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
  AND read_repair = 'BLOCKING'
  AND speculative_retry = 'MIN(99p,20ms)'
  AND default_time_to_live = 0
  AND comment = 'the audit log';
