export { t as Routing } from "./Routing.js";
