/** Splits a forward into the agent's remark and the quoted part, as `session/forward.rs` does for the email. */

const QUOTED = /^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/;

export function splitForward(text: string): [remark: string, quoted: string] {
  const remark = text.split("\n\n");
  const quoted: string[] = [];
  while (QUOTED.test(remark.at(-1) ?? "")) quoted.unshift(...remark.splice(-1));
  return [remark.join("\n\n"), quoted.join("\n\n")];
}

/** Marks the heading of a message from our side, which is Markdown. */
const OUTBOUND_MARK = "↩ ";

/** The heading and the text of each forwarded message. A file has only a heading. */
export function parseForwarded(quoted: string): { heading: string; text: string; markdown: boolean }[] {
  return (quoted ? quoted.split("\n\n") : []).map((paragraph) => {
    const [heading = "", ...lines] = paragraph.split("\n");
    const markdown = heading.startsWith(OUTBOUND_MARK);
    const text = lines.map((line) => line.replace(/^> ?/, "")).join("\n");
    return { heading: heading.slice(markdown ? OUTBOUND_MARK.length : 0), text, markdown };
  });
}
