/** Places a flow's steps in a column, and its jumps in lanes beside it. Pure. */

import type { Graph } from "../../model/api.ts";

type Branch = Graph["branches"][number];

export const BOX_WIDTH = 200;
export const LINE_HEIGHT = 18;
const PADDING = 8;
const GAP = 22;
const LANE_WIDTH = 12;

/** A step, or without one the end of the flow. */
export interface Box {
  step?: Graph["steps"][number];
  top: number;
  height: number;
  /** The branches that have a line of text in the box, below its heading and condition. */
  exits: Branch[];
}

export interface Layout {
  boxes: Box[];
  /** The `d` of each arrow. */
  arrows: string[];
  width: number;
  height: number;
}

/** The middle of a line of text in a box. */
export const lineY = ({ top }: Box, line: number): number => top + PADDING + LINE_HEIGHT * (line + 0.5);
export const firstExitLine = ({ step }: Box): number => (step?.condition ? 2 : 1);

/** Gives each span the innermost lane in which it overlaps no other. Short spans choose first. */
function assignLanes(spans: [number, number][]): number[] {
  const taken: [number, number][][] = [];
  const lanes: number[] = [];
  const ordered = spans.map(([from, to], index) => ({ index, low: Math.min(from, to), high: Math.max(from, to) }));
  for (const { index, low, high } of ordered.sort((a, b) => a.high - a.low - (b.high - b.low))) {
    const free = taken.findIndex((lane) => lane.every(([start, end]) => end < low || start > high));
    const lane = free < 0 ? taken.length : free;
    taken[lane] = [...(taken[lane] ?? []), [low, high]];
    lanes[index] = lane;
  }
  return lanes;
}

export function layOut({ steps, branches }: Graph): Layout {
  const indexOf = (name: string | undefined) =>
    name === undefined ? steps.length : steps.findIndex((step) => step.name === name);
  const isToNext = ({ from, to }: Branch) => indexOf(to) === indexOf(from) + 1;
  let top = 1;
  const boxes = [...steps, undefined].map((step): Box => {
    const own = branches.filter(({ from }) => from === step?.name);
    const exits = own.filter((branch) => branch.kind === "result" || !isToNext(branch));
    const box = { step, top, height: 0, exits };
    box.height = 2 * PADDING + LINE_HEIGHT * (firstExitLine(box) + exits.length);
    top += box.height + GAP;
    return box;
  });
  const down = boxes
    .filter(({ step }) => branches.some((branch) => branch.from === step?.name && isToNext(branch)))
    .map((box) => `M${BOX_WIDTH / 2} ${box.top + box.height}v${GAP - 1}`);
  const jumps = boxes.flatMap((box) =>
    box.exits.flatMap((branch, line): [number, number][] => {
      const target = boxes[indexOf(branch.to)];
      return target && !isToNext(branch) ? [[lineY(box, firstExitLine(box) + line), lineY(target, 0)]] : [];
    }),
  );
  const lanes = assignLanes(jumps);
  const laneX = (lane: number) => BOX_WIDTH + 18 + LANE_WIDTH * lane;
  const aside = jumps.map(([from, to], index) => `M${BOX_WIDTH} ${from}H${laneX(lanes[index] ?? 0)}V${to}H${BOX_WIDTH + 2}`);
  return { boxes, arrows: [...down, ...aside], width: laneX(Math.max(0, ...lanes)) + 4, height: top - GAP + 1 };
}
