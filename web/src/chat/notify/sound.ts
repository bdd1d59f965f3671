/**
 * Plays two notes for an unread message. Browsers allow sound only after a click or key press on the page.
 */

import { effect, signal } from "@preact/signals";
import { store } from "../storage.ts";

export const hasSound = signal(store.get<boolean>("sound") ?? true);
effect(() => store.set("sound", hasSound.value));

let audio: AudioContext | null = null;

export function ring(): void {
  if (!hasSound.peek() || navigator.userActivation?.hasBeenActive === false) return;
  try {
    audio ??= new AudioContext();
    for (const [at, pitch] of [
      [0, 660],
      [0.12, 880],
    ] as const)
      playNote(audio, audio.currentTime + at, pitch);
  } catch {
    // There is no audio device, or the browser blocks sound.
  }
}

function playNote(context: AudioContext, at: number, pitch: number): void {
  const tone = context.createOscillator();
  const loudness = context.createGain();
  tone.frequency.value = pitch;
  loudness.gain.setValueAtTime(0.0001, at);
  loudness.gain.exponentialRampToValueAtTime(0.12, at + 0.02);
  loudness.gain.exponentialRampToValueAtTime(0.0001, at + 0.3);
  tone.connect(loudness).connect(context.destination);
  tone.start(at);
  tone.stop(at + 0.32);
}
