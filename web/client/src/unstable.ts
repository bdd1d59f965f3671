/** The lower layers, for Holdfast's own pages. They are not in the package, and may change in any release. */

export { backoff, uid, wait } from "./base.ts";
export type { ConnectionState } from "./customer.ts";
export { isMessage, redactText, withoutRetracted } from "./events.ts";
export { isRetryable, Network, Problem, type RequestOptions, withRetry } from "./http.ts";
export { ReconnectingSocket } from "./socket.ts";
export { Store } from "./store.ts";
export { dispatch, type OutboxEntry, Thread } from "./thread.ts";
export { Transcript, type TranscriptOptions } from "./transcript.ts";
