import { Ar as e, Br as t, Cr as n, Mn as r, Mr as i, Xn as a, Yn as o, Z as s, br as c, et as ee, it as te, jr as ne, nt as l, or as re, rr as ie, tt as ae, xr as u } from "./shared.js";
// src/admin/i18n/changes-en.ts
var oe = {
	"change.title": "What will change",
	"change.pending": {
		one: "Review {count} change",
		other: "Review {count} changes"
	},
	"change.incomplete": "Some required fields are still empty",
	"change.showText": "Show as text",
	"change.line": "Line {line}",
	"change.diff": "The change as text",
	"change.truncated": "Further lines are not shown.",
	"change.undo": "Undo: {entry}",
	"change.checking": "The server is checking the change…",
	"change.valid": "Checked by the server: no errors",
	"change.warnings": {
		one: "Checked by the server: no errors, {count} warning",
		other: "Checked by the server: no errors, {count} warnings"
	},
	"change.errors": {
		one: "{count} error must be fixed first",
		other: "{count} errors must be fixed first"
	},
	"change.conflicts": "Choose between your value and the other one first",
	"change.sending": "Applying…",
	"change.retrying": "The server has not confirmed the change yet. Trying again; it will be applied only once.",
	"change.note": "Note for the version history",
	"change.apply": "Apply as version {version}",
	"change.discard": "Discard",
	"change.discardAll": "Discard all edits?",
	"change.applied": "Applied as version {version}.",
	"change.same": "Nothing changes. Version {version} stays active.",
	"change.review": "Review or roll back",
	"change.stale": "Someone else applied a version first, so nothing was applied. Review the change and try again.",
	"change.intervening": "Version {version} was applied while you were editing. Your change now builds on it.",
	"change.lostSecrets": "Passwords, keys and other secrets in your edits were not kept when the page reloaded. Enter them again.",
	"change.ownAccess": "This removes your own admin access. You will not be able to undo it yourself.",
	"change.regained": {
		one: "This entry regains access:",
		other: "These entries regain access:"
	},
	"conflict.changed": "Someone else also changed “{label}”. Which should apply?",
	"conflict.deleted": "Someone else deleted “{label}”. Your version would create it again.",
	"conflict.mine": "Keep mine",
	"conflict.theirs": "Take theirs",
	"conflict.theirText": "Their steps",
	"words.entry.added": "{entry} is added",
	"words.entry.removed": "{entry} is deleted",
	"words.entry.changed": "{entry} is changed",
	"words.changed": "{label}: {to} instead of {from}",
	"words.changedText": "{label}: “{to}” instead of “{from}”",
	"words.set": "{label}: {to}",
	"words.removed": "{label}: no longer set",
	"words.replaced": "{label}: changed",
	"words.steps": "Steps: changed",
	"words.more": "and {count} more",
	"versions.number": "Version {version}",
	"versions.active": "Active",
	"versions.version": "Version",
	"versions.time": "Time",
	"versions.author": "Author",
	"versions.source": "Source",
	"versions.note": "Note",
	"source.seed": "First start",
	"source.apply": "Configuration file",
	"source.console": "Console",
	"source.import": "Import",
	"source.rollback": "Rollback",
	"source.reapply": "Reapplied",
	"restore.rollback": "Roll back to version {version}",
	"restore.explain": "The old configuration becomes a new version. Entries that still exist keep their current passwords and secrets.",
	"restore.reapply": "Reapply the console's changes",
	"restore.overwritten": {
		one: "Version {version} came from a file and overwrote these changes of version {versions}:",
		other: "Version {version} came from a file and overwrote these changes of versions {versions}:"
	},
	"retention.title": "Pending retention changes",
	"retention.deletes.conversations": "Service {service}: from {time}, conversations older than {keep} are permanently deleted.",
	"retention.deletes.contacts": "From {time}, contacts without conversations are permanently deleted after {keep}.",
	"retention.deletes.agent_days": "From {time}, agents' working days older than {keep} are permanently deleted.",
	"retention.deletes.audit": "From {time}, audit entries older than {keep} are permanently deleted.",
	"retention.estimate": "Estimated number affected now: up to {count}.",
	"retention.none": "Nothing is that old yet.",
	"retention.capped": "The estimate stopped counting at {count}; more may be affected.",
	"retention.conversations": "From {time}, conversations of {service} are deleted after {keep}.",
	"retention.contacts": "From {time}, contacts without conversations are deleted after {keep}.",
	"retention.agent_days": "From {time}, agents' journals are deleted after {keep}.",
	"retention.audit": "From {time}, audit entries are deleted after {keep}.",
	"retention.other": "Other data",
	"retention.review": "Change the period",
	"retention.paused": "Retention is paused because the server's clock jumped. Confirm the date under",
	"agent.reset": {
		one: "Set temporary password",
		other: "Set {count} temporary passwords"
	},
	"agent.resetExplain": {
		one: "{name} is signed out and gets a temporary password, to be changed at the next sign-in. This is applied at once.",
		other: "{count} agents are signed out and get temporary passwords, to be changed at the next sign-in. This is applied at once."
	},
	"agent.resetNow": "Reset now",
	"agent.resetDone": {
		one: "Give {name} this temporary password. It cannot be shown again.",
		other: "Download the temporary passwords now. They cannot be shown again."
	},
	"agent.temporary": "Temporary password",
	"agent.download": "Download passwords",
	"agent.signOut": "Sign out everywhere",
	"agent.signOutExplain": "{name} is signed out on every device, and can sign in again with the same password.",
	"agent.signOutNow": "Sign out now",
	"agent.signOutDone": "{name} is signed out.",
	"health.title": "Status",
	"health.none": "No bots, webhooks, channels or other integrations are configured.",
	"health.count": "{count} failing",
	"health.ok": "Working",
	"health.unused": "Not used yet",
	"health.failing": "Failing",
	"health.open": "Paused after repeated errors",
	"health.success": "Last success: {time}",
	"health.error": "Last error: {time}",
	"health.test": "Test",
	"health.testLabel": "Test {name}",
	"health.testing": "Testing the applied settings…",
	"health.passed": "The test passed in {time} ms.",
	"health.stage.configuration": "The settings cannot be used:",
	"health.stage.connection": "The connection failed:",
	"health.stage.authentication": "The credentials were rejected:",
	"health.stage.request": "The request failed:",
	"health.stage.response": "The response is invalid:",
	"channel.received": "Last message received: {time}",
	"channel.badSignature": "Last request with a wrong signature: {time}",
	"channel.failing": "Sending fails",
	"channel.credentials_rejected": "The provider rejects the credentials",
	"channel.credentials_expiring": "The credentials expire soon",
	"channel.secrets_unreadable": "A secret file cannot be read",
	"channel.disconnected": "Not connected to the provider",
	"failed.title": "Failed deliveries",
	"failed.newest": "These are the newest {count}.",
	"failed.none": "No conversation that you can see has a failed delivery.",
	"failed.forbidden": "Listing conversations requires the role supervisor."
}, d = {
	"help.flow": "A flow decides what happens in a chat: it greets, asks questions and chooses a queue.",
	"help.channel": "Customers write by email or in a messenger, and agents answer in the desk.",
	"help.oneUnit:unit": "If parts of your company must not see each other's conversations, add an entry for each.",
	"help.oneUnit:units": "Select your company to grant access to its conversations.",
	"help.service": "A service is a chat that customers can start, with its own widget, hours and queue.",
	"help.agent": "Everyone who signs in: agents, supervisors and admins.",
	"help.mail": "The mail server that sends invitations, replies to customers who have left, and transcripts.",
	"help.mask": "Rules that hide sensitive text, such as order numbers. A rule applies once you select it in a service.",
	"help.messaging": "The address at which customers and providers reach Holdfast.",
	"help.privacy": "How long data is kept. Without a period, nothing is deleted.",
	"help.service_defaults": "These apply to every service that does not set its own.",
	"help.page:import": "Import agents, contacts or responses from a spreadsheet: CSV or Excel.",
	"help.page:privacy": "Erasure, access export and legal holds, to delete or disclose a customer's data under the GDPR.",
	"help.page:versions": "The history of changes: undo or roll back.",
	"help.agent.password_hash": "It is required unless the agent is invited or uses single sign-on.",
	"help.key.key_sha256": "Programs send it as a bearer token.",
	"help.messaging.public_url": "The internet address of your Holdfast, such as `https://chat.example.com`. The person who installed it can tell you.",
	"help.privacy.separate_units": "Gives a customer a separate contact in each unit, unless one unit reads the other's contacts or both use the same `identity_realm`.",
	"help.privacy.team_reading": "Agents can read and search their colleagues' conversations. The audit log records what they open.",
	"help.queue.limit": "When this many customers wait, new ones are told that the queue is full.",
	"help.hours.open": "A day may have several time ranges, and a range may end after midnight.",
	"help.hours.zone": "Type a large city, such as Berlin, and choose from the list.",
	"help.service.title": "Customers see it at the top of the widget.",
	"help.service.greeting": "The first message that customers get.",
	"help.service.appearance": "The branding of the widget.",
	"help.service.fields": "Customers are always asked for their question and name. Agents see the answers beside the chat.",
	"help.service.leave_message": "When you are closed or nobody is available, customers leave a message and get your reply later.",
	"help.service.ask_rating": "Asks for a rating after the chat. Reports show it under Satisfaction.",
	"help.service.inbox": "Emails and other messages wait in a shared list. Only live chats ring and take capacity.",
	"help.service.with_flow": "Keeps the opening hours, the greeting and `leave_message` when a flow runs.",
	"help.service.dispositions": "The outcomes that agents choose from after a chat. Reports count each of them.",
	"help.service.resume_by_identity": "Customers who are signed in to your site or app find their open chat on every device.",
	"help.service.track_page": "Shows agents which page of your website the customer is on.",
	"help.service.masks": "What is hidden before a message is stored. By default card numbers and IBANs.",
	"help.texts.full": "Sent when the queue has reached its maximum length.",
	"help.appearance.logo": "PNG, JPEG, WebP or SVG. It is scaled to fit the widget's header.",
	"help.appearance.accent": "Your brand color. It is adjusted where text would be hard to read.",
	"help.appearance.headline": "By default a welcome in the customer's language.",
	"help.appearance.side": "Where your website shows the chat button.",
	"help.channel.imap": "The server for incoming email.",
	"help.channel.since": "Older email stays untouched in the mailbox.",
	"help.channel.signature": "The text below every reply.",
	"help.mail.smtp": "The server for outgoing email.",
	"help.mail.username": "Only needed if it differs from the sender's address.",
	"help.mail.password": "The account's password at your provider.",
	"help.channel.smtp": "The server for outgoing email.",
	"help.channel.username": "Only needed if it differs from the sender's address.",
	"help.channel.password": "The account's password at your provider."
}, se = {
	...oe,
	...d,
	title: "Administration",
	loading: "Loading…",
	notAdmin: "Only admins can use the console. Ask an admin to give your account the role admin.",
	unreachable: "The server cannot be reached. Try again in a moment.",
	readOnly: "The configuration is managed outside the console. You can check a change here and copy its diff, but not apply it.",
	"level.previous": "Some privacy and contact features need storage level 4. After all nodes are upgraded, set up this section to raise the level:",
	"level.low": "Authors, notes, the audit log, imports and erasure need storage level 3. After all nodes are upgraded, set up this section to raise the level:",
	copy: "Copy",
	"copy.done": "Copied",
	"copy.failed": "Select the text to copy it",
	"page.home": "Overview",
	"page.versions": "Versions",
	"page.integrations": "Integration status",
	"page.import": "Import",
	"page.audit": "Audit log",
	"page.privacy": "Privacy",
	"page.failed": "This page could not be loaded. Reload to try again.",
	"nav.menu": "Menu",
	"nav.articles": "Articles",
	"nav.responses": "Standard responses",
	"nav.technical": "Technical details",
	"search.label": "Find a setting",
	"search.none": "No setting matches. Try another word.",
	"area.home": "Overview",
	"area.chat": "Chat and widget",
	"area.chat.about": "Appearance, pre-chat form, opening hours and survey",
	"area.channels": "Channels",
	"area.channels.about": "Email, WhatsApp, SMS and other messengers",
	"area.team": "Team",
	"area.team.about": "Add or import colleagues, and choose how they sign in",
	"area.routing": "Queues and routing",
	"area.routing.about": "Who gets which conversation, and how soon",
	"area.automation": "Automation",
	"area.automation.about": "Flows and bots that ask, answer and route",
	"area.content": "Content",
	"area.content.about": "Tags, articles and standard responses",
	"area.integrations": "Integrations",
	"area.integrations.about": "Webhooks, API keys and links to your CRM",
	"area.privacy": "Data protection",
	"area.privacy.about": "Retention, erasure, masking and the audit log",
	"area.settings": "Settings",
	"area.settings.about": "Version history, company and reports",
	"status.version": "Version {version} is active",
	"status.readOnly": "read-only",
	"home.steps": "Get started",
	"home.show": "Set-up checklist",
	"home.hide": "Hide checklist",
	"home.latest": "Latest change",
	"list.new": "New",
	"list.name": "Name",
	"list.search": "Search",
	"list.count": {
		one: "{count} entry",
		other: "{count} entries"
	},
	"list.empty": "There are no entries yet. Choose New to add one.",
	"list.noMatch": "No entry matches your search.",
	"list.choose": "Open an entry to set “{label}”.",
	"list.previous": "Previous",
	"list.next": "Next",
	"list.page": "Page {page}",
	"list.select": "Select {name}",
	"list.selectAll": "Select all on this page",
	"state.new": "new",
	"state.changed": "changed",
	"state.deleted": "deleted",
	"new.title": "{kind}: new entry",
	"new.signInName": "Sign-in name",
	"new.rule": "The name needs Latin letters or digits. It cannot be changed later.",
	"new.storedAs": "It will be stored as “{name}”, which cannot be changed later.",
	"new.taken": "“{name}” already exists. Choose another name.",
	"new.dispositions": "solved, unsolved, no response, spam",
	"new.continue": "Continue",
	"members.queue": "Agents",
	"members.unit": "Staff",
	"members.queue.about": "They are offered the customers who wait in this queue.",
	"members.unit.about": "Only they see this unit's conversations and reports. To offer a chat, also add an entry for it under [queue] and [service].",
	"members.none": "Nobody is selected yet.",
	"members.search": "Search the team",
	"members.more": "At most {count} are shown. Search to find others.",
	"entry.delete": "Delete",
	"entry.remove": "Remove these settings",
	"entry.deleted": "This will be deleted when you apply the change.",
	"entry.keep": "Keep it",
	"entry.missing": "There is no entry named “{name}”.",
	"entry.notSetUp": "This section is not set up.",
	"entry.setUp": "Set up",
	"form.required": "required",
	"form.was": "was: {value}",
	"form.wasSecret": "The stored value will no longer be used.",
	"form.level": "Using it raises the storage level to {level}, which all nodes must support.",
	"form.choose": "Choose…",
	"form.default": "Default",
	"form.none": "None",
	"form.unit": "{label}: measured in",
	"form.item": "{label} {number}",
	"form.add": "Add",
	"form.addTo": "Add to {label}",
	"form.newName": "Name of a new entry in {label}",
	"form.remove": "Remove",
	"form.removeLabel": "Remove {label}",
	"form.moveUp": "Move {label} up",
	"form.translate": "Add a translation",
	"form.translateLabel": "Add a translation of {label}",
	"form.translation": "{label} in {language}",
	"value.unset": "not set",
	"value.none": "none",
	"value.yes": "yes",
	"value.no": "no",
	"value.image": "an image",
	"value.secret": "(not shown)",
	"reference.search": "Search {label}",
	"reference.found": "{shown} of {count} shown",
	"reference.none": "There are none yet. Add one under",
	"skill.level": "Level {level}",
	"skill.levelOf": "Level of {skill}",
	"secret.stored": "Stored, and never shown",
	"secret.unchanged": "Unchanged",
	"secret.replace": "Replace",
	"secret.replaceLabel": "Replace {label}",
	"secret.show": "Show what you typed",
	"secret.hide": "Hide what you typed",
	"secret.generate": "Generate",
	"secret.rotate": "Add a new one and keep the old one valid",
	"secret.previous": "{label} (previous)",
	"key.none": "There is no key yet.",
	"key.stored": "Only the key's hash is stored. A new key replaces it.",
	"key.new": "A new key is ready. You will see it once, after you apply the change.",
	"key.generate": "Generate a new key",
	"key.title": "Your new API key",
	"key.once": "Copy it now. It is not stored and cannot be shown again.",
	"hours.closed": "Closed",
	"hours.from": "{day}: opens at",
	"hours.to": "{day}: closes at",
	"hours.add": "{day}: add a time range",
	"hours.midnight": "at the end of the day",
	"hours.nextDay": "on the next day",
	"hours.copy": "Copy Monday to all weekdays",
	"hours.always": "Always open",
	"hours.date": "Date to add",
	"mail.port": "Port",
	"mail.encryption": "Encryption",
	"mail.tls": "SSL/TLS",
	"mail.starttls": "STARTTLS",
	"mail.none": "Not encrypted",
	"mail.agent": "Agent's name"
}, ce = {
	"[unit]": "Units",
	"[unit.]": "Unit",
	"[hours]": "Opening hours",
	"[queue]": "Queues",
	"[queue.]": "Queue",
	"[service]": "Services",
	"[service.]": "Service",
	"[service_defaults]": "Service defaults",
	"[agent]": "Agents",
	"[agent.]": "Agent",
	"[key]": "API keys",
	"[key.]": "API key",
	"[accounts]": "Account settings",
	"[sign_in]": "Sign-in providers",
	"[sign_in.]": "Sign-in provider",
	"[gms]": "Genesys chat API",
	"[flow]": "Flows",
	"[flow.]": "Flow",
	"[model]": "AI models",
	"[model.]": "AI model",
	"[knowledge]": "Article search",
	"[bot]": "Bots",
	"[bot.]": "Bot",
	"[webhook]": "Webhooks",
	"[webhook.]": "Webhook",
	"[mail]": "Mail server",
	"[mask]": "Masks",
	"[mask.]": "Mask",
	"[contacts]": "Contact recognition",
	"[routing]": "Routing",
	"[skill]": "Skills",
	"[skill.]": "Skill",
	"[workbin]": "Workbins",
	"[workbin.]": "Workbin",
	"[tag]": "Tags",
	"[tag.]": "Tag",
	"[crm_link]": "CRM links",
	"[crm_link.]": "CRM link",
	"[messaging]": "Public URL",
	"[channel]": "Channels",
	"[channel.]": "Channel",
	"[push]": "Push notifications",
	"[reports]": "Reports",
	"[storage]": "Storage",
	"[privacy]": "Retention",
	"oneUnit:[unit]": "Company",
	"oneUnit:[unit.]": "Company",
	"oneUnit:unit": "Company",
	"oneUnit:units": "Sees conversations of",
	"[mask.card]": "Card numbers",
	"[mask.iban]": "IBAN",
	"#appearance": "Appearance",
	"#form": "Pre-chat form",
	"#availability": "Hours and availability",
	"#after_chat": "Survey and wrap-up",
	"#automation": "Automation",
	"#routing": "Routing",
	"#deadlines": "Deadlines and timers",
	"#asynchronous": "Asynchronous chat",
	"#messages": "Messages and files",
	"#identity": "Identity",
	"#privacy": "Retention and masking",
	"#advanced": "Advanced",
	"=end": "Bottom right",
	"=start": "Bottom left",
	"=agent": "Agent",
	"=supervisor": "Supervisor",
	"=admin": "Admin",
	"=admins": "Admins",
	"=optional": "Nobody",
	"=all": "All",
	"=alert": "Alert",
	"=ask": "Mark as failed",
	"=cards": "Cards",
	"=channel": "Channel address",
	"=choice": "Choice",
	"=close": "Close the chat",
	"=conversation": "Conversation",
	"=contact": "Contact",
	"=wrap-up": "Until the wrap-up ends",
	"=customer": "Customer",
	"=decimal": "Decimal",
	"=email": "Email",
	"=files": "Files",
	"=form": "Form",
	"=guess": "Detect retries",
	"=identity": "Signed identity",
	"=if_present": "If present",
	"=ignored": "Ignored",
	"=list": "List",
	"=long": "Long text",
	"=must": "Required",
	"=nobody": "Nobody",
	"=off": "Off",
	"=phone": "Phone",
	"=quick_replies": "Quick replies",
	"=requeue": "Find another agent",
	"=required": "Required",
	"=resend": "Send again",
	"=same": "Same",
	"=serve": "Keep serving",
	"=shown": "Shown",
	"=silent": "Silent",
	"=staff": "Staff",
	"=time": "Time picker",
	"=trust": "Trust the client",
	"=try": "If possible",
	"=typing": "Typing indicator",
	"=llm": "Language model",
	"=knowledge": "Answers from articles",
	"=lex": "Amazon Lex",
	"=open": "Custom (open API)",
	"=whatsapp": "WhatsApp",
	"=wechat": "WeChat",
	"=smpp": "SMS (SMPP)",
	"=twilio": "SMS (Twilio)",
	"=apple": "Apple Messages",
	"=gsm": "GSM",
	"=genesys-cloud": "Genesys Cloud"
}, le = {
	"knowledge.texts": "Messages of the answer bot",
	"texts.welcome": "Welcome",
	"texts.clarify": "Request for more detail",
	"texts.choose": "Before the titles",
	"texts.none": "Choice “None of these”",
	"texts.helped": "Did it help?",
	"texts.yes": "Choice “Yes”",
	"texts.no": "Choice “No”",
	"texts.person": "Choice “Talk to a person”",
	"texts.handover": "Handover",
	"texts.solved": "Goodbye",
	"texts.source": "Before the sources",
	"appearance.accent": "Color",
	"appearance.headline": "Headline",
	"appearance.logo": "Logo",
	"appearance.side": "Position",
	"hours.closed": "Holidays",
	"mask.keep": "Exception",
	"service.keep": "Keep conversations for",
	"texts.leave_message": "Request for a message",
	"sign_in.name": "Name claim",
	"texts.survey": "Survey: rating",
	"agent.email": "Email address"
}, f = {
	...ce,
	...le,
	absent_after: "Shown as away after",
	access_key_id: "Access key ID",
	account: "Service account",
	account_id: "Account ID",
	account_sid: "Account SID",
	aes_key: "AES key",
	after: "After waiting",
	again: "Back in the queue",
	agent_days_keep: "Keep agents' journals for",
	alert_for: "Time to resume",
	alphabet: "Alphabet",
	anonymous: "Allow anonymous customers",
	answer_bot: "Answer bot",
	answer_model: "Model for answers",
	assist: "Agent assist",
	assist_model: "Model for agent assist",
	embeddings: "Embedding model",
	keyword_threshold: "Minimum score by keywords",
	hybrid_threshold: "Minimum score with embeddings",
	query_prefix: "Prefix for questions",
	passage_prefix: "Prefix for passages",
	answer_within: "Answer within",
	api_key: "API key",
	api_secret: "API secret",
	api_url: "API URL",
	apns: "Apple",
	app_id: "App ID",
	app_secret: "App secret",
	appearance: "Appearance",
	ask_email: "Request for an email address",
	ask_rating: "Survey: stars and a comment",
	async: "Asynchronous",
	at_closing: "At closing time",
	audience: "Audience",
	audit_keep: "Keep audit entries for",
	auth_token: "Auth token",
	blocked: "Blocked",
	bot_masks: "Masks for bots",
	burst: "Burst",
	business_account_id: "Business account ID",
	business_id: "Business ID",
	capacity: "Concurrent chats",
	choices: "Options",
	client: "Client ID",
	client_email: "Service account email",
	closed: "Closed",
	closed_reply: "Closed, reply follows",
	closing: "Closing time",
	connections: "Connections",
	consult_weight: "Weight of a consult",
	consumer_key: "Consumer key",
	consumer_secret: "Consumer secret",
	team_reading: "Agents read their team's conversations",
	separate_units: "Separate contacts for each unit",
	contacts_keep: "Keep contacts for",
	content: "Supported content",
	context: "Context entries",
	context_chars: "Context size",
	cooldown: "Pause after a chat",
	count: "Number of files",
	custom: "Custom server",
	dispositions: "Dispositions",
	email_saved: "Email address saved",
	email_verified: "Email verification",
	ends: "Final intents",
	events: "Events",
	events_per_second: "Events per second",
	fcm: "Firebase",
	fields: "Pre-chat form",
	file_rejected: "File rejected",
	file_too_large: "File too large",
	file_too_many: "Too many files",
	file_unavailable: "File not received",
	files: "Files",
	first_reply: "First reply within",
	flow: "Flow",
	from: "Sender",
	full: "Queue is full",
	gms: "Genesys migration",
	greeting: "Greeting",
	group: "Access by group",
	groups: "Groups claim",
	hosts: "Hosts",
	hours: "Opening hours",
	human_agent: "Human Agent feature",
	identify: "Identifiers",
	identity_claims: "Trust signed identifiers",
	identity_key: "Identity key",
	identity_realm: "Identity realm",
	idle: "Idle alert",
	idle_alert2_after: "Second idle alert after",
	idle_alert_after: "Idle alert after",
	idle_close_after: "Close idle chat after",
	ignore: "Ignored values",
	issuer: "Issuer URL",
	keep: "Keep for",
	key: "Key",
	key_header: "Key header",
	key_id: "Key ID",
	key_sha256: "Key",
	kind: "Kind",
	label: "Label",
	language: "Language",
	languages: "Languages",
	largest: "Largest file",
	leave_after: "Leave the chat after",
	inbox: "Team inbox",
	leave_message: "Leave a message",
	leave_message_after: "Offer to leave a message after",
	level: "Storage level",
	limit: "Longest queue",
	limits: "Rate limit",
	live: "Show the original to",
	longest_wait: "Longest wait",
	masks: "Masks",
	max_length: "Longest text",
	media_hosts: "Media hosts",
	message: "Message",
	messaging_service_sid: "Messaging Service SID",
	missed_max: "Missed offers in a row",
	mms: "MMS",
	model: "Model",
	monitoring: "Monitoring",
	msp_id: "Provider ID",
	name: "Name",
	next_reply: "Later replies within",
	next_opening: "Next opening time",
	nick: "Display name",
	nobody: "No agent signed in",
	oauth_client_id: "OAuth client ID",
	oauth_client_secret: "OAuth client secret",
	oauth_scope: "OAuth scope",
	oauth_token_url: "OAuth token URL",
	offer_timeout: "An offer rings for",
	on_missed: "On a missed deadline",
	on_unanswered: "If the agent does not reply",
	on_unknown: "If delivery is uncertain",
	open: "Weekly hours",
	overflow: "Overflow",
	page_id: "Page ID",
	paid: "Billed per message",
	park_for: "Park for",
	password: "Password",
	password_hash: "Password",
	passwords: "Password sign-in for",
	pattern: "Pattern",
	payload: "Post each event",
	phone_number_id: "Phone number ID",
	phone_region: "Country of phone numbers",
	post_max: "Longest post-chat time",
	prefer_for: "Wait for the last agent",
	prefix: "Path prefix",
	previous_secret: "Previous secret",
	priority: "Priority",
	priority_aging: "Priority aging",
	balance_load: "Balance load",
	private_key: "Private key",
	private_key_id: "Private key ID",
	prompt: "System prompt",
	public_url: "Public URL",
	pull: "Agents may pick chats",
	queue: "Queue",
	queues: "Queues",
	rate: "Requests per second",
	reads: "Also reads contacts of",
	reasons: "Reasons for being unavailable",
	imap: "IMAP server",
	since: "Read email since",
	authentication_server: "Server that authenticates senders",
	microsoft_authentication: "Microsoft 365 authenticates senders",
	oauth_refresh_token: "OAuth refresh token",
	imap_username: "IMAP user name",
	imap_password: "IMAP password",
	colleague_forwards: "Colleagues forward customer email",
	forms: "Senders of contact forms",
	folder: "Folder to read",
	processed_folder: "Folder for stored email",
	review_folder: "Folder for review",
	poll_every: "Check for email every",
	send_delay: "Wait before sending",
	email_channel: "Mailbox for replies",
	receipt_ids: "Receipt IDs",
	receipts: "Delivery receipts",
	region: "Region",
	relax_every: "Relax skills every",
	reopen_within: "Reopen within",
	repeats: "Repeated messages",
	replace: "Replacement",
	reply_window: "Reply window",
	request: "Extra request fields",
	required: "Required",
	residual_period: "Backups expire after",
	resume_allowance: "Extra resumed chats",
	resume_email: "Email unread messages",
	resume_link: "Resume email: link",
	resume_subject: "Resume email: subject",
	resume_unsubscribe: "Resume email: unsubscribe",
	retention_delay: "Delay of new periods",
	resume_by_identity: "Continue on another device",
	reply_target: "Reply target in the inbox",
	retract_within: "Retract within",
	retry_for: "Retry for",
	roles: "Roles",
	sandbox: "Sandbox",
	satisfied_from: "Satisfied from",
	scan: "Virus scan",
	scope: "Scopes",
	scores: "Scores",
	secret: "Secret",
	secret_access_key: "Secret access key",
	server: "Server",
	service: "Service",
	service_level: "Answer within",
	service_level_target: "Service level target",
	services: "Services",
	session_token: "Session token",
	share: "Share in percent",
	short_abandon: "Short abandon",
	show: "Userdata for the model",
	signature: "Signature",
	skill_weight: "Weight of a skill level",
	skills: "Skills",
	smtp: "SMTP server",
	subject: "Contact address",
	survey: "Survey scoring in reports",
	survey_comment: "Survey: comment",
	survey_thanks: "Survey: thanks",
	system_id: "System ID",
	system_type: "System type",
	team_id: "Team ID",
	template: "Templates",
	second_factor: "Two-step verification required for",
	share_sign_in: "One sign-in for all tabs",
	encryption_key: "Encryption key",
	previous_encryption_key: "Previous encryption key",
	notify: "Emails about new work",
	slack_url: "Slack webhook for new work",
	teams_url: "Teams webhook for new work",
	staff_url: "Address of the staff pages",
	temporary_password: "Must change the password",
	text: "Text",
	texts: "Standard messages",
	timers: "Timers",
	title: "Title",
	together: "Total size",
	token: "Token",
	token_expires: "Token expires on",
	token_secret: "Token secret",
	topic: "Bundle ID",
	track_page: "Report the current page",
	turns: "Most answers",
	types: "File types",
	unavailable: "No agent available",
	unit: "Unit",
	units: "Units",
	upstream: "Upstream URL",
	url: "URL",
	user_id: "User ID",
	username: "User name",
	values: "Default values",
	parameters: "Names of the values",
	header: "File in the header",
	header_url: "URL of the header's file",
	waited: "Waited too long",
	wake_prefer_for: "On wake, wait for the agent",
	wake_step: "On wake, continue at step",
	web: "Browsers",
	weight: "Weight of a chat",
	window: "Window",
	with_agent: "Only with an agent",
	with_flow: "Apply these settings with a flow",
	words: "Handover words",
	wrap_up_max: "Longest wrap-up",
	zone: "Time zone"
}, p = u(se, { de: () => c(() => import("./admin-de.js"), [], import.meta.url) }), ue = u(f, { de: () => c(() => import("./admin-labels-de.js"), [], import.meta.url) }), m = i({}), de = e(() => l() ? m.value : {});
ne(() => {
	l() && c(() => import("./admin-help-de.js").then((e) => m.value = e.default, () => {}), [], import.meta.url);
});
// src/admin/parts/poll.ts
function h(e, t) {
	let n = !1, r = setInterval(async () => {
		n || document.hidden || (n = !0, await e.load(), n = !1);
	}, t);
	return () => {
		clearInterval(r), e.cancel();
	};
}
function et(e, n, r = null) {
	let i = ee(e, "", r);
	return t(() => h(i, n), [i]), i;
}
// src/admin/model/values.ts
var g = (e) => typeof e == "object" && !Array.isArray(e), _ = (e) => g(e) ? e : {}, v = (e) => e === void 0 ? [] : Array.isArray(e) ? e : [e], y = (e) => /^\s*(true|yes)\s*$/i.test(String(e)), tt = (e) => typeof e == "string" && e.startsWith("(hidden"), b = (e) => typeof e == "string" && e.startsWith("file:"), x = (e, t) => g(e) && Object.hasOwn(e, t) ? e[t] : void 0, nt = (e, t) => t.reduce(x, e);
function S(e, t, n) {
	let r = {
		..._(e),
		[t]: n ?? ""
	};
	return n === void 0 && delete r[t], r;
}
function C(e, t, n) {
	let [r, ...i] = t;
	return r === void 0 ? n : n === void 0 && nt(e, t) === void 0 ? e : S(e, r, C(x(e, r), i, n));
}
var w = (e) => Object.keys(e).length === 0;
function T(e, t) {
	return Array.isArray(e) && Array.isArray(t) ? e.length === t.length && e.every((e, n) => T(e, t[n])) : !g(e) || !g(t) ? e === t : Object.keys({
		...e,
		...t
	}).every((n) => T(x(e, n), x(t, n)));
}
function E(e, t, n = []) {
	return T(e, t) ? [] : g(t) && (g(e) || e === void 0 && !w(t)) ? Object.keys({
		..._(e),
		...t
	}).flatMap((r) => E(x(e, r), x(t, r), [...n, r])) : [n];
}
var rt = (e) => e.map((e) => /^[\w-]+$/.test(e) ? e : JSON.stringify(e)).join("."), it = (e, t) => `${e}.`.startsWith(`${t}.`) || `${t}.`.startsWith(`${e}.`);
// src/admin/model/schema.ts
function D(e) {
	return e["x-kind"] === "list" ? e.anyOf?.[1] ?? {} : e.items ?? (e.additionalProperties || e);
}
var at = (e) => e?.anyOf?.[0]?.enum ?? [], O = (e) => !!(e["x-secret"] ?? D(e)["x-secret"]);
function k(e, t) {
	let n = e["x-tag"];
	if (!n) return;
	let r = String(x(t, n) ?? "").trim().toLowerCase();
	return e.anyOf?.find(({ title: e }) => e === r) ?? e.anyOf?.[0];
}
var A = (e) => e["x-kind"] ? [e] : (e.anyOf ?? []).flatMap(A);
function j(e, t, n) {
	let r = A(e.properties?.[t] ?? {}), i = (e.anyOf ?? []).filter((e) => e["x-order"]?.includes(t)), a = n ? i.indexOf(n) - (i.length - r.length) : 0;
	return r[Math.max(0, a)] ?? {};
}
function ot(e, t) {
	let n = k(e, t);
	return [e, ...n ? [n] : []].flatMap((t) => (t["x-order"] ?? []).map((r) => ({
		name: r,
		schema: j(e, r, n),
		required: t.required?.includes(r) ?? !1,
		ofVariant: t === n
	})));
}
function M(e, t) {
	return t.reduce((e, t) => e.properties ? j(e, t) : D(e), e);
}
function st(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function N(e, t, n) {
	return O(e) ? v(t).some(n) : Array.isArray(t) ? t.some((t) => N(D(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => N(M(e, [t]), r, n));
}
// src/admin/model/view.ts
var P = new o("localStorage", "holdfast.admin."), F = i(P.get("technical") ?? !1);
ne(() => void P.set("technical", F.value));
// src/admin/model/center.ts
var ct = 5e3, I = 6e4, L, R = new s(async () => {
	let e = await r("GET /v1/admin/config", { timeoutMs: I });
	return L ??= e.public_url ?? "", e;
}), lt = e(() => R.data.value?.public_url === L), z = new s(async () => await r("GET /v1/admin/config/schema", {})), B = i(0), V = e(() => Math.max(B.value, R.data.value?.version ?? 0)), ut = e(() => R.data.value?.mode === "read-only"), dt = e(() => R.data.value?.level ?? 0);
function H(e) {
	B.value = Math.max(B.peek(), e), R.load();
}
var en = (e) => e.catch((e) => {
	throw e instanceof a && e.status === 412 && H(e.details.version), e;
});
function tn() {
	return z.load(), R.load(), h(R, ct);
}
var U = (e) => z.data.value?.properties?.[e] ?? {}, nn = (e) => U(e)["x-kind"] === "table", W = (e) => D(U(e)), G = (e, t = {}) => r("GET /v1/admin/config/{section}", {
	path: { section: e },
	query: t,
	timeoutMs: I
});
async function K({ section: e, name: t }) {
	if (!t) {
		let { version: n, entries: r } = await G(e);
		return {
			section: e,
			name: t,
			version: n,
			base: r[0]?.values
		};
	}
	let n = V.peek();
	try {
		let n = await r("GET /v1/admin/config/{section}/{name}", {
			path: {
				section: e,
				name: t
			},
			timeoutMs: I
		}), i = e === "flow" ? { toml: n.toml } : n.values;
		return {
			section: e,
			name: t,
			version: n.version,
			base: i
		};
	} catch (r) {
		if (r instanceof a && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
async function rn(e) {
	let { version: t, entries: n, cursor: r } = await G(e.section, { q: e.name });
	return r || n.some(({ name: t }) => t === e.name) ? K(e) : {
		section: e.section,
		name: e.name,
		version: t
	};
}
var q = i(!1), J = e(() => Y("unit") === 1 && !q.value && !F.value), Y = (e) => R.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, X = new s(async () => new Map((await Promise.all([
	"service",
	"queue",
	"unit"
].map(async (e) => (await G(e)).entries.map(({ name: t, values: n }) => [`${e} ${t}`, n.title])))).flat())), an = [
	{
		symbol: "d",
		factor: 864e5,
		name: "day",
		spellings: /^(d|days?)$/
	},
	{
		symbol: "h",
		factor: 36e5,
		name: "hour",
		spellings: /^(h|hrs?|hours?)$/
	},
	{
		symbol: "m",
		factor: 6e4,
		name: "minute",
		spellings: /^(m|mins?|minutes?)$/
	},
	{
		symbol: "s",
		factor: 1e3,
		name: "second",
		spellings: /^(s|secs?|seconds?)$/
	},
	{
		symbol: "ms",
		factor: 1,
		name: "millisecond",
		spellings: /^ms$/
	}
], on = [
	{
		symbol: "GiB",
		factor: 2 ** 30,
		name: "gigabyte",
		spellings: /^g(i?b)?$/
	},
	{
		symbol: "MiB",
		factor: 2 ** 20,
		name: "megabyte",
		spellings: /^m(i?b)?$/
	},
	{
		symbol: "KiB",
		factor: 1024,
		name: "kilobyte",
		spellings: /^k(i?b)?$/
	},
	{
		symbol: "B",
		factor: 1,
		name: "byte",
		spellings: /^(b|bytes?)$/
	}
], sn = (e) => e === "size" ? on : an;
function cn(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function ln(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && cn(Math.round(i), a, t);
}
function un(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = cn(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function Z(e, ...t) {
	let n = (J.value ? [...t.map((e) => `oneUnit:${e}`), ...t] : t).find((e) => Object.hasOwn(f, e));
	return n ? ue(n) : ie(e);
}
var dn = (e) => Z(e, `[${e}]`), er = (e) => Z(e, `[${e}.]`, `[${e}]`), tr = (e) => Z(e, `#${e}`);
function Q({ section: e, name: t, base: n, values: r = n }) {
	let i = r ? r.title ?? r.nick : X.data.value?.get(`${e} ${t}`);
	return typeof i == "string" && t ? F.value && i !== t ? `${i} (${t})` : i : F.value || e === "agent" ? t : Z(t.replaceAll("-", " "), `[${e}.${t}]`);
}
var nr = (e) => `${er(e.section)} ${Q(e)}`.trim();
function rr(e, t) {
	return !J.value || e === "key" || e === "sign_in" ? !1 : t[0] === "separate_units" || D(M(W(e), t))["x-section"] === "unit";
}
function ir(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return Z(n, `${r}.${n}`, n);
}
function ar(e, t) {
	let n = (n) => M(W(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? ir(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var or = (e) => Z(e, `=${e}`), sr = (e, t) => new Intl.NumberFormat(n.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), cr = 160;
function $(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? p("value.unset") : $(e, e.default);
	if (Array.isArray(t)) return t.map((t) => $(D(e), t)).join(", ") || p("value.none");
	if (g(t)) {
		let n = x(t, "label");
		if (n !== void 0 && e.properties && !F.value) return $({}, n);
		let r = (t) => t && `${e.properties ? Z(t, t) : t}: `, i = Object.entries(t).map(([t, n]) => r(t) + $(M(e, [t]), n));
		return i.length > 0 ? `(${i.join(", ")})` : p("value.none");
	}
	if (n === "reference") return Q({
		section: e["x-section"] ?? "",
		name: String(t)
	});
	if (O(e) && !b(t)) return p("value.secret");
	if (n === "boolean") return p(y(t) ? "value.yes" : "value.no");
	if (n === "choice") return or(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && ln(t, sn(n));
	if (r) return sr(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let i = String(t);
	return i.startsWith("data:image/") ? p("value.image") : i.length > cr ? `${i.slice(0, cr)}…` : i;
}
function lr(e) {
	return e.code === "config_read_only" ? p("readOnly") : e.code === "version_conflict" ? p("change.stale") : e.code === "level_too_low" ? p("level.low") : e.status === 401 ? re("refused.signedOut") : e.code ? te(e.detail ?? e.title ?? "") || ae(e) : p("unreachable");
}
export { tt as $, en as A, D as B, tn as C, dt as D, nn as E, X as F, k as G, O as H, F as I, _ as J, y as K, P as L, K as M, z as N, G as O, U as P, b as Q, at as R, rn as S, ut as T, ot as U, N as V, M as W, x as X, E as Y, w as Z, V as _, lr as a, S as at, Y as b, rr as c, et as ct, dn as d, d as dt, g as et, $ as f, I as g, un as h, nr as i, nt as it, R as j, H as k, ir as l, p as lt, sn as m, er as n, T as nt, sr as o, C as ot, ln as p, v as q, Q as r, rt, tr as s, h as st, or as t, it as tt, ar as u, de as ut, q as v, J as w, W as x, lt as y, st as z };
