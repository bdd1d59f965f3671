-- The columns of Chatwoot that the recipe reads, with invented rows.
CREATE TABLE conversations (id int, account_id int, inbox_id int, contact_id bigint, display_id int, status int,
  custom_attributes jsonb, cached_label_list text, additional_attributes jsonb);
CREATE TABLE messages (id int, conversation_id int, message_type int, private boolean, content text,
  content_attributes json, sender_type varchar, sender_id bigint, created_at timestamp, status int);
CREATE TABLE contacts (id int, name varchar, email varchar, phone_number varchar, identifier varchar,
  custom_attributes jsonb);
CREATE TABLE users (id int, name varchar, display_name varchar);
CREATE TABLE inboxes (id int, name varchar);
CREATE TABLE attachments (id int, message_id int, external_url varchar, fallback_title varchar,
  coordinates_lat float DEFAULT 0, coordinates_long float DEFAULT 0);
CREATE TABLE active_storage_attachments (record_type varchar, record_id bigint, blob_id bigint);
CREATE TABLE active_storage_blobs (id bigint, key varchar, filename varchar, content_type varchar, byte_size bigint,
  created_at timestamp);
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

-- An email with pictures in the links of two Rails versions, and a link to another message's file.
INSERT INTO conversations (id, account_id, inbox_id, contact_id, display_id, status, additional_attributes)
VALUES (6, 1, 1, 1, 45, 1, '{"mail_subject": "Error 4711"}');
INSERT INTO messages (id, conversation_id, message_type, private, status, content, content_attributes, created_at)
VALUES (20, 6, 0, false, 0, 'See', '{"email": {"html_content": {"full": "<img src=\"https://desk.example/rails/active_storage/blobs/redirect/eyJfcmFpbHMiOnsiZGF0YSI6Mn19--0a/new.txt\"><img src=\"https://desk.example/rails/active_storage/blobs/redirect/eyJfcmFpbHMiOnsibWVzc2FnZSI6IkJBaHBBaXdCIn19--0a/old.txt\"><img src=\"https://desk.example/rails/active_storage/blobs/redirect/eyJfcmFpbHMiOnsiZGF0YSI6MX19--0a/foreign.txt\">"}}, "cc_email": ["lee@example.com"], "bcc_email": []}', '2024-05-02 09:00:00'),
       (21, 6, 1, false, 0, 'Which?', '{"items": [{"title": "Red"}], "submitted_values": [{"title": "Red", "value": "r"}]}', '2024-05-02 09:00:01'),
       (22, 6, 1, false, 0, 'Form', '{"submitted_values": [{"name": "size", "value": "38"}]}', '2024-05-02 09:00:02'),
       (23, 6, 1, false, 0, 'From the app', '{"external_echo": true}', '2024-05-02 09:00:03'),
       (24, 6, 1, false, 3, 'Lost', '{"external_error": "131047"}', '2024-05-02 09:00:04'),
       (25, 6, 0, false, 0, NULL, NULL, '2024-05-02 09:00:05'),
       (26, 6, 3, false, 0, 'Rate us', '{"submitted_values": {"csat_survey_response": {"rating": 4}}}', '2024-05-02 09:00:06');
INSERT INTO attachments (id, message_id, fallback_title, coordinates_lat, coordinates_long) VALUES (3, 25, 'Home', 52.5, 13.4);
INSERT INTO active_storage_blobs (id, key, filename, created_at)
VALUES (2, 'abcdef', 'new.txt', '2024-05-02 09:00:00'), (300, 'abcdef', 'old.txt', '2024-05-02 09:00:00');
