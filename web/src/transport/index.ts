/** The client library's lower layers, bound to the listener that serves this page. For staff pages only. */

import { Network } from "../../client/src/unstable.ts";
import { base } from "./base.ts";

export * from "../../client/src/unstable.ts";
export { SignOuts } from "./signOuts.ts";

export { base };

export const network = new Network({ urls: [base.href] });
export const { clock, request } = network;
