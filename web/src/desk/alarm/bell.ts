/**
 * Sounds, generated with Web Audio. All rings for an offer are scheduled in advance, because a background tab
 * runs its timers only once a minute. Browsers do not throttle scheduled audio.
 */

import { signal } from "@preact/signals";

const RING_INTERVAL_S = 3;
const RING_MAX_S = 120;
/** The two tones of a ring, as [hertz, offset in seconds]. */
const RING_TONES = [
  [659, 0],
  [880, 0.16],
] as const;

/** Whether sound is blocked. Browsers block sound until the first click or key press. */
export const isSoundBlocked = signal(false);

let context: AudioContext | null = null;

/** Enables audio. Call this function from a click or key handler. */
export function enableAudio(): void {
  context ??= typeof AudioContext === "undefined" ? null : new AudioContext();
  if (!context || context.state === "running") return;
  const { state } = context;
  void context.resume().then(() => {
    isSoundBlocked.value = false;
  });
  isSoundBlocked.value = state === "suspended" && !navigator.userActivation?.hasBeenActive;
}

function playTone(at: number, hertz: number, volume: number): OscillatorNode | null {
  if (!context) return null;
  const oscillator = context.createOscillator();
  const gain = context.createGain();
  oscillator.frequency.value = hertz;
  gain.gain.setValueAtTime(0, at);
  gain.gain.linearRampToValueAtTime(volume, at + 0.02);
  gain.gain.exponentialRampToValueAtTime(0.001, at + 0.5);
  oscillator.connect(gain).connect(context.destination);
  oscillator.start(at);
  oscillator.stop(at + 0.5);
  return oscillator;
}

/** Rings for this many seconds. Returns a function that stops the ringing. */
export function ring(seconds: number, volume: number): () => void {
  enableAudio();
  const begin = context?.currentTime ?? 0;
  const oscillators: (OscillatorNode | null)[] = [];
  for (let at = 0; at < Math.min(Math.max(seconds, 1), RING_MAX_S); at += RING_INTERVAL_S) {
    for (const [hertz, later] of RING_TONES) oscillators.push(playTone(begin + at + later, hertz, volume));
  }
  return () => {
    for (const oscillator of oscillators) oscillator?.stop();
  };
}

/** A single soft tone for a new message. */
export function chime(volume: number): void {
  enableAudio();
  playTone(context?.currentTime ?? 0, 587, volume / 2);
}
