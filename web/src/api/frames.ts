/** WebSocket frames in both directions, in the shapes that the pages use. */

import type { CustomerServerFrame, StaffClientFrame, StaffServerFrame } from "../../target/api.ts";

type KeyOf<Union> = Union extends unknown ? keyof Union : never;
type FieldOf<Union, Key extends PropertyKey> = Union extends unknown ? Union[Key & keyof Union] : never;
/** The fields of all members of a union, each optional. */
type Flat<Union> = { [Key in KeyOf<Union>]?: FieldOf<Union, Key> };

/** A new kind of server frame fails to compile until it is listed here, under the code that handles it. */
type Handled =
  // `ReconnectingSocket` and `StaffSocket`
  | ("pong" | "resume" | "token" | "session")
  // `ConversationModel`
  | ("event" | "ack" | "refused" | "typing" | "original")
  // The `onFrame` of a staff page
  | ("offer" | "offer_ended" | "alert" | "agent" | "board" | "followed")
  // No page needs it
  | "ended";
type Checked<Union, _Keys extends Handled> = Flat<Union>;
type ServerFrame = CustomerServerFrame | StaffServerFrame;

/** A frame from the server. It has one of these fields, and `session` on a staff socket. */
export type Frame = Checked<ServerFrame, KeyOf<ServerFrame>>;

type WithoutSession<Union> = Union extends unknown ? Omit<Union, "session"> : never;
/** A client frame of one conversation. The staff socket adds the session; a customer's has only one. */
export type Operation = WithoutSession<Extract<StaffClientFrame, { session: string }>>;
/** An operation that is retried under the same id until it is acknowledged. */
export type Write = Operation & Flat<Operation> & { id: string };
export type ClientFrame = StaffClientFrame | Operation;
