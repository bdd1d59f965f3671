/** Places a flow's steps in a column, and its jumps in lanes beside it. Pure. */

import { actionOf, type Exit, exitsOf, type Step } from "./steps.ts";

export const BOX_WIDTH = 240;
const LINE_HEIGHT = 20;
const EXIT_HEIGHT = 28;
const PADDING = 7;
const GAP = 22;
/** A gap with a button that adds a step. */
const WIDE_GAP = 42;
const LANE_WIDTH = 12;

/** A step, or without one the end of the flow. */
export interface Box {
  step?: Step;
  top: number;
  height: number;
  /** The exits that have a row at the bottom of the box. */
  exits: Exit[];
  /** The exit that is only an arrow to the box below. */
  down?: Exit;
}

export interface Layout {
  boxes: Box[];
  /** The `d` of each arrow. */
  arrows: string[];
  width: number;
  height: number;
}

/** Gives each span the innermost lane in which it overlaps no other. Short spans choose first. */
function assignLanes(spans: [number, number][]): number[] {
  const taken: [number, number][][] = [];
  const lanes: number[] = [];
  const ordered = spans.map(([from, to], index) => ({ index, low: Math.min(from, to), high: Math.max(from, to) }));
  for (const { index, low, high } of ordered.sort((a, b) => a.high - a.low - (b.high - b.low))) {
    const freeLane = taken.findIndex((lane) => lane.every(([start, end]) => end < low || start > high));
    const lane = freeLane < 0 ? taken.length : freeLane;
    taken[lane] = [...(taken[lane] ?? []), [low, high]];
    lanes[index] = lane;
  }
  return lanes;
}

export function layOut(steps: Step[]): Layout {
  let top = WIDE_GAP;
  const down = [`M${BOX_WIDTH / 2} 0v${top - 1}`];
  const boxes = [...steps, undefined].map((step, index): Box => {
    const own = step ? exitsOf(steps, index) : [];
    // What follows a queue runs only if no agent takes the chat, which an arrow alone would not say.
    const isPlain = step && !("next" in step) && actionOf(step) !== "queue";
    const downExit = own.find(({ kind }) => kind === "next" && isPlain);
    const exits = own.filter((exit) => exit !== downExit);
    const lines = step ? 1 + Number("if" in step) + Number(actionOf(step) !== "pass") : 1;
    const box = { step, top, height: 2 * PADDING + LINE_HEIGHT * lines + EXIT_HEIGHT * exits.length, exits, down: downExit };
    const gap = downExit ? WIDE_GAP : GAP;
    if (own.some(({ to }) => to === index + 1)) down.push(`M${BOX_WIDTH / 2} ${top + box.height}v${gap - 1}`);
    top += box.height + gap;
    return box;
  });
  const jumps = boxes.flatMap((box) =>
    box.exits.flatMap(({ from, to }, row): [number, number][] => {
      const [target, start] = [boxes[to], box.top + box.height - EXIT_HEIGHT * (box.exits.length - row - 0.5)];
      return target && to !== from + 1 ? [[start, target.top + PADDING + LINE_HEIGHT / 2]] : [];
    }),
  );
  const lanes = assignLanes(jumps);
  const laneX = (lane: number) => BOX_WIDTH + 18 + LANE_WIDTH * lane;
  const aside = jumps.map(([from, to], index) => `M${BOX_WIDTH} ${from}H${laneX(lanes[index] ?? 0)}V${to}H${BOX_WIDTH + 2}`);
  return { boxes, arrows: [...down, ...aside], width: laneX(Math.max(2, ...lanes)) + 4, height: top - GAP + 1 };
}
