-- Adds eight tables, which stay empty below storage level 3. Earlier releases run beside them.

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
