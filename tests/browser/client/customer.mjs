// customer.mjs SERVICE QUESTION URL...: a customer of the soak test, who answers the first reply. Prints the
// session, and after the close the word of each message.

import { createClient } from "../../../web/dist/public/client.js";

const PATIENCE_MS = 300_000;
const [service, text, ...urls] = process.argv.slice(2);
const print = (value) => console.log(JSON.stringify(value));
setTimeout(() => process.exit(1), PATIENCE_MS);

const chat = await createClient({ urls, service }).start({ nick: "Kim", text });
const events = (type) => chat.getSnapshot().events.filter((event) => event.type === type);
const words = () => events("message").flatMap(({ text }) => text.match(/^\w+:\d+:\d+/) ?? []);
const until = (condition) => new Promise((resolve) => chat.subscribe(() => condition() && resolve()));

print({ session: chat.session, token: chat.access.token });
await until(() => words().length > 1);
chat.send(text.replace(/^ask:(\d+):0/, "in:$1:2"));
await until(() => events("closed").length);
print(words());
process.exit(0);
