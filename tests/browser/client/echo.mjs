// echo.mjs URL FOLDER [polling]: the library as a client of the drill, without a DOM and with slow storage.

import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { createClient } from "../../../web/dist/public/client.js";

const [url, folder, polling] = process.argv.slice(2);
const slow = (use) => (key, value) => sleep(50).then(() => use(`${folder}/${key}`, value));
const storage = {
  getAllKeys: () => readdir(folder),
  getItem: slow((file) => readFile(file, "utf8")),
  setItem: slow(writeFile),
  removeItem: slow((file) => rm(file, { force: true })),
};
class BlockedSocket {
  close() {}
}
const client = createClient({ urls: [url], service: "drill", storage, WebSocket: polling ? BlockedSocket : WebSocket });
const chat = (await client.resume()) ?? (await client.start());
chat.onEvent(({ type, by, text }) => type === "message" && by !== chat.party && chat.send(text));
