/** Tells signed-in customers apart. Only the server verifies their tokens. */

/** The `identity_hash` that the server derives from this JWT's `sub`. An unreadable token is hashed whole. */
export function subjectHash(token: string): string {
  let subject = token;
  try {
    const payload = atob((token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
    // React Native has no `TextDecoder`.
    subject = JSON.parse(decodeURIComponent(escape(payload))).sub ?? token;
  } catch {}
  const step = (hash: bigint, byte: number) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return new TextEncoder().encode(subject).reduce(step, 0xcbf29ce484222325n).toString(16).padStart(16, "0");
}
