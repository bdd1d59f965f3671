/** Keyboard handling of the composer. */

/**
 * During composition, Enter only ends it. Safari reports that Enter afterwards, marked only by key code 229.
 */
export function isSend(key: Pick<KeyboardEvent, "key" | "shiftKey" | "isComposing" | "keyCode">): boolean {
  return key.key === "Enter" && !key.shiftKey && !key.isComposing && key.keyCode !== 229;
}
