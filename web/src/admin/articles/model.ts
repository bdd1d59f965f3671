/** What the parts of the articles tab share. */

import type { ArticleContent, ProblemDetails } from "../../api/index.ts";
import { quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { updateQuery } from "../../staff/address.ts";
import { callStaff } from "../../staff/index.ts";

/** An import or a restore may store and index thousands of articles. */
export const timeoutMs = 300_000;

/** Only the server knows which file, row or field is wrong. */
export const articleErrorText = (problem: ProblemDetails): string =>
  problem.field && problem.detail ? quoteNames(serverText(problem.detail)) : staffErrorText(problem);

/** Opens an article, another view, or nothing. */
export const show = (target: { article?: string; view?: "new" | "import" | "versions" }): void =>
  updateQuery({ article: "", view: "", ...target }, { step: true });

export const ifMatchHeader = (version: number) => ({ "If-Match": String(version) });

export const readList = () => callStaff("GET /v1/knowledge/articles", { timeoutMs });

export const readArticle = (article: string, version?: number): Promise<ArticleContent> =>
  callStaff("GET /v1/knowledge/articles/{article}", { path: { article }, query: version ? { version } : {} });

/** An id from a title that no listed article has. */
export function uniqueId(title: string, taken: string[]): string {
  const start = [...title.toLowerCase()].slice(0, 30).join("");
  const base = start.match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "article";
  let id = base;
  for (let number = 2; taken.includes(id); number += 1) id = `${base}-${number}`;
  return id;
}
