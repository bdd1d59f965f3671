// Sets a node's clock with libfaketime.

import { existsSync, readdirSync } from "node:fs";

export const FAKETIME = ["", ...readdirSync("/usr/lib")]
  .map((folder) => `/usr/lib/${folder}/faketime/libfaketimeMT.so.1`)
  .find(existsSync);

/** The environment of a node whose clock is some seconds ahead. */
export function clockAhead(seconds) {
  const signed = `${seconds < 0 ? "" : "+"}${seconds}`;
  return { LD_PRELOAD: FAKETIME, FAKETIME: signed, FAKETIME_DONT_FAKE_MONOTONIC: "1", NO_FAKE_STAT: "1" };
}
