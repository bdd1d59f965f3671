-- Adds two tables, which stay empty below storage level 3. Earlier releases run beside them.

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
