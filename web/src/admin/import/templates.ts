/** Example files. Their headers are the page's labels, which the server recognizes in both languages. */

import { hasOneUnit } from "../model/center.ts";
import type { Kind } from "./job.ts";

export const TEMPLATES: Record<Kind, Record<string, string>> = {
  agents: { name: "ann.lee", nick: "Ann", units: "", roles: "agent", queues: "", capacity: "3", skills: "" },
  contacts: { customer: "C-1001", email: "ann.lee@example.com", phone: "+44 20 7946 0018", first_name: "Ann", last_name: "Lee" },
  responses: { name: "greeting", shortcut: "hi", category: "general", "text.en": "Hello!", "text.de": "Guten Tag!" },
};

/** With one unit, the server fills it in. */
export const isRelevant = (field: string): boolean => !(hasOneUnit.value && /^units?$/.test(field));
