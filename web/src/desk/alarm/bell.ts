/**
 * Sounds, generated with Web Audio. All rings for an offer are scheduled in advance, because a background tab
 * runs its timers only once a minute. Browsers do not throttle scheduled audio.
 */

import { signal } from "@preact/signals";

/** Seconds from one ring to the next. */
const PAUSE = 3;
/** The maximum duration of the ringing, in seconds. */
const LONGEST = 120;
/** The two tones of a ring, as [hertz, offset in seconds]. */
const RING = [
  [659, 0],
  [880, 0.16],
] as const;

/** Whether sound is blocked. Browsers block sound until the first click or key press. */
export const isMute = signal(false);

let context: AudioContext | null = null;

/** Enables audio. Call this function from a click or key handler. */
export function wakeBell(): void {
  context ??= typeof AudioContext === "undefined" ? null : new AudioContext();
  if (!context || context.state === "running") return;
  const { state } = context;
  void context.resume().then(() => {
    isMute.value = false;
  });
  isMute.value = state === "suspended" && !navigator.userActivation?.hasBeenActive;
}

function tone(at: number, hertz: number, volume: number): OscillatorNode | null {
  if (!context) return null;
  const voice = context.createOscillator();
  const loud = context.createGain();
  voice.frequency.value = hertz;
  loud.gain.setValueAtTime(0, at);
  loud.gain.linearRampToValueAtTime(volume, at + 0.02);
  loud.gain.exponentialRampToValueAtTime(0.001, at + 0.5);
  voice.connect(loud).connect(context.destination);
  voice.start(at);
  voice.stop(at + 0.5);
  return voice;
}

/** Rings for this many seconds. Returns a function that stops the ringing. */
export function ring(seconds: number, volume: number): () => void {
  wakeBell();
  const begin = context?.currentTime ?? 0;
  const voices: (OscillatorNode | null)[] = [];
  for (let at = 0; at < Math.min(Math.max(seconds, 1), LONGEST); at += PAUSE) {
    for (const [hertz, later] of RING) voices.push(tone(begin + at + later, hertz, volume));
  }
  return () => {
    for (const voice of voices) voice?.stop();
  };
}

/** A single soft tone for a new message. */
export function chime(volume: number): void {
  wakeBell();
  tone(context?.currentTime ?? 0, 587, volume / 2);
}
