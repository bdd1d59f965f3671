/** Prints the gzipped size of each page, and fails the build if a page exceeds its budget. */

import { gzipSync } from "node:zlib";
import { minifySync, type Plugin, type Rolldown } from "vite";

/**
 * The budget of each page: the maximum gzipped size, in bytes, of the code and styles that load at startup.
 */
export type Budgets = Record<string, number>;
const LAZY_CHUNK_BUDGET = 60_000;
/** The email editor, which is mostly its library. */
const EDITOR_BUDGET = 105_000;

const gzipSize = (source: string | Uint8Array): number => gzipSync(source, { level: 9 }).length;

/** Returns the end offset of each statement and method in a syntax tree. */
function statementEnds(node: unknown): number[] {
  if (!node || typeof node !== "object") return [];
  const { type = "", end = 0 } = node as { type?: string; end?: number };
  const isStatement = /^(ExpressionStatement|FunctionDeclaration|MethodDefinition|VariableDeclarator)$/.test(type);
  return [...Object.values(node).flatMap(statementEnds), ...(isStatement ? [end] : [])];
}

/** Removes a bundle's whitespace. Keeps a line break after each statement, so that git diffs stay small. */
export const compact: Plugin = {
  name: "holdfast-compact",
  enforce: "post",
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === "chunk") {
          const { code } = minifySync(file.fileName, file.code, { compress: false, mangle: false });
          const starts = [...new Set([0, ...statementEnds(this.parse(code))])].sort((a, b) => a - b);
          file.code = starts.map((start, at) => code.slice(start, starts[at + 1])).join("\n");
        } else if (file.fileName.endsWith(".css")) file.source = `${file.source}`.replace(/\n +|\n(?=[\n}])/g, " ");
      }
    },
  },
};

export function sizes(budgets: Budgets): Plugin {
  return {
    name: "holdfast-sizes",
    enforce: "post",
    writeBundle(_, bundle) {
      const tooLarge: string[] = [];
      const line = (name: string, bytes: number, budget: number) => {
        console.log(`${name.padEnd(24)} ${(bytes / 1000).toFixed(1).padStart(6)} KB of ${budget / 1000}`);
        if (bytes > budget) tooLarge.push(name);
      };
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== "chunk") continue;
        const budget = budgets[chunk.name];
        if (chunk.isEntry && budget) line(chunk.name, totalGzipSize(startupFiles(chunk, bundle), bundle), budget);
        else if (chunk.isDynamicEntry)
          line(`  later: ${chunk.name}`, gzipSize(chunk.code), chunk.name === "editor" ? EDITOR_BUDGET : LAZY_CHUNK_BUDGET);
      }
      if (tooLarge.length) this.error(`too large: ${tooLarge.join(", ")}`);
    },
  };
}

/** A page's chunk, its static imports and their styles. */
function startupFiles(entry: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): Set<string> {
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

function totalGzipSize(files: Set<string>, bundle: Rolldown.OutputBundle): number {
  return [...files].reduce((bytes, name) => {
    const file = bundle[name];
    return bytes + (file ? gzipSize(file.type === "chunk" ? file.code : file.source) : 0);
  }, 0);
}
