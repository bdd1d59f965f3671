/** Keys of the composer. */

/**
 * Whether a key sends what was written. While an input method composes, Enter only ends the composition: Safari says so after the end,
 * by the key code 229 alone.
 */
export function isSend(key: Pick<KeyboardEvent, "key" | "shiftKey" | "isComposing" | "keyCode">): boolean {
  return key.key === "Enter" && !key.shiftKey && !key.isComposing && key.keyCode !== 229;
}
