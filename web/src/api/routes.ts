/** The parameters, body and response of each route, looked up by a name such as `"GET /v1/choices"`. */

import type { operations } from "../../target/api.ts";

type Listener = "public" | "staff";

export type Route<L extends Listener, Id = keyof operations> = Id extends `${L} ${infer Name}` ? Name : never;

type Operation<L extends Listener, R extends string> = operations[`${L} ${R}` & keyof operations];
type Json<Message> = Message extends { content: { "application/json": infer Body } } ? Body : null;
type Success<Responses> = Json<Responses[keyof Responses & (200 | 201 | 202 | 204)]>;

/** `path`, `query` and `header` are those of the OpenAPI document. A route without a body accepts `{}`. */
type Options<Op extends operations[keyof operations]> = Op["parameters"] &
  (Op extends { requestBody: infer Request } ? { body: Json<Request> } : { body?: Record<string, never> }) & {
    token?: string;
    timeoutMs?: number;
  };

/** A function that calls the routes of one listener. */
export type Call<L extends Listener> = <R extends Route<L>>(
  route: R,
  options: Options<Operation<L, R>>,
) => Promise<Success<Operation<L, R>["responses"]>>;
