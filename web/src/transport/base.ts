/** The address of the listener that serves this page. */

const scriptUrl = import.meta.url;

/**
 * The API is beside the folder of this script, whatever prefix a proxy adds. `npm run dev` serves the pages
 * itself, and proxies /public/ and /staff/ to a running node.
 */
export const base: URL = import.meta.env.DEV
  ? new URL(location.pathname.startsWith("/chat") ? "/public/" : "/staff/", location.href)
  : new URL("..", scriptUrl);
