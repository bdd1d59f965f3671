/** Finds web and email addresses in plain text. Only http, https and mailto become links. */

export type Span = string | { text: string; href: string };

// No lookbehind: Safari supports it only from 16.4. An address ends at whitespace, at invisible direction
// marks, and at any non-ASCII character that is not a letter or digit (。、）،“ and emoji).
const WEB_ADDRESS = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`;
const LATIN = String.raw`\p{sc=Latin}\d`;
const LABEL = `[${LATIN}-]{1,63}`;
const EMAIL = String.raw`[${LATIN}][${LATIN}._%+'-]{0,63}@(?:${LABEL}\.){1,8}\p{sc=Latin}{2,24}`;
const ADDRESS = new RegExp(`(${WEB_ADDRESS})|${EMAIL}`, "giu");

/** Scripts that attach the next word of the sentence without a space. */
const UNSPACED_SCRIPTS = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`;
/** The last character of an address that runs into such text. `/wiki/東京` stays whole. */
const RUNS_ON = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${UNSPACED_SCRIPTS}`, "iu");

/** Bounds the work for one message. Further addresses stay text. */
const MAX_ADDRESSES = 200;

const OPENING_BRACKETS: Record<string, string> = { ")": "(", "]": "[", "}": "{" };

/** Cuts off what belongs to the sentence: unmatched closing brackets and trailing punctuation. */
function trimAddress(candidate: string): string {
  const runsOn = RUNS_ON.exec(candidate);
  let end = runsOn ? runsOn.index + runsOn[0].replace(/[^!-~]+$/, "").length : candidate.length;
  // A second address after a comma or semicolon. One after `=` or `/` is a part of the first.
  const next = candidate.search(/[,;|](?:https?:\/\/|www\.)/i);
  if (next >= 0) end = Math.min(end, next);
  const open: { bracket: string; at: number }[] = [];
  for (let at = 0; at < end; at += 1) {
    const character = candidate.charAt(at);
    if ("([{".includes(character)) open.push({ bracket: character, at });
    else if (OPENING_BRACKETS[character] && open.pop()?.bracket !== OPENING_BRACKETS[character]) end = at;
  }
  end = Math.min(end, open[0]?.at ?? end);
  while (end > 0 && ".,:;!?'*".includes(candidate.charAt(end - 1))) end -= 1;
  return candidate.slice(0, end);
}

/** The absolute URL if it is safe to link to, otherwise null. */
export function safeHref(address: string): string | null {
  try {
    const url = new URL(/^www\./i.test(address) ? `https://${address}` : address);
    // `https://bank.example@other.example` would show one host and open another.
    const isSafe = ["http:", "https:", "mailto:"].includes(url.protocol) && !url.username && !url.password;
    return isSafe ? url.href : null;
  } catch {
    return null;
  }
}

const NAMED_HOST = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu;
/** Common file extensions that are not top-level domains. */
const FILE_NAME = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/;

const hostOf = (address: string): string => new URL(safeHref(address) ?? "about:blank").hostname.replace(/^www\./, "");

/** Whether the label of a link names another site or mailbox than its target, which `safeHref` returned. */
export function misleads(label: string, href: string): boolean {
  const { protocol, pathname } = new URL(href);
  const isMail = protocol === "mailto:";
  const text = label
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .toLowerCase();
  const mailbox = pathname.toLowerCase();
  if (isMail && text.match(new RegExp(EMAIL, "gu"))?.some((named) => named !== mailbox)) return true;
  const target = hostOf(isMail ? `https://${mailbox.split("@").at(-1)}` : href);
  if (!isMail && linkify(text).some((span) => typeof span !== "string" && hostOf(span.href) !== target)) return true;
  // Paths and the local part of the mailbox may contain dots too.
  const rest = (isMail ? text.replaceAll(mailbox, " ") : text).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1");
  return (rest.match(NAMED_HOST) ?? []).some(
    (named) => !FILE_NAME.test(named) && !`.${target}`.endsWith(`.${hostOf(`https://${named}`)}`),
  );
}

/** Splits text into plain parts and links. Joined, the parts are exactly the input. */
export function linkify(text: string): Span[] {
  const spans: Span[] = [];
  let consumed = 0;
  ADDRESS.lastIndex = 0;
  for (let count = 0; count < MAX_ADDRESSES; count += 1) {
    const match = ADDRESS.exec(text);
    if (!match) break;
    const shown = match[1] ? trimAddress(match[1]) : match[0];
    // "awww.nice" and "www.nice" are not addresses.
    const isWord = /^www/i.test(match[1] ?? "") && (/\w/.test(text.charAt(match.index - 1)) || !/\..+\../.test(shown));
    const href = isWord ? null : safeHref(match[1] ? shown : `mailto:${shown.replaceAll("%", "%25")}`);
    if (!href) continue;
    spans.push(text.slice(consumed, match.index), { text: shown, href });
    consumed = match.index + shown.length;
    ADDRESS.lastIndex = consumed;
  }
  return [...spans, text.slice(consumed)].filter(Boolean);
}
