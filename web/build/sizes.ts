/** Prints what a browser loads for each page, packed, and fails the build when it is more than the page may take. */

import { gzipSync } from "node:zlib";
import type { Plugin, Rolldown } from "vite";

/** Bytes, packed: everything that the first view of a page loads. */
export type Budgets = Record<string, number>;
/** Each part that loads later: a language, a rare view. */
const LATER = 60_000;

const packed = (source: string | Uint8Array): number => gzipSync(source, { level: 9 }).length;

/** Removes a bundle's indentation and source paths, 5% of its packed size. Line breaks stay, for git. */
export const unindent: Plugin = {
  name: "holdfast-unindent",
  enforce: "post",
  generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle))
      if (chunk.type === "chunk") chunk.code = chunk.code.replace(/^\t+|^\/\/ \S+\n/gm, "");
  },
};

export function sizes(budgets: Budgets): Plugin {
  return {
    name: "holdfast-sizes",
    enforce: "post",
    writeBundle(_, bundle) {
      const tooLarge: string[] = [];
      const line = (name: string, bytes: number, most: number) => {
        console.log(`${name.padEnd(24)} ${(bytes / 1000).toFixed(1).padStart(6)} KB of ${most / 1000}`);
        if (bytes > most) tooLarge.push(name);
      };
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== "chunk") continue;
        const most = budgets[chunk.name];
        if (chunk.isEntry && most) line(chunk.name, sum(firstView(chunk, bundle), bundle), most);
        else if (chunk.isDynamicEntry) line(`  later: ${chunk.name}`, packed(chunk.code), LATER);
      }
      if (tooLarge.length) this.error(`too large: ${tooLarge.join(", ")}`);
    },
  };
}

/** A page's chunk with all that it imports at once, and their styles. */
function firstView(entry: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): Set<string> {
  const files = new Set<string>();
  const add = (name: string) => {
    const chunk = bundle[name];
    if (files.has(name) || !chunk) return;
    files.add(name);
    if (chunk.type !== "chunk") return;
    for (const other of [...chunk.imports, ...(chunk.viteMetadata?.importedCss ?? [])]) add(other);
  };
  add(entry.fileName);
  return files;
}

function sum(files: Set<string>, bundle: Rolldown.OutputBundle): number {
  return [...files].reduce((bytes, name) => {
    const file = bundle[name];
    return bytes + (file ? packed(file.type === "chunk" ? file.code : file.source) : 0);
  }, 0);
}
