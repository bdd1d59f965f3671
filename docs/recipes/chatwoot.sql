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
  'subject', coalesce(nullif(c.additional_attributes ->> 'mail_subject', ''), thread.subject),
  'tags', regexp_split_to_array(nullif(c.cached_label_list, ''), ', *'),
  'data', jsonb_build_object('inbox', i.name, 'rating_comment',
      (SELECT max(feedback_message) FROM csat_survey_responses WHERE conversation_id = c.id))
    || CASE jsonb_typeof(c.custom_attributes) WHEN 'object' THEN c.custom_attributes ELSE '{}' END,
  'rating', (SELECT max(rating) FROM csat_survey_responses WHERE conversation_id = c.id),
  'unmapped', thread.unmapped || CASE WHEN p.custom_attributes <> '{}'
    THEN '["custom attributes of the contact"]'::jsonb ELSE '[]' END,
  'messages', thread.messages) END
FROM conversations c
LEFT JOIN contacts p ON p.id = c.contact_id
LEFT JOIN inboxes i ON i.id = c.inbox_id
CROSS JOIN LATERAL (
  SELECT jsonb_agg(line.message ORDER BY m.created_at, m.id, line.place)
      FILTER (WHERE line.message IS NOT NULL AND omitted.cause IS NULL) AS messages,
    (array_agg(attributes.value #>> '{email,subject}' ORDER BY m.created_at, m.id)
      FILTER (WHERE attributes.value #>> '{email,subject}' <> '' AND omitted.cause IS NULL))[1] AS subject,
    jsonb_path_query_array(jsonb_agg(coalesce(to_jsonb(omitted.cause), further.names))
      FILTER (WHERE line.place = 1), '$[*][*] ? (@ != null)') AS unmapped
  FROM messages m
  -- The attributes are an object, or a string that holds one. PostgreSQL cannot read a NUL in either.
  CROSS JOIN LATERAL (
    SELECT replace(m.content_attributes::text, '\u0000', '\u0020')::json #>> '{}' AS text) raw
  CROSS JOIN LATERAL (SELECT CASE WHEN raw.text LIKE '{%' THEN raw.text::jsonb END AS value) attributes
  CROSS JOIN LATERAL (
    SELECT CASE WHEN m.message_type = 2 THEN 'activity lines'
      WHEN attributes.value ->> 'deleted' = 'true' THEN 'deleted messages' END AS cause) omitted
  CROSS JOIN LATERAL (
    SELECT jsonb_agg('the message attribute ' || key) AS names FROM jsonb_each(attributes.value)
    WHERE value NOT IN ('null', 'false', '""', '[]', '{}') AND key NOT IN ('email', 'automation_rule_id',
      'external_echo', 'external_error', 'submitted_values', 'submitted_email')) further
  CROSS JOIN LATERAL (
    -- Of a location, a contact or a file that another service hosts, Chatwoot has only a text.
    SELECT string_agg(nullif(concat_ws(' ', a.fallback_title, nullif(a.external_url, ''),
        nullif(a.coordinates_lat || ',' || a.coordinates_long, '0,0')), ''), E'\n' ORDER BY a.id)
      FILTER (WHERE s.blob_id IS NULL) AS text,
      jsonb_agg(jsonb_build_object('blob', s.blob_id, 'name', split_part(a.external_url, '?', 1)) ORDER BY a.id) AS files
    FROM attachments a
    LEFT JOIN active_storage_attachments s ON s.record_type = 'Attachment' AND s.record_id = a.id
    WHERE a.message_id = m.id) attached
  -- A picture in an email is a link with its blob's id, as JSON or as a Ruby integer, in Base64.
  CROSS JOIN LATERAL (
    SELECT jsonb_agg(DISTINCT jsonb_build_object('blob', b.id, 'name', link[2])) AS files
    FROM regexp_matches(concat(attributes.value #>> '{email,html_content,full}', ' ',
      attributes.value #>> '{email,text_content,full}'),
      '/active_storage/blobs/(?:redirect/|proxy/)?([A-Za-z0-9+_-]+)(?:=|%3D)*--[0-9a-f]+/([^"''?<>\s]+)', 'g') link
    CROSS JOIN encode(decode(rpad(translate(link[1], '-_', '+/'), (length(link[1]) + 3) / 4 * 4, 'A'), 'base64'), 'escape') signed
    CROSS JOIN decode(rpad(substring(signed FROM '"BAhp([A-Za-z0-9+/]+)'), 8, 'A'), 'base64') ruby
    -- The sender could link to any blob, so only one that arrived with this email is taken.
    LEFT JOIN active_storage_blobs b
      ON b.id = coalesce(substring(signed FROM '"data": ?([0-9]{1,18})')::bigint,
        CASE WHEN get_byte(ruby, 0) > 5 THEN get_byte(ruby, 0) - 5
          ELSE (SELECT sum(get_byte(ruby, n)::bigint << 8 * (n - 1)) FROM generate_series(1, 4) n)::bigint END)
      AND (abs(extract(epoch FROM b.created_at - m.created_at)) > 300) IS NOT TRUE
      AND NOT EXISTS (SELECT FROM active_storage_attachments WHERE blob_id = b.id)) pasted
  CROSS JOIN LATERAL (
    SELECT jsonb_agg(jsonb_build_object(
      'name', coalesce(b.filename, nullif(file ->> 'name', ''), 'attachment'),
      'mime', b.content_type,
      'bytes', b.byte_size,
      -- Local storage has two levels of directories, and a bucket has none.
      'path', CASE WHEN :{?bucket} THEN b.key
        ELSE substr(b.key, 1, 2) || '/' || substr(b.key, 3, 2) || '/' || b.key END) ORDER BY place) AS files
    FROM jsonb_array_elements(coalesce(attached.files, '[]') || coalesce(pasted.files, '[]'))
      WITH ORDINALITY AS listed (file, place)
    LEFT JOIN active_storage_blobs b ON b.id = (file ->> 'blob')::bigint) stored
  -- The customer's answer to a form or a choice is stored in the question.
  CROSS JOIN LATERAL (
    SELECT coalesce(attributes.value ->> 'submitted_email', string_agg(
      concat_ws(': ', answer ->> 'name', coalesce(answer ->> 'title', answer ->> 'value', answer #>> '{}')), E'\n')) AS text
    FROM jsonb_path_query(attributes.value, '$.submitted_values[*] ? (@ != null && !exists(@.csat_survey_response))') answer) submitted
  -- The user may have been deleted since.
  LEFT JOIN LATERAL (
    SELECT m.sender_id AS id, (SELECT coalesce(nullif(display_name, ''), name) FROM users
                               WHERE id = m.sender_id) AS name) u
    ON m.message_type = 1 AND m.sender_type = 'User' AND attributes.value ->> 'automation_rule_id' IS NULL
  CROSS JOIN LATERAL (
    -- Chatwoot stores UTC without a zone.
    SELECT to_char(m.created_at, 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS at,
      (m.status = 3 AND m.message_type <> 0) IS TRUE AS has_failed) sent
  CROSS JOIN LATERAL (VALUES
    (1, jsonb_build_object(
      'at', sent.at,
      'from', CASE
        WHEN m.message_type = 0 THEN 'customer'
        WHEN m.message_type <> 1 THEN 'system'
        -- An echo is a reply from the provider's own app.
        WHEN u.id IS NOT NULL OR attributes.value ->> 'external_echo' = 'true' THEN 'agent'
        ELSE 'bot' END,
      'author', CASE WHEN u.id IS NOT NULL THEN jsonb_build_object('id', u.id, 'name', u.name) END,
      'internal', m.private OR sent.has_failed,
      'text', concat_ws(E'\n', CASE WHEN sent.has_failed THEN 'Not delivered:' END, m.content, attached.text),
      'files', stored.files)),
    (2, CASE WHEN submitted.text IS NOT NULL
      THEN jsonb_build_object('at', sent.at, 'from', 'customer', 'text', submitted.text) END)) line (place, message)
  WHERE m.conversation_id = c.id) thread
CROSS JOIN LATERAL (
  SELECT CASE
    WHEN c.status = 2 THEN 'it is pending'
    WHEN c.status = 3 THEN 'it is snoozed'
    WHEN c.status <> 1 THEN 'it is open'
    WHEN thread.messages IS NULL THEN 'it has only activity and deleted messages' END AS cause) skip
WHERE c.account_id = :account
ORDER BY c.id;
COMMIT;
