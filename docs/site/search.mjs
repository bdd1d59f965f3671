// search.mjs SITE_DIRECTORY [--verbose]: runs the searches of questions.txt with the built site's engine, index
// and options. Fails unless each has an expected page among its first three results.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createContext, runInContext } from "node:vm";

const [site, verbose] = process.argv.slice(2);
const page = createContext({ window: { search: {} } });
for (const file of readdirSync(site).filter((name) => /^(elasticlunr|searchindex).*\.js$/.test(name))) {
  runInContext(readFileSync(join(site, file), "utf8"), page);
}
const { search } = page.window;
const index = page.elasticlunr.Index.load(search.index);

const lines = readFileSync(new URL("questions.txt", import.meta.url), "utf8").match(/^[^#\n].*/gm);
let answered = 0;
for (const [, query, expected] of lines.map((line) => line.split(" | "))) {
  const urls = index.search(query, search.search_options).map(({ ref }) => search.doc_urls[ref]);
  const first = urls.slice(0, 3);
  const isAnswered = first.some((url) => expected.split(" ").includes(url.split(".html")[0]));
  if (isAnswered) answered += 1;
  if (verbose || !isAnswered) console.log(`${isAnswered ? "found" : "MISSED"} "${query}": ${first.join(" ")}`);
}
console.log(`${answered} of ${lines.length} questions are answered by the first three results`);
process.exitCode = answered === lines.length ? 0 : 1;
