//! The keys that earlier releases read. The lists are frozen: any other key requires level 4.

/// Table, variant and keys. The empty table is the root of the file, and the empty variant stands for all.
const LEVEL_2: [(&str, &str, &str); 36] = [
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

/// The keys that level 3 added.
const LEVEL_3: [(&str, &str, &str); 52] = [
    ("", "", "contacts routing skill workbin tag crm_link messaging channel push reports privacy"),
    ("unit", "", "reads"),
    ("queue", "", "skills relax_every overflow prefer_for skill_weight cooldown missed_max pull"),
    ("queue", "", "service_level service_level_target short_abandon first_reply next_reply on_missed"),
    ("queue.overflow", "", "queue after skills"),
    ("service", "", "identity_realm phone_region weight consult_weight track_page retract_within async"),
    ("service", "", "park_for alert_for wake_prefer_for wake_step reopen_within resume_email first_reply"),
    ("service", "", "next_reply on_missed survey keep"),
    ("service.timers", "", "on_unanswered"),
    ("service.texts", "", "file_rejected blocked resume_subject resume_link resume_unsubscribe"),
    ("service.survey", "", "key scores satisfied_from"),
    ("agent", "", "skills resume_allowance temporary_password"),
    ("sign_in", "", "email_verified"),
    ("sign_in.group", "", "skills"),
    ("flow", "", "title template"),
    ("flow", "set", "add_tags remove_tags of"),
    ("flow", "ask", "expect retry"),
    ("flow", "queue", "skills relax_every overflow prefer_for"),
    ("flow.overflow", "", "queue after skills"),
    ("bot", "webhook", "previous_secret"),
    ("bot", "llm", "key_header context_chars"),
    ("bot", "lex", "session_token ends"),
    ("webhook", "", "previous_secret events services audience retry_for"),
    ("mail", "", "username password oauth_token_url oauth_client_id oauth_client_secret oauth_scope"),
    ("mail", "", "connections"),
    ("contacts", "", "identify phone_region ignore"),
    ("routing", "", "priority_aging"),
    ("skill", "", "title"),
    ("workbin", "", "unit title"),
    ("tag", "", "title units"),
    ("crm_link", "", "title units url"),
    ("messaging", "", "public_url"),
    ("channel", "", "kind service title api_url media_hosts rate paid retry_for on_unknown upstream"),
    ("channel", "", "share token_expires template"),
    ("channel", "open", "url signature secret content max_length reply_window receipts"),
    ("channel", "whatsapp", "business_account_id phone_number_id token app_secret"),
    ("channel", "twilio", "account_sid auth_token from messaging_service_sid api_key api_secret mms"),
    ("channel", "messenger", "page_id token app_secret human_agent"),
    ("channel", "instagram", "account_id token app_secret human_agent"),
    ("channel", "telegram", "token"),
    ("channel", "apple", "msp_id business_id secret"),
    ("channel", "wechat", "app_id account_id app_secret token aes_key"),
    ("channel", "x", "user_id consumer_key consumer_secret token token_secret"),
    ("channel", "smpp", "server system_id password system_type from window alphabet receipt_ids"),
    ("channel.template", "", "name language text values"),
    ("push", "", "web fcm apns custom"),
    ("push.web", "", "key subject hosts text message"),
    ("push.fcm", "", "account api_url text message"),
    ("push.apns", "", "key key_id team_id topic sandbox api_url text message"),
    ("push.custom", "", "url secret payload text message"),
    ("reports", "", "zone"),
    ("privacy", "", "retention_delay contacts_keep agent_days_keep audit_keep residual_period"),
];

/// The lowest level, from 2, that has a key. `table` is a path without names, such as `service.timers`.
pub fn key_level(table: &str, variant: &str, key: &str) -> u32 {
    let lists_key = |(known, only, keys): &(&str, &str, &str)| {
        *known == table && (only.is_empty() || *only == variant) && keys.split(' ').any(|known| known == key)
    };
    if LEVEL_2.iter().any(lists_key) {
        2
    } else if LEVEL_3.iter().any(lists_key) {
        3
    } else {
        4
    }
}
