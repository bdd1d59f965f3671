/**
 * A Vite plugin that serves the HTML files of `pages/` at top-level paths, next to `assets/`. For example,
 * /chat is pages/chat.html, and / is pages/desk.html.
 */

import { readdirSync, readFileSync } from "node:fs";
import type { Plugin } from "vite";

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), "utf8");

/** The URL paths of the pages that are not served at the top level, by page name. */
const NESTED_PATHS: Record<string, string> = { wall: "watch/wall" };

export function pages(names: readonly string[]): Plugin {
  return {
    name: "holdfast-pages",
    enforce: "post",
    configureServer(server) {
      server.middlewares.use((request, _, next) => {
        const path = new URL(request.url ?? "/", "http://dev").pathname;
        const nested = Object.keys(NESTED_PATHS).find((page) => path === `/${NESTED_PATHS[page]}`);
        const name = path === "/" ? "desk" : (nested ?? path.slice(1));
        if (/^[a-z]+$/.test(name)) request.url = `/pages/${name}.html`;
        next();
      });
    },
    generateBundle(_, bundle) {
      for (const name of names) {
        const page = bundle[`pages/${name}.html`];
        if (page?.type !== "asset") continue;
        const assets = NESTED_PATHS[name] ? "../assets/" : "assets/";
        page.fileName = `${NESTED_PATHS[name] ?? name}.html`;
        page.source = String(page.source)
          .replaceAll('"../assets/', `"${assets}`)
          .replaceAll(" crossorigin ", " ")
          .replace('<script type="module"', `<script src="${assets}again.js"></script>\n    <script type="module"`);
      }
      // During a rolling upgrade, a page's scripts may fail to load. `again.js` then reloads the page. Only
      // the main build emits that file. The separate build of the API reference (`docs`) shares it.
      if (!names.includes("docs")) {
        this.emitFile({ type: "asset", fileName: "assets/again.js", source: read("./again.js") });
      }
      // The manifest, icons and service worker of the installable inbox. The worker's scope is its folder.
      const app = new URL("../app/", import.meta.url);
      for (const fileName of names.includes("desk") ? readdirSync(app) : []) {
        this.emitFile({ type: "asset", fileName, source: readFileSync(new URL(fileName, app)) });
      }
    },
  };
}
