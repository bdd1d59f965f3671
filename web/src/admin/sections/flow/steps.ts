/** Starting points for the steps of a flow. Pure. */

/** The keys of a typical step of each action. */
export const STEPS = {
  say: 'say = "Hello {{ nick }}!"',
  ask: 'ask = "What is it about?"\nchoices = ["Order", "Invoice"]\nsave = "customer.topic"',
  queue: 'queue = ""\nwithin = "10m"',
  bot: 'bot = ""',
  call: 'call = ""',
  close: 'close = "Thank you. Goodbye."',
};

/** The table of a new step, with a name that `text` does not have yet. */
export function stepText(flow: string, action: keyof typeof STEPS, text: string): string {
  let name: string = action;
  for (let number = 2; text.includes(`"${name}"`); number += 1) name = `${action}-${number}`;
  return `[[flow.${flow}]]\nstep = "${name}"\n${STEPS[action]}\n`;
}

/** The number of the line that names a step; 0 if there is none. */
export function lineOfStep(text: string, step: string): number {
  return text.split("\n").findIndex((line) => /\bstep\s*=\s*["']([^"']*)/.exec(line)?.[1] === step) + 1;
}
