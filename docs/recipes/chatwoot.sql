-- Prints the resolved conversations of one Chatwoot account in Holdfast's chat history format, and marks
-- the others as skipped.
\set ON_ERROR_STOP on
\set FETCH_COUNT 500
\pset format unaligned
\pset tuples_only on
\encoding UTF8
BEGIN READ ONLY;
SELECT CASE WHEN skip.cause IS NOT NULL THEN jsonb_build_object('id', c.display_id, 'skip', skip.cause)
ELSE jsonb_build_object(
  'id', c.display_id,
  'customer', jsonb_build_object(
    'name', p.name, 'email', p.email, 'phone', p.phone_number, 'customer', p.identifier),
  'tags', regexp_split_to_array(nullif(c.cached_label_list, ''), ', *'),
  'data', jsonb_build_object('inbox', i.name, 'rating_comment',
      (SELECT max(feedback_message) FROM csat_survey_responses WHERE conversation_id = c.id))
    || CASE jsonb_typeof(c.custom_attributes) WHEN 'object' THEN c.custom_attributes ELSE '{}' END,
  'rating', (SELECT max(rating) FROM csat_survey_responses WHERE conversation_id = c.id),
  'messages', thread.messages) END
FROM conversations c
LEFT JOIN contacts p ON p.id = c.contact_id
LEFT JOIN inboxes i ON i.id = c.inbox_id
CROSS JOIN LATERAL (
  SELECT jsonb_agg(jsonb_build_object(
    -- Chatwoot stores UTC without a zone.
    'at', to_char(m.created_at, 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    'from', CASE
      WHEN m.message_type = 0 THEN 'customer'
      WHEN m.message_type <> 1 THEN 'system'
      WHEN u.id IS NOT NULL THEN 'agent'
      ELSE 'bot' END,
    'author', CASE WHEN u.id IS NOT NULL THEN jsonb_build_object('id', u.id, 'name', u.name) END,
    'internal', m.private,
    -- Of a file that another service hosts, Chatwoot has only the link.
    'text', concat_ws(E'\n', m.content, attached.links),
    'files', attached.files) ORDER BY m.created_at, m.id) AS messages
  FROM messages m
  CROSS JOIN LATERAL (
    SELECT string_agg(a.external_url, E'\n' ORDER BY a.id) FILTER (WHERE b.id IS NULL) AS links,
      jsonb_agg(jsonb_build_object(
        'name', coalesce(b.filename, nullif(split_part(a.external_url, '?', 1), ''), 'attachment'),
        'mime', b.content_type,
        'bytes', b.byte_size,
        -- Local storage has two levels of directories, and a bucket has none.
        'path', CASE WHEN :{?bucket} THEN b.key
          ELSE substr(b.key, 1, 2) || '/' || substr(b.key, 3, 2) || '/' || b.key END) ORDER BY a.id) AS files
    FROM attachments a
    LEFT JOIN active_storage_attachments s ON s.record_type = 'Attachment' AND s.record_id = a.id
    LEFT JOIN active_storage_blobs b ON b.id = s.blob_id
    WHERE a.message_id = m.id) attached
  -- The attributes are an object, or a string that holds one. PostgreSQL cannot read a NUL in either.
  CROSS JOIN LATERAL (
    SELECT replace(m.content_attributes::text, '\u0000', '\u0020')::json #>> '{}' AS text) raw
  CROSS JOIN LATERAL (SELECT CASE WHEN raw.text LIKE '{%' THEN raw.text::json END AS value) attributes
  -- The user may have been deleted since.
  LEFT JOIN LATERAL (
    SELECT m.sender_id AS id, (SELECT coalesce(nullif(display_name, ''), name) FROM users
                               WHERE id = m.sender_id) AS name) u
    ON m.message_type = 1 AND m.sender_type = 'User' AND attributes.value ->> 'automation_rule_id' IS NULL
  WHERE m.conversation_id = c.id
    AND m.message_type <> 2 -- activity
    AND (attributes.value ->> 'deleted') IS DISTINCT FROM 'true') thread
CROSS JOIN LATERAL (
  SELECT CASE
    WHEN c.status = 2 THEN 'it is pending'
    WHEN c.status = 3 THEN 'it is snoozed'
    WHEN c.status <> 1 THEN 'it is open'
    WHEN thread.messages IS NULL THEN 'it has only activity and deleted messages' END AS cause) skip
WHERE c.account_id = :account
ORDER BY c.id;
COMMIT;
