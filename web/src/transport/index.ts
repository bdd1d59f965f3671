/** Keeps conversations going over unreliable connections. It renders nothing and composes no writes. */

export { backoff, base, uid, wait } from "../../client/src/base.ts";
export { clock } from "../../client/src/clock.ts";
export { type ConnectionState, CustomerConnection } from "../../client/src/customer.ts";
export { hedged } from "../../client/src/hedge.ts";
export { call, isRetryable, Problem, type RequestOptions, request, withRetry } from "../../client/src/http.ts";
export { ReconnectingSocket } from "../../client/src/socket.ts";
export { dispatch, type OutboxEntry, Thread } from "../../client/src/thread.ts";
export { SignOuts } from "./signOuts.ts";
export { Store } from "./store.ts";
