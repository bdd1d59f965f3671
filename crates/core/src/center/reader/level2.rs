//! The keys that a level-2 release reads. The list is frozen: any other key requires level 3.

/// Table, variant and keys. The empty table is the root of the file, and the empty variant stands for all.
const KEYS: [(&str, &str, &str); 36] = [
    ("", "", "unit hours queue service agent key sign_in gms flow bot webhook mail mask"),
    ("agent", "", "nick units roles queues capacity password_hash"),
    ("unit", "", "title reasons monitoring"),
    ("hours", "", "zone open closed"),
    ("queue", "", "unit title offer_timeout limit priority"),
    ("service", "", "unit queue title greeting hours flow at_closing dispositions masks bot_masks anonymous"),
    ("service", "", "identity_key fields timers texts limits files gms"),
    ("service.fields", "", "name label kind required choices"),
    ("service.timers", "", "absent_after leave_after longest_wait wrap_up_max post_max"),
    ("service.timers", "", "idle_alert_after idle_alert2_after idle_close_after"),
    ("service.texts", "", "closed full nobody waited idle again closing"),
    ("service.limits", "", "events_per_second burst"),
    ("service.files", "", "count largest together types with_agent scan keep"),
    ("service.gms", "", "upstream share"),
    ("key", "", "key_sha256 roles units"),
    ("sign_in", "", "issuer client title secret name groups scope passwords group"),
    ("sign_in.group", "", "units roles queues capacity"),
    ("gms", "", "prefix async repeats service"),
    ("flow", "", "step if within on next"),
    ("flow", "say", "say to url"),
    ("flow", "set", "set"),
    ("flow", "ask", "ask choices save"),
    ("flow", "queue", "queue priority prefer announce every bot"),
    ("flow", "bot", "bot"),
    ("flow", "call", "call send keep"),
    ("flow", "mail", "mail subject text"),
    ("flow", "wait", "wait"),
    ("flow", "close", "close"),
    ("bot", "", "kind url nick answer_within context"),
    ("bot", "webhook", "secret"),
    ("bot", "llm", "model prompt key words turns show"),
    ("bot", "dialogflow", "languages client_email private_key_id private_key"),
    ("bot", "lex", "region access_key_id secret_access_key"),
    ("webhook", "", "url secret"),
    ("mail", "", "smtp from"),
    ("mask", "", "pattern replace keep live"),
];

/// `table` is a path without names, such as `service.timers`.
pub fn is_level_2_key(table: &str, variant: &str, key: &str) -> bool {
    KEYS.iter().any(|(known, only, keys)| {
        *known == table && (only.is_empty() || *only == variant) && keys.split(' ').any(|known| known == key)
    })
}
