import { $t as e, Hn as t, Tr as n, cr as r } from "./shared.js";
import { t as i } from "./figures.js";
// src/reports/main.tsx
var a = document.getElementById("page");
await r(navigator.languages, t), a && n(e(i, {}), a);
