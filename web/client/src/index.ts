/** The client library's public interface. It is a released API: see docs/integration/client-library.md. */

export type { Answer, Event, EventOf, Party, PushRegistration, ServiceShown, SessionStatus } from "../../src/api/index.ts";
export { uid } from "./base.ts";
export { type Client, type ClientOptions, createClient } from "./client.ts";
export type { Conversation, State } from "./conversation.ts";
export type { ConnectionState } from "./customer.ts";
export { Problem, type UploadOptions, withRetry } from "./http.ts";
export { isReplyLater } from "./queue.ts";
export { type AsyncStorage, Store, type SyncStorage } from "./store.ts";
export { subjectHash } from "./subject.ts";
export type { OutboxEntry } from "./thread.ts";
export type { Start, Visit } from "./visit.ts";
