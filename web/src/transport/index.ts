/** Keeps conversations going over connections that die. It never renders anything and never decides what a write says. */

export { backoff, base, uid, wait } from "./base.ts";
export { clock } from "./clock.ts";
export { CustomerLink, type LineState } from "./customer.ts";
export type * from "./frames.ts";
export { call, isAgain, Problem, type Refusal, untilAnswered } from "./http.ts";
export { Wire } from "./socket.ts";
export { Store } from "./store.ts";
export { dispatch, type Entry, Thread } from "./thread.ts";
