/** The client library's lower layers, bound to the listener that serves this page. */

import { Network } from "../../client/src/unstable.ts";

export * from "../../client/src/unstable.ts";
export { SignOuts } from "./signOuts.ts";

const scriptUrl = import.meta.url;

/**
 * The API is beside the folder of this script, whatever prefix a proxy adds. `npm run dev` serves the pages
 * itself, and proxies /public/ and /staff/ to a running node.
 */
export const base: URL = import.meta.env.DEV
  ? new URL(location.pathname.startsWith("/chat") ? "/public/" : "/staff/", location.href)
  : new URL("..", scriptUrl);

export const network = new Network({ urls: [base.href] });
export const { clock, request } = network;
