-- The columns of Chatwoot that the recipe reads, with invented rows.
CREATE TABLE conversations (id int, account_id int, inbox_id int, contact_id bigint, display_id int, status int,
  custom_attributes jsonb, cached_label_list text);
CREATE TABLE messages (id int, conversation_id int, message_type int, private boolean, content text,
  content_attributes json, sender_type varchar, sender_id bigint, created_at timestamp);
CREATE TABLE contacts (id int, name varchar, email varchar, phone_number varchar, identifier varchar);
CREATE TABLE users (id int, name varchar, display_name varchar);
CREATE TABLE inboxes (id int, name varchar);
CREATE TABLE attachments (id int, message_id int, external_url varchar);
CREATE TABLE active_storage_attachments (record_type varchar, record_id bigint, blob_id bigint);
CREATE TABLE active_storage_blobs (id bigint, key varchar, filename varchar, content_type varchar, byte_size bigint);
CREATE TABLE csat_survey_responses (conversation_id bigint, rating int, feedback_message text);

INSERT INTO conversations (id, account_id, inbox_id, contact_id, display_id, status, custom_attributes, cached_label_list)
VALUES (1, 1, 1, 1, 41, 1, '{"plan": "gold"}', 'vip, late'),
       (2, 1, 1, 1, 42, 0, NULL, NULL), -- open
       (3, 2, 1, 1, 41, 1, NULL, NULL), -- another account
       (4, 1, 1, NULL, 43, 1, 'null', ''), -- no contact
       (5, 1, 1, 1, 44, 1, NULL, NULL); -- only activity
INSERT INTO messages (id, conversation_id, message_type, private, content, content_attributes, sender_type, sender_id, created_at)
VALUES (9, 1, 0, false, E'Grüße,\n"a\\b"', '{"email": "\u0000"}', 'Contact', 1, '2024-05-01 09:00:00'),
       (1, 1, 3, false, 'Welcome', NULL, NULL, NULL, '2024-05-01 09:00:01'),
       (2, 1, 1, false, 'Rule', '"{\"automation_rule_id\":3}"', 'User', 1, '2024-05-01 09:00:02'),
       (3, 1, 1, false, 'Robot', '"text"', 'AgentBot', 1, '2024-05-01 09:00:03'),
       (4, 1, 2, false, 'Assigned', '{}', NULL, NULL, '2024-05-01 09:00:04'),
       (5, 1, 1, true, 'Note', '{}', 'User', 1, '2024-05-01 09:00:05'),
       (6, 1, 1, false, 'Deleted', '{"deleted": true}', 'User', 1, '2024-05-01 09:00:06'),
       (7, 1, 1, false, 'Deleted', '"{\"deleted\":true}"', 'User', 1, '2024-05-01 09:00:07'),
       (8, 1, 1, false, 'Reply', '{}', 'User', 1, '2024-05-01 09:00:08'),
       (10, 2, 0, false, 'Open', '{}', 'Contact', 1, '2024-05-01 09:00:00'),
       (11, 3, 0, false, 'Foreign', '{}', 'Contact', 1, '2024-05-01 09:00:00'),
       (12, 4, 1, false, 'Former agent', '{}', 'User', 99, '2024-05-01 09:00:00'),
       (13, 5, 2, false, 'Resolved', '{}', NULL, NULL, '2024-05-01 09:00:00');
INSERT INTO contacts (id, name, email) VALUES (1, 'Kim', 'kim@example.com');
INSERT INTO users (id, name, display_name) VALUES (1, 'Ann', '');
INSERT INTO inboxes (id, name) VALUES (1, 'Web');
INSERT INTO attachments (id, message_id, external_url) VALUES (1, 8, NULL), (2, 8, 'https://example.com/b.png?s=1');
INSERT INTO active_storage_attachments (record_type, record_id, blob_id) VALUES ('Attachment', 1, 1), ('User', 2, 1);
INSERT INTO active_storage_blobs (id, key, filename, content_type, byte_size) VALUES (1, 'abcdef', 'a.txt', 'text/plain', 9);
INSERT INTO csat_survey_responses (conversation_id, rating, feedback_message) VALUES (1, 4, 'Quick');
