/** The pages' English words for those of the file and the API. "Queue" remains for the line in which chats wait. */

const VOCABULARY: [RegExp, string][] = [
  [/\bqueue(s?)\b(?! is full| announcements| position| the customer| has reached)/g, "team$1"],
  [/\b(in|entering) the team\b(?! inbox|'s)/g, "$1 the queue"],
  [/\bteam in which (.+?) wait\b/g, "team for which $1 wait"],
  [/\bteam to wait in\b/g, "team to wait for"],
  [/\bworkbin/g, "folder"],
  [/\bdisposition/g, "outcome"],
  [/\bpark(?:e(d)|(s))?\b/g, "snooze$1$2"],
  [/\bteam inbox/g, "inbox"],
  [/the whole team's/g, "everybody's"],
];

/** Keys, tables and names, which are in backticks or brackets, stay as they are. */
export const reworded = (text: string): string =>
  text
    .split(/(`[^`]*`|\[[^\]]*\]|\w+[._]\w[\w.]*)/)
    .map((part, index) => (index % 2 === 1 ? part : VOCABULARY.reduce((result, [from, to]) => result.replace(from, to), part)))
    .join("");
