/** With this name, which no service can have, the widget draws what the console sends it and starts no chat. */
export const PREVIEW_SERVICE = "_preview";
