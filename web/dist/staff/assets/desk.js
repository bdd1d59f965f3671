import { Hr as e, ar as t, fn as n, wr as r } from "./shared.js";
import { t as i } from "./work.js";
// src/desk/main.tsx
var a = document.getElementById("page");
await r(navigator.languages, t), a && e(n(i, {}), a);
