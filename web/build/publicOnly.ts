/** Fails the widget's build if any of its modules imports a lower layer of the client library. */

import type { Plugin } from "vite";

export const publicOnly: Plugin = {
  name: "holdfast-public-only",
  enforce: "pre",
  resolveId(source, importer) {
    if (/client\/src\/(?!index\.ts$)/.test(source))
      this.error(`${importer} imports ${source}, but the widget must use only client/src/index.ts`);
  },
};
