/** Excerpts of a result's text, with the matching words marked. */

import type { SnippetPart } from "../../../api/index.ts";

export function Snippets({ snippets }: { snippets: readonly { parts: SnippetPart[] }[] }) {
  return (
    <>
      {snippets.map(({ parts }, snippet) => (
        <span key={snippet} class="snippet" dir="auto">
          {parts.map(({ text, match }, part) => (match ? <mark key={part}>{text}</mark> : text))}
        </span>
      ))}
    </>
  );
}
