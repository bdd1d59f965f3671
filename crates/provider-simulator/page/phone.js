// The phone page: polls the control API, and posts the customer's actions and the fault switches.

const POLL_MS = 400;
const BACKDATE_S = 3 * 24 * 3600;
const TYPING_EVERY_MS = 5000;
const STATUS = { sent: "Sending…", delivered: "✓ Delivered", read: "✓✓ Read", failed: "Not delivered" };
const EXTRAS = { location: { latitude: 52.5163, longitude: 13.3777, name: "Brandenburg Gate" } };
const FAULTS = [
  ["throttle", "Rate limit", "Replies are retried until you switch this off."],
  ["server_error", "Outage", "The provider's API fails."],
  ["expired_token", "Expired token", "The provider rejects the credentials."],
  ["disconnect", "Lost response", "A reply arrives, but Holdfast gets no response."],
  ["no_receipts", "No receipts", "With a lost response, a reply may arrive twice."],
  ["reorder_receipts", "Reordered receipts", "“Delivered” arrives before “sent”."],
  ["duplicate_webhook", "Duplicate webhooks", "Each of your messages is posted twice."],
  ["undeliverable", "Unreachable phone", "Replies fail, and the agent can resend them."],
];

const byId = (id) => document.getElementById(id);
const { channels } = await call("GET", "channels");
let channel = channels.find((own) => `#${own.channel}` === location.hash) ?? channels[0];
// The message that the draft quotes or edits.
let context = null;
// The element and JSON of each shown message, so that polling does not disturb focus or playback.
const shown = new Map();
let lastTyping = 0;

async function call(method, path, body) {
  const headers = { "content-type": "application/json" };
  const response = await fetch(`/control/${path}`, { method, headers, body: JSON.stringify(body) });
  const json = await response.json().catch(() => ({}));
  if (!response.ok) throw new Error(json.error ?? `The simulator responded with ${response.status}.`);
  return json;
}

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children.filter(Boolean));
  return created;
}

const phonePath = () => `phones/${channel.channel}/${Math.max(1, Math.trunc(byId("number").value) || 1)}`;
const supports = (type) => channel.actions.includes(type);
const showError = (error) => (byId("error").textContent = error?.message ?? "");

function act(action) {
  showError(null);
  return call("POST", `${phonePath()}?age=${byId("backdate").checked ? BACKDATE_S : 0}`, action).catch(showError);
}

function setContext(type, message) {
  context = type ? { type, id: message.id } : null;
  byId("context").hidden = !context;
  if (!context) return;
  byId("context").firstChild.textContent = `${type === "edit" ? "Editing" : "Replying to"}: ${message.text}`;
  if (type === "edit") byId("text").value = message.text;
  byId("text").focus();
}

function withLinks(text) {
  const link = (href) => element("a", { href, target: "_blank", rel: "noreferrer" }, href);
  return text.split(/(https?:\/\/\S+)/).map((part, index) => (index % 2 ? link(part) : part));
}

function attachment({ id, name, mime }) {
  const src = `/files/${id}`;
  if (mime.startsWith("image/")) return element("img", { src, alt: name || "Image", onload: scrollToEnd });
  if (mime.startsWith("audio/ogg")) return element("audio", { src, controls: true });
  return element("a", { href: src, download: name }, name || "File");
}

function tools(message) {
  const tool = (label, onclick) => element("button", { type: "button", onclick }, label);
  const react = () => act({ type: "reaction", message: message.id, emoji: message.reaction ? "" : "👍" });
  const remove = () => act({ type: "delete", message: message.id });
  const own = !message.from_business;
  return [
    supports("reply") && tool("Reply", () => setContext("reply", message)),
    !own && supports("reaction") && tool(message.reaction ? "Unlike" : "Like", react),
    own && !message.file && supports("edit") && tool("Edit", () => setContext("edit", message)),
    own && supports("delete") && tool("Unsend", remove),
  ];
}

function render(message, all) {
  const quoted = all.find((own) => own.id === message.quoted);
  const notes = [
    message.reaction,
    message.edits > 0 && "Edited",
    new Date(message.time).toLocaleTimeString([], { timeStyle: "short" }),
    !message.from_business && STATUS[message.status],
  ];
  const content = message.deleted
    ? [element("em", {}, "You unsent this message.")]
    : [
        quoted && element("blockquote", {}, quoted.text || "File"),
        message.template && element("strong", {}, `Template ${message.template}`),
        message.file && attachment(message.file),
        element("p", {}, ...withLinks(message.text)),
      ];
  const choice = ({ title }) =>
    element("button", { className: "choice", onclick: () => act({ type: "tap", title }) }, title);
  const onlyChoices = !message.text && !message.file && !message.template && message.choices.length > 0;
  const footer = element("small", {}, notes.filter(Boolean).join(" · "));
  return element(
    "div",
    { className: message.from_business ? "message" : "message own" },
    !onlyChoices && element("div", { className: "bubble" }, ...content, footer),
    ...message.choices.map(choice),
    !message.deleted && !onlyChoices && element("div", { className: "tools" }, ...tools(message)),
  );
}

function scrollToEnd() {
  byId("messages").scrollTop = byId("messages").scrollHeight;
}

async function refresh() {
  const path = phonePath();
  const { address, typing, messages } = await call("GET", path);
  if (path !== phonePath()) return;
  byId("subtitle").textContent = typing ? "typing…" : `${channel.title} · you are ${address}`;
  const count = shown.size;
  for (const message of messages.filter((own) => !own.from_business || own.status !== "failed")) {
    const [json, previous] = [JSON.stringify(message), shown.get(message.id)];
    if (previous?.json === json) continue;
    const node = render(message, messages);
    if (previous) previous.node.replaceWith(node);
    else byId("messages").append(node);
    shown.set(message.id, { json, node });
  }
  if (shown.size > count) scrollToEnd();
  const unread = messages.some((own) => own.from_business && own.status === "delivered");
  if (unread && byId("reads").checked && !document.hidden) call("POST", path, { type: "read" }).catch(showError);
}

async function openPhone() {
  document.body.dataset.channel = channel.channel;
  history.replaceState(null, "", `#${channel.channel}`);
  shown.clear();
  byId("messages").replaceChildren();
  setContext(null);
  showError(null);
  for (const button of document.querySelectorAll("[data-action]")) button.hidden = !supports(button.dataset.action);
  byId("attach").hidden = !supports("file");
  const { faults } = await call("GET", "faults");
  const active = faults.filter((own) => own.target === channel.channel && own.probability > 0);
  for (const box of byId("faults").elements) box.checked = active.some((own) => own.fault === box.name);
}

for (const own of channels) {
  const onchange = () => {
    channel = own;
    openPhone().catch(showError);
  };
  const radio = element("input", { type: "radio", name: "channel", checked: own === channel, onchange });
  radio.dataset.channel = own.channel;
  byId("channels").append(element("label", {}, radio, own.title));
}

for (const [fault, title, help] of FAULTS) {
  const onchange = ({ target }) =>
    call("POST", "faults", { target: channel.channel, fault, probability: Number(target.checked) }).catch(showError);
  const box = element("input", { type: "checkbox", name: fault, onchange });
  byId("faults").append(element("label", {}, box, element("span", {}, title, element("small", {}, help))));
}

for (const button of document.querySelectorAll("[data-action]")) {
  button.onclick = () => act({ type: button.dataset.action, ...EXTRAS[button.dataset.action] });
}

byId("number").oninput = () => openPhone().catch(showError);
byId("context").lastChild.onclick = () => setContext(null);
byId("attach").onclick = () => byId("file").click();

byId("file").onchange = ({ target }) => {
  const [file] = target.files;
  const reader = new FileReader();
  const mime = file.type || "application/octet-stream";
  reader.onload = () => act({ type: "file", name: file.name, mime, data: reader.result.split(",").pop() });
  reader.readAsDataURL(file);
  target.value = "";
};

byId("text").oninput = () => {
  if (!supports("typing") || Date.now() - lastTyping < TYPING_EVERY_MS) return;
  lastTyping = Date.now();
  act({ type: "typing" });
};

byId("composer").onsubmit = (event) => {
  event.preventDefault();
  const text = byId("text").value.trim();
  if (!text) return;
  if (context?.type === "edit") act({ type: "edit", message: context.id, text });
  else act({ type: "text", text, reply_to: context?.id });
  byId("text").value = "";
  setContext(null);
};

await openPhone();
for (;;) {
  await refresh().catch(showError);
  await new Promise((resolve) => setTimeout(resolve, POLL_MS));
}
