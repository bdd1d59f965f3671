-- The tables of Holdfast, whole. `${keyspace}` is the keyspace that the operator chose; its replication is the operator's
-- too: NetworkTopologyStrategy, three copies in one data centre.
--
-- Every table is a partition key, a clustering key and a body, all bytes: the order of the keys as bytes is the order of what
-- they mean, and bodies describe themselves. No collections, no counters, no static columns, no TTL: a row is written whole
-- and read whole, for read repair brings back only the columns that were read.
--
-- Common to all:
--   read_repair BLOCKING        the default, said aloud: what one quorum read saw, later ones see.
--   speculative_retry           a read that waits for a slow replica asks the third one after 20 ms at the latest; a
--                               paused replica must not hold up the looks that acknowledgements wait for.
--                               The looks themselves ask after 40 ms: in a busy store most take longer than 20, and each
--                               third replica that is asked makes it busier.
--   SizeTieredCompactionStrategy  works alike in 4.1 and 5.0. Never time windows: deletes of journals carry the wall clock
--                               and their rows small numbers, which windows would never bring together.

-- The one row of the cluster: generation, shard count, secrets. Changed by compare and set only.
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

-- Who was deposed. Read by every node before it acknowledges anything, written once per node's life, never deleted: a fence
-- that vanishes revives a zombie. The partitions are tiny and live in the memtable and the page cache; that most
-- looks find no partition at all is answered by the bloom filter, whose errors would cost a disk read each.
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

-- Cuts by epoch, and the checkpoint under the empty epoch. A checkpoint is written again and again, so versions of it lie in
-- many files until they are compacted: two files of a size are enough to begin.
-- gc_grace_seconds: only garbage and erasure hang on deletes here; ten days is what repairs are planned for.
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

-- The events, in segments of 1,024, so that no partition grows past 100 MB. Written once, read when a session is opened,
-- deleted by whole partitions when the record is stored: few tombstones, which cover their rows once both meet
-- in a compaction; unchecked_tombstone_compaction lets a file with many of them be cleaned alone.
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

-- What a new owner opens. Rows come and go with every session, one by one, so that a partition collects tombstones, and a
-- takeover reads them all: at 100,000 the read is refused. Hence
--   gc_grace_seconds ten minutes: a row that comes back from the dead is harmless, the record decides; hints live no longer;
--   memtable_flush_period_in_ms five minutes: tombstones leave a node only from files, so files there must be;
--   compaction of any two small files, and of a single one with one tombstone in a hundred rows after ten minutes.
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

-- When to wake what sleeps; the same coming and going as active_sessions, and the same reasons.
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

-- The head of each record, written again as a session goes on: versions meet soon with two files of a size.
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

-- The sealed records in parts of up to 1 MiB; part 0 proves a record. Written once, kept long, read seldom: long chunks
-- compress better. Erasure deletes whole partitions.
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

-- Lists of records by what they are looked for, newest first by their keys. Read in slices.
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

-- Versions of the contact center's configuration. Changed by compare and set only.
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
