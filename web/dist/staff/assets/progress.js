import { fr as e, pr as t } from "./shared.js";
import { x as n } from "./center.js";
// src/admin/setup/progress.ts
var r = [
	"company",
	"team",
	"widget",
	"test"
], i = t(r.find((e) => e === n.get("step")) ?? null);
e(() => void n.set("step", i.value));
export { i as n, r as t };
