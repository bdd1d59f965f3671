/** An email's text, in which consecutive lines with tabs are a table. */

import { LinkedText } from "./Text.tsx";

const TABLE = /((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m;

/** The cells keep their tabs and line breaks, because redaction counts the characters before a selection. */
export function TextWithTables({ text }: { text: string }) {
  const row = (line: string) => (
    <tr>
      {line.match(/[^\t]*\t|[^\t]+/g)?.map((cell, at) => (
        <td key={at}>
          <LinkedText text={cell} />
        </td>
      ))}
    </tr>
  );
  return (
    <div class="text" dir="auto">
      {text.split(TABLE).map((piece, at) =>
        at % 2 === 1 && /\S\t/.test(piece) ? (
          <table key={at}>
            <tbody>{piece.match(/[^\n]*\n|[^\n]+/g)?.map(row)}</tbody>
          </table>
        ) : (
          <LinkedText key={at} text={piece} />
        ),
      )}
    </div>
  );
}
