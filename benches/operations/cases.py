"""A case for every route, in the order in which they run.

Lists come before the cases that add conversations, and those that start background work come last.
"""

from functools import partial

from routes import Case, Kind

public = partial(Case, "public", by="customer")
anonymous = partial(Case, "staff")
agent = partial(Case, "staff", by="agent")
lead = partial(Case, "staff", by="lead")
key = partial(Case, "staff", by="key")
ops = partial(Case, "ops", by="key")
BULK, HASHING = Kind.BULK, Kind.HASHING

TEXT = {"text": "{text}"}
NOTICE = {"kind": "url", "url": "https://example.com/order/7"}
IDENTITY = {"service": "messages", "identity": "{identity}"}
EMAIL = [{"kind": "email", "value": "{address}"}]
ARTICLES = {"files": [{"name": "imported.md", "content": "{encoded_text}"}], "overwrite": True}
FLOW = '[[flow.night]]\nstep = "bye"\nclose = "Closed"\n'
NEW_FLOW = {"section": "flow", "name": "night", "create": True, "toml": FLOW}
NEW_RULE = {"section": "rule", "name": "all", "create": True, "set": {"when": "message", "note": "Hello"}}
SIGN_IN = {"agent": "{spare}", "password": "{password}", "device": "desk"}
SESSION, APPLIED = '"session":', '"applied":true'

LISTS = [
    lead("GET /v1/records?format=csv", expect=r"\n.*,closed,", kind=BULK),
    lead("GET /v1/statistics/export?{period}&dataset=conversations&format=csv", expect=r"\n.", kind=BULK),
    lead("GET /v1/statistics/export?{period}&dataset=intervals&format=csv", expect=r"\n.", kind=BULK),
    lead("GET /v1/records", expect=SESSION),
    lead("GET /v1/records?q={word}", expect=SESSION),
    lead("GET /v1/records?tag=refund&state=closed", expect=SESSION),
    lead("GET /v1/records?contact_id={old_contact}", expect=SESSION),
    lead("GET /v1/records/{record}"),
    lead("GET /v1/records/{record}/matches?q={word}"),
    lead("GET /v1/records/{record}/reach"),
    lead("GET /v1/records/{record}/statistics"),
    lead("GET /v1/records/{record}/transcript"),
    lead("GET /v1/threads/{record}", expect=SESSION),
    lead("GET /v1/statistics?{period}&of=queue&step=day"),
    lead("GET /v1/statistics?{period}&of=agent"),
    lead("GET /v1/statistics/backlog?of=channel"),
    lead("GET /v1/statistics/conversations?{period}&metric=closed", expect=SESSION),
    lead("GET /v1/statistics/metrics"),
    lead("GET /v1/knowledge/unanswered?{period}"),
    lead("GET /v1/board", expect=SESSION),
    *(
        lead(f"GET /v1/inbox?view={view}", expect=SESSION)
        for view in ("all", "waiting", "parked", "follow_up")
    ),
    agent("GET /v1/inbox?view=mine", expect=SESSION, given="listed"),
    agent("GET /v1/inbox/counts"),
    agent("GET /v1/follow-ups", expect=SESSION),
    lead("GET /v1/workbins"),
    lead("GET /v1/workbins/returns", expect=SESSION),
    agent("GET /v1/choices"),
    agent("GET /v1/colleagues?availability=true"),
    lead("GET /v1/contacts?q=Murph", expect="Murphy"),
    lead("GET /v1/contacts?q=Ida+Murphy", expect="Murphy"),
    lead("GET /v1/contacts?q=Mrs+Prof+Dr+Ida+M+Murphy"),
    lead("GET /v1/contacts?q={imported_address}", expect="contact_id"),
    lead("GET /v1/contacts/directory?limit=250", expect="contact_id"),
    lead("GET /v1/contacts/{old_contact}"),
    lead("GET /v1/contacts/{old_contact}/history", expect=SESSION),
    lead("GET /v1/admin/contacts?q={imported_address}", expect="contact_id"),
    ops("GET /v1/admin/records/sections/conversations?run={export_run}", expect='"entry"', kind=BULK),
    ops("POST /v1/admin/store/verifications", kind=BULK),
    ops("POST /v1/admin/config/retention-estimate", "{changed_center}", kind=BULK),
    lead("POST /v1/admin/rules/backtest", {"edits": [NEW_RULE], "from": "{start}", "to": "{end}"}, kind=BULK),
]

CUSTOMERS = [
    public("GET /v1/services/chat"),
    public("GET /v1/services/sales/articles?q=return", expect='"title"'),
    public("POST /v1/sessions", {"service": "chat", "nick": "Kim", "contact": {"email": "{address}"}} | TEXT),
    public("POST /v1/sessions/current", IDENTITY, by=None, given="identified"),
    public("POST /v1/sessions/earlier", IDENTITY, SESSION, by=None, given="identified"),
    public("GET /v1/sessions/{answered}"),
    public("GET /v1/sessions/{answered}/events?from=0", expect='"message"'),
    public("GET /v1/sessions/{answered}/transcript"),
    public("GET /v1/sessions/{answered}/ws"),
    public("POST /v1/sessions/{assigned}/messages", TEXT),
    public("POST /v1/sessions/{assigned}/notices", NOTICE),
    public("POST /v1/sessions/{assigned}/typing", {"on": True}),
    public("POST /v1/sessions/{assigned}/data", {"set": {"customer.order": "7"}}),
    public("POST /v1/sessions/{assigned}/token"),
    public("POST /v1/sessions/{assigned}/leave"),
    public("POST /v1/sessions/{assigned}/close"),
    public("POST /v1/sessions/{invited[session]}/join", {"invitation": "{invited[invitation]}"}),
    public("POST /v1/sessions/{closed}/reopen"),
    public("POST /v1/sessions/{completed}/continue", TEXT),
    public("POST /v1/sessions/{followed_up}/follow-up"),
    public("PUT /v1/sessions/{asynchronous}/push/phone", {"kind": "custom", "token": "{unique}"}),
    public("DELETE /v1/sessions/{with_device}/push/phone"),
    public("POST /v1/sessions/{emailed[session]}/resume", {"token": "{emailed[resume]}"}, by=None),
    public("GET /v1/sessions/{emailed[session]}/unsubscribe?token={emailed[unsubscribe]}", by=None),
    public("POST /v1/sessions/{emailed[session]}/unsubscribe?token={emailed[unsubscribe]}", by=None),
    public("POST /v1/sessions/{rated[session]}/rating", {"token": "{rated[rate]}", "score": 5}, by=None),
]

FILES = [
    case
    for party in (public, agent)
    for case in (
        party("GET /v1/sessions/{assigned}/files"),
        party("POST /v1/sessions/{assigned}/files?name=a.txt", "{file_content}"),
        party("GET /v1/sessions/{assigned}/files/{customer_file}"),
        party(f"GET /v1/files/{{{party.args[0]}_link}}", by=None),
        party(f"DELETE /v1/sessions/{{assigned}}/files/{{{party.keywords['by']}_file}}"),
    )
]

CONVERSATIONS = [
    key("POST /v1/sessions", {"service": "chat", "nick": "Kim", "invite": True}),
    agent("GET /v1/sessions/{answered}"),
    agent("GET /v1/sessions/{answered}/events?from=0", expect='"message"'),
    agent("GET /v1/sessions/{answered}/transcript"),
    agent("GET /v1/sessions/{assigned}/links"),
    agent("GET /v1/inbox/{listed}"),
    lead("GET /v1/sessions/{waiting}/routing"),
    agent("POST /v1/sessions/{waiting}/pull"),
    lead("POST /v1/offers/{offer}/accept", {"session": "{offered}"}, by="receiver"),
    lead("POST /v1/offers/{offer}/decline", {"session": "{offered}"}, by="receiver"),
    agent("POST /v1/sessions/{assigned}/messages", TEXT),
    agent("POST /v1/sessions/{assigned}/messages/{reply}/retract"),
    lead("POST /v1/sessions/{assigned}/messages/{reply}/redact", {"ranges": [{"start": 0, "end": 4}]}),
    agent("POST /v1/sessions/{assigned}/notes", TEXT),
    agent("POST /v1/sessions/{assigned}/notices", NOTICE),
    agent("POST /v1/sessions/{assigned}/typing", {"on": True}),
    agent("POST /v1/sessions/{assigned}/data", {"set": {"staff.order": "7"}}),
    agent("POST /v1/sessions/{assigned}/tags", {"add": ["refund"]}),
    agent("POST /v1/sessions/{assigned}/disposition", {"code": "solved"}),
    agent("POST /v1/sessions/{assigned}/invitations"),
    agent("POST /v1/sessions/{assigned}/response-files?response=terms"),
    agent("POST /v1/sessions/{assigned}/transfer", {"queue": "billing"}),
    agent("POST /v1/sessions/{assigned}/consults", {"agent": "lead"}, given="lead"),
    agent("DELETE /v1/sessions/{assigned}/consults/{consult}"),
    lead("POST /v1/sessions/{assigned}/join", {"as": "supervisor"}),
    key("POST /v1/sessions/{assigned}/parties/{joined_party}/remove"),
    agent("POST /v1/sessions/{assigned}/leave"),
    agent("POST /v1/sessions/{answered}/close"),
    agent("POST /v1/sessions/{answered}/conclude", {"disposition": "solved"}),
    agent("PUT /v1/sessions/{assigned}/block", {"for": "1h"}, '"blocked":true'),
    agent("GET /v1/sessions/{blocked}/block", expect='"blocked":true'),
    agent("DELETE /v1/sessions/{blocked}/block", expect='"blocked":false'),
    lead("POST /v1/sessions/{waiting}/identify", {"contact_id": "{contact}"}),
    lead("POST /v1/sessions/{asynchronous}/park", {"workbin": "returns"}),
    agent("POST /v1/sessions/{unread}/seen"),
    agent("GET /v1/follow-ups/{abandoned}"),
    agent("POST /v1/follow-ups/{abandoned}/reply", TEXT),
    agent("POST /v1/follow-ups/{abandoned}/dismiss"),
    lead("POST /v1/records/{closed}/reopen", TEXT),
    key("POST /v1/sessions/{waiting}/assist/articles", {"query": "return an item"}, '"title"'),
    agent("POST /v1/sessions/{assigned}/assist/draft"),
    lead("POST /v1/sessions/{answered}/assist/summary"),
    lead("POST /v1/sessions/{assigned}/assist/translation", TEXT | {"language": "de"}),
    key("POST /v1/turns/{turn}", {"acts": [{"say": "{text}"}]}),
    lead("GET /v1/sessions/{with_bot}/actions", expect="refund", given="proposal"),
    lead("POST /v1/sessions/{with_bot}/actions/{proposal}/approve"),
    lead("POST /v1/sessions/{with_bot}/actions/{proposal}/decline"),
    lead("POST /v1/sessions/{with_bot}/actions/{unknown_outcome}/outcome", {"happened": False}),
    agent("POST /v1/sessions/{assigned}/actions", {"action": "refund"}),
    lead("POST /v1/admin/actions/refund/test"),
]

CHANNELS = [
    agent("GET /v1/channels"),
    agent("GET /v1/channels/mail/email"),
    lead("GET /v1/channels/mail/review", expect='"junk"'),
    lead("POST /v1/channels/mail/review/{junk}/release"),
    lead("GET /v1/sessions/{received_email[0]}/messages/{received_email[1]}/html"),
    lead("GET /v1/sessions/{sent_email}/channel"),
    key("POST /v1/sessions/{sent_email}/merge", {"into": "{second_email}", "after": 1}),
    key("POST /v1/sessions/{on_channel}/messages/{undelivered}/resend"),
    key("POST /v1/webhooks/crm/replay", {"session": "{on_channel}"}, '"sent":1'),
    lead("POST /v1/admin/channels/partner/check"),
    lead("POST /v1/admin/channels/partner/test"),
    lead("GET /v1/admin/integrations"),
    lead("POST /v1/admin/integrations/webhook/crm/test", expect='"ok":true'),
]

CONTACTS = [
    lead("POST /v1/contacts", {"identifiers": EMAIL, "attributes": {"name": "Cora Lind"}}),
    lead("GET /v1/contacts/{much_merged}"),
    lead("PATCH /v1/contacts/{contact}", {"set": {"plan": "gold"}}, match="contact_version"),
    key(
        "POST /v1/contacts/items", {"identifiers": EMAIL, "kind": "call", "title": "Billing"}, given="contact"
    ),
    lead("GET /v1/contacts/items?q=billing", expect="Billing", given="indexed_item"),
    lead("POST /v1/contacts/{contact}/notes", TEXT),
    lead("GET /v1/contacts/{contact}/notes", expect="note_id", given="note"),
    lead("DELETE /v1/contacts/{contact}/notes/{note}"),
    lead("POST /v1/contacts/{contact}/merge", {"from": "{other_contact}"}),
    lead("POST /v1/contacts/{merged}/split", {"member": "{other_contact}"}),
]

ACCOUNTS = [
    anonymous("GET /v1/sign-in"),
    anonymous("POST /v1/sign-in", SIGN_IN, '"token"', kind=HASHING),
    anonymous("POST /v1/sign-in/forgot-password", {"agent": "{spare}"}),
    anonymous("POST /v1/sign-in/link", "{link}"),
    anonymous("POST /v1/sign-in/link/password", {"link": "{link}", "new": "{new_password}"}, kind=HASHING),
    anonymous("POST /v1/sign-in/second-factor/secret", SIGN_IN, kind=HASHING),
    anonymous("POST /v1/sign-in/second-factor/enable", "{authenticator}", kind=HASHING),
    anonymous(
        "POST /v1/sign-in/second-factor", SIGN_IN | {"code": "{recovery[recovery_codes][0]}"}, kind=HASHING
    ),
    *(
        agent(
            f"POST /v1/agents/me/second-factor/{verb}",
            {"code": "{recovery[recovery_codes][0]}"},
            by="verified",
        )
        for verb in ("recovery-codes", "remove")
    ),
    agent("POST /v1/agents/me/password", "{password_change}", by="signed_in", kind=HASHING),
    agent("POST /v1/agents/me/token", by="signed_in"),
    agent("POST /v1/sign-out", by="signed_in"),
    *(
        agent(f"GET /v1/agents/me{path}")
        for path in ("", "/account", "/events?from=0", "/notifications", "/ws")
    ),
    agent("POST /v1/agents/me/state", {"state": "ready"}, by="signed_in"),
    agent("PUT /v1/agents/me/away", {"until": None}),
    agent("PUT /v1/agents/me/language", {"language": "en"}),
    agent("PUT /v1/agents/me/signature", {"signature": "{text}"}),
    agent("PUT /v1/agents/me/notifications", {"quiet_hours": None}),
    agent("PUT /v1/agents/me/push", "{device}", by="signed_in"),
    agent("DELETE /v1/agents/me/push", by="signed_in", given="subscription"),
    agent("POST /v1/agents/me/views", {"name": "Refunds", "filters": {"tag": "{unique}"}}),
    agent("GET /v1/agents/me/views", expect="Refunds", given="view"),
    agent("DELETE /v1/agents/me/views?name=Refunds", given="view"),
    lead("POST /v1/agents/{spare}/state", {"state": "not_ready", "reason": "meeting"}, given="signed_in"),
    key("PUT /v1/agents/{spare}/busy/call", {"ttl_s": 60}, given="signed_in"),
    key("DELETE /v1/agents/{spare}/busy/call", given="busy"),
    lead("GET /v1/admin/agents/{spare}/account"),
    lead("POST /v1/admin/agents/{spare}/link", {"staff_url": "https://example.com"}),
    lead("DELETE /v1/admin/agents/{spare}/second-factor", given="recovery"),
    lead("POST /v1/admin/agents/{spare}/sign-out", given="signed_in"),
    lead("PUT /v1/identities/{unique}", {"subject": "{unique}"}),
    lead("GET /v1/identities/{bound}"),
    lead("DELETE /v1/identities/{bound}"),
]

LIBRARIES = [
    agent("GET /v1/responses?session={assigned}", expect='"text"'),
    lead("GET /v1/responses/entries"),
    lead("PUT /v1/responses/entries?name=thanks", {"text": {"": "{text}"}}, match="responses_version"),
    lead("DELETE /v1/responses/entries?name={response}", match="responses_version"),
    *(admin("PUT /v1/responses", "{changed_responses}", match="responses_version") for admin in (lead, ops)),
    ops("GET /v1/responses"),
    ops("GET /v1/responses/1"),
    ops("POST /v1/response-files", "{file_content}"),
    *(lead(f"GET /v1/knowledge/{path}") for path in ("articles", "articles/{article}", "versions")),
    lead("PUT /v1/knowledge/articles/edited", {"title": "Edited"} | TEXT, match="any_version"),
    lead("DELETE /v1/knowledge/articles/{article}", match="any_version"),
    lead("POST /v1/knowledge/restore", {"version": "{earlier_articles}"}, match="any_version"),
    lead("GET /v1/knowledge/export", kind=BULK),
    ops("GET /v1/admin/knowledge/export", kind=BULK),
    lead("POST /v1/knowledge/import", ARTICLES, match="any_version", kind=BULK),
    ops("POST /v1/admin/knowledge/import", ARTICLES, match="any_version", kind=BULK),
    lead("POST /v1/admin/import/contacts/preview", "{spreadsheet}", kind=BULK),
    lead("POST /v1/admin/import/contacts/apply", {"rows": "{previewed_rows}"}, '"imported":[1-9]', kind=BULK),
]

CONFIGURATION = [
    *(lead(f"GET /v1/admin/config{path}") for path in ("", "/schema", "/agent", "/agent/{spare}")),
    *(lead(f"GET /v1/admin/config/versions{path}") for path in ("", "/2")),
    ops("GET /v1/config"),
    ops("GET /v1/config/2"),
    lead("POST /v1/admin/keys/generate"),
    lead("POST /v1/admin/flows/night/convert", {"toml": FLOW}, '"step"'),
    lead("POST /v1/admin/flows/night/trial", {"edits": [NEW_FLOW]}, "Closed"),
    ops("PUT /v1/config?force=changes", "{changed_center}", match="version"),
    lead("POST /v1/admin/config/changes", "{edit}", APPLIED, match="version"),
    lead("POST /v1/admin/config/undo", {"version": "{edited}"}, APPLIED, match="version"),
    lead("POST /v1/admin/config/rollback", {"version": "{before_edit}"}, APPLIED, match="version"),
    lead("POST /v1/admin/config/reapply", {"version": "{overwriting}"}, APPLIED, match="version"),
    lead(
        "POST /v1/admin/config/password-resets", {"agents": ["eva"]}, APPLIED, match="version", kind=HASHING
    ),
    lead("POST /v1/tags", {"title": "Outage {unique}"}),
]

RECORDS = "/v1/admin/records"
MAINTENANCE = [
    lead("GET /v1/admin/audit", expect='"action"'),
    lead("POST /v1/admin/access-exports", {"contact_id": "{old_contact}"}, kind=BULK),
    ops(f"POST {RECORDS}/runs", {"action": "export"}),
    ops(f"POST {RECORDS}/runs/finish?run={{export_run}}", {"entries": 0, "problems": 0}),
    ops(f"POST {RECORDS}/entries?run={{import_run}}", {"entries": "{exported_entries}"}, kind=BULK),
    ops(f"GET {RECORDS}/files/{{assigned}}/{{archived_file}}?run={{export_run}}"),
    ops(f"PUT {RECORDS}/files/{{assigned}}/{{archived_file}}?run={{import_run}}", "{file_content}"),
    ops("GET /v1/admin/store"),
    ops("POST /v1/admin/store/backup-pause", {"expires": "1s"}),
    ops("POST /v1/admin/store/maintenance", {"task": "backup"}),
    ops("POST /v1/admin/store/release"),
    ops("POST /v1/admin/store/key-rotations"),
    ops("POST /v1/drill/verdicts", {"scenario": "noop", "result": "passed"}),
    lead("POST /v1/admin/holds", {"session": "{waiting}", "reference": "{unique}"}),
    lead("GET /v1/admin/holds", expect=SESSION, given="hold"),
    lead("DELETE /v1/admin/holds/{hold}"),
    lead("GET /v1/admin/retention"),
    lead("POST /v1/admin/retention/confirm-date", {"date": "{today}"}),
    lead("GET /v1/admin/erasure-key"),
    lead("GET /v1/admin/erasures", given="erasure"),
    lead("GET /v1/admin/erasures/{erasure}"),
    lead("GET /v1/admin/erasures/{erasure}/certificate"),
    ops("GET /v1/admin/erasure-export", given="erasure", kind=BULK),
    ops("POST /v1/admin/erasure-replay", "{erasure_record}"),
    lead("POST /v1/admin/erasures?dry_run=true", {"contact_id": "{old_contact}"}, SESSION),
    lead("POST /v1/admin/erasures", "{erasure_request}", status=202),
    lead("POST /v1/admin/retention/passes"),
]

CASES = LISTS + CUSTOMERS + FILES + CONVERSATIONS + CHANNELS + CONTACTS + ACCOUNTS + LIBRARIES
CASES += CONFIGURATION + MAINTENANCE
