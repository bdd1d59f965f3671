/** When a lost socket is opened again. */

import { afterEach, expect, test, vi } from "vitest";
import { Network } from "./http.ts";
import { ReconnectingSocket } from "./socket.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([
  ["event", 2],
  ["board", 1],
])("after only %s frames, %i sockets exist a second after a loss", async (kind, expected) => {
  vi.useFakeTimers();
  vi.spyOn(Math, "random").mockReturnValue(0.5);
  const made: Fake[] = [];
  class Fake {
    onopen?: () => void;
    onmessage?: (event: { data: string }) => void;
    onclose?: (event: object) => void;
    close = vi.fn();
    constructor() {
      made.push(this);
    }
  }
  const network = new Network({ urls: ["http://localhost"], WebSocket: Fake });
  const handlers = { onFrame: vi.fn(), onConnect: vi.fn(), onDisconnect: vi.fn(), onEnd: vi.fn() };
  const socket = new ReconnectingSocket({ network, path: () => "ws", token: "t", busy: () => false, ...handlers });
  socket.start();
  made[0]?.onopen?.();
  for (let second = 0; second < 20; second++) {
    await vi.advanceTimersByTimeAsync(1000);
    made[0]?.onmessage?.({ data: JSON.stringify({ [kind]: {} }) });
  }
  made[0]?.onclose?.({});
  await vi.advanceTimersByTimeAsync(1000);
  expect(made.length).toBe(expected);
  socket.stop();
});
