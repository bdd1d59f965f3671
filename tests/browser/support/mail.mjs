// A mail server for tests.

import { once } from "node:events";
import { simpleParser } from "mailparser";
import { SMTPServer } from "smtp-server";

/** Starts the SMTP server of Nodemailer. Returns its URL and the emails that it has received. */
export async function mailServer() {
  const emails = [];
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    disabledCommands: ["STARTTLS"],
    onData: async (stream, _, done) => {
      emails.push(await simpleParser(stream));
      done();
    },
  });
  // A killed node resets its connections.
  server.on("error", () => {});
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `smtp://127.0.0.1:${server.server.address().port}?tls=none`, emails };
}
