/** Filters the supervisor's board by unit (a part of the contact center with its own queues and agents). */

import type { Board } from "../../api/index.ts";
import { choices, colleague } from "../../staff/choices.ts";

/** Returns the part of the board that belongs to `unit`, or the whole board if `unit` is empty. */
export function inUnit(board: Board, unit: string): Board {
  const known = choices.value;
  if (!unit || !known) return board;
  const queues = new Set(known.queues.filter((queue) => queue.unit === unit).map(({ queue }) => queue));
  const services = new Set(known.services.filter((service) => service.unit === unit).map(({ service }) => service));
  const isOurs = ({ service }: { service: string }) => services.has(service);
  return {
    ...board,
    queues: board.queues.filter(({ queue }) => queues.has(queue)),
    agents: board.agents.filter(({ agent }) => colleague(agent)?.units.includes(unit)),
    waiting: board.waiting.filter(isOurs),
    open: board.open.filter(isOurs),
    today: board.today && { ...board.today, queues: board.today.queues.filter(({ queue }) => queues.has(queue)) },
  };
}
