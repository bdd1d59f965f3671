/** Splits a forward into the agent's remark and the quoted part, as `session/forward.rs` does for the email. */

const QUOTED = /^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/;

export function splitForward(text: string): [remark: string, quoted: string] {
  const remark = text.split("\n\n");
  const quoted: string[] = [];
  while (QUOTED.test(remark.at(-1) ?? "")) quoted.unshift(...remark.splice(-1));
  return [remark.join("\n\n"), quoted.join("\n\n")];
}
