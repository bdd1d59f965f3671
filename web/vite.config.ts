/**
 * Builds the pages in parts, so that customers load no staff code: `vite build --mode PART`.
 *
 *   public   the customer's page                                   → dist/public
 *   loader   /chat.js, one classic script that sites embed         → dist/public
 *   client   /client.js, the client library                        → dist/public
 *   staff    desk, watch, reports, responses, admin, wall → dist/staff
 *   docs     the API reference, on both listeners                  → dist/docs
 *   markdown the Markdown parser, which pages load on demand      → dist/docs
 *
 * File names have no content hashes, so that old and new nodes serve the same names during a rolling upgrade.
 * The bundles are minified without removing line breaks, so that git diffs stay small.
 */

import { fileURLToPath } from "node:url";
import { normalizePath } from "vite";
import { defineConfig, type ViteUserConfig } from "vitest/config";
import { pages } from "./build/pages.ts";
import { publicOnly } from "./build/publicOnly.ts";
import { type Budgets, compact, sizes } from "./build/sizes.ts";

const file = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** The pages of each part, with their size budgets in bytes. */
const PARTS: Record<string, Budgets> = {
  public: { chat: 54_000 },
  staff: { desk: 142_000, watch: 120_000, reports: 63_000, responses: 60_000, admin: 120_000, wall: 60_000 },
  docs: { docs: 20_000 },
};

/** The addresses of a running node, for `npm run dev`. `cargo xtask demo` starts such a node. */
const node = {
  public: process.env["HOLDFAST_PUBLIC"] ?? "http://127.0.0.1:7080",
  staff: process.env["HOLDFAST_STAFF"] ?? "http://127.0.0.1:7081",
};

const proxy = (listener: "public" | "staff") => ({
  target: node[listener],
  ws: true,
  changeOrigin: true,
  rewrite: (path: string) => path.slice(listener.length + 1),
});

/** The name of an on-demand chunk includes its source folder: `src/desk/i18n/de.ts` becomes desk-de.js. */
const lazyChunkName = ({ name, facadeModuleId }: { name: string; facadeModuleId: string | null }) => {
  const root = normalizePath(file("src/"));
  const source = facadeModuleId?.startsWith(root) ? facadeModuleId.slice(root.length) : "";
  const path = source.split("/").filter((folder) => folder !== "i18n");
  return `assets/${[...path.slice(-2, -1), name].join("-")}.js`;
};

const output = {
  entryFileNames: "assets/[name].js",
  chunkFileNames: lazyChunkName,
  assetFileNames: "assets/[name][extname]",
  minify: { compress: true, mangle: true, codegen: { removeWhitespace: false } },
} as const;

/**
 * The chunks for code that several pages use. Every staff page loads `shared`, but only pages that show a
 * conversation load `talk`. A group's chunk contains each module that matches the group's `test`, and that
 * module's dependencies. A module that qualifies for two groups goes into the earlier group.
 */
const codeSplitting = {
  groups: [
    {
      name: "shared",
      test: /node_modules|client\/src|src\/(i18n|transport|ui)\/(?!color)|src\/staff\/(?!describe|record|macros|customerName|deferral|parts\/(Choose|suggestions|Tags|tint|FormDialog|Dialog))/,
      minShareCount: 2,
    },
    { name: "macros", test: /src\/staff\/macros\//, minShareCount: 2 },
    { name: "talk", test: /src\/(conversation|staff)\//, minShareCount: 2 },
    { name: "board", test: /src\/watch\/(board|i18n)/, minShareCount: 2 },
    // Some modules are imported both by a page and by a component that loads on demand. Without these groups,
    // each such module would become a separate file.
    ...Object.entries({
      channels: /src\/channels\//,
      labels: /src\/contacts\/(labels|i18n)/,
      contacts: /src\/contacts\//,
      figures: /src\/reports\/(?!main)/,
      work: /src\/desk\/(?!main)/,
    }).map(([name, test]) => ({ name, test, tags: ["$initial" as const] })),
  ],
};

const shared: ViteUserConfig = {
  appType: "mpa",
  base: "./",
  publicDir: false,
  // Customers may have older browsers, so features such as light-dark() are compiled away.
  css: {
    transformer: "lightningcss",
    lightningcss: { targets: { chrome: 100 << 16, firefox: 102 << 16, safari: (15 << 16) | (4 << 8) } },
  },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
};

const build = {
  assetsInlineLimit: 0,
  cssMinify: false,
  target: ["chrome100", "firefox102", "safari15.4"] as string[],
  modulePreload: { polyfill: false },
  reportCompressedSize: false,
} as const;

const loader: ViteUserConfig = {
  ...shared,
  plugins: [publicOnly, compact, sizes({ chat: 3_500 })],
  build: {
    ...build,
    outDir: "dist/public",
    emptyOutDir: false,
    // Build the loader as a library, so that Vite does not add its preload helper to the dynamic import.
    lib: { entry: { chat: file("src/loader/main.ts") }, name: "Holdfast", formats: ["iife"] },
    rolldownOptions: {
      output: { ...output, format: "iife", entryFileNames: "[name].js" },
    },
  },
};

const client: ViteUserConfig = {
  ...shared,
  plugins: [compact, sizes({ client: 12_500 })],
  build: {
    ...build,
    outDir: "dist/public",
    emptyOutDir: false,
    lib: { entry: { client: file("client/src/index.ts") }, formats: ["es"] },
    rolldownOptions: { output: { ...output, entryFileNames: "[name].js" } },
  },
};

const markdown: ViteUserConfig = {
  ...shared,
  plugins: [sizes({ markdown: 37_000 })],
  build: {
    ...build,
    outDir: "dist/docs",
    emptyOutDir: false,
    rolldownOptions: {
      input: { markdown: file("src/conversation/text/markdown.ts") },
      preserveEntrySignatures: "strict",
      output,
    },
  },
};

export default defineConfig(({ mode }) => {
  if (mode === "loader") return loader;
  if (mode === "client") return client;
  if (mode === "markdown") return markdown;
  const budgets = PARTS[mode] ?? {};
  const names = Object.keys(budgets);
  return {
    ...shared,
    plugins: [pages(names), mode === "public" && publicOnly, compact, sizes(budgets)],
    // This pool loads happy-dom once, instead of once for each file.
    test: { environment: "happy-dom", pool: "threads", include: ["{src,client/src}/**/*.test.{ts,tsx}"] },
    server: { port: 7090, proxy: { "/public/": proxy("public"), "/staff/": proxy("staff") } },
    build: {
      ...build,
      outDir: `dist/${mode}`,
      emptyOutDir: true,
      rolldownOptions: {
        input: Object.fromEntries(names.map((name) => [name, file(`pages/${name}.html`)])),
        // The widget is one page, so its first view is one file.
        output: mode === "public" ? output : { ...output, codeSplitting },
      },
    },
  };
});
