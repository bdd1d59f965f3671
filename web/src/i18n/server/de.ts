import channels from "./channels-de.ts";
import data from "./data-de.ts";
import rules from "./rules-de.ts";
import values from "./values-de.ts";

export default { ...channels, ...data, ...rules, ...values };
