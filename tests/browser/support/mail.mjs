// A mail server for tests.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import path from "node:path";
import { simpleParser } from "mailparser";
import { SMTPServer } from "smtp-server";

/** Starts the SMTP server of Nodemailer. Returns its URL, the emails that it has received, and their recipients. */
export async function mailServer() {
  const [emails, envelopes] = [[], new Map()];
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    disabledCommands: ["STARTTLS"],
    onAuth: ({ username }, _, done) => done(null, { user: username }),
    onData: async (stream, { envelope }, done) => {
      const recipients = envelope.rcptTo.map(({ address }) => address);
      emails.push(await simpleParser(stream));
      envelopes.set(emails.at(-1), recipients);
      done();
    },
  });
  // A killed node resets its connections.
  server.on("error", () => {});
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `smtp://127.0.0.1:${server.server.address().port}?tls=none`, emails, envelopes };
}

/** Starts the Postfix and Dovecot of tests/interop/email. Returns a channel's table and a node's environment. */
export async function mailboxServers(test, binary, ...services) {
  const hasServers = ["/usr/sbin/postfix", "/usr/lib/dovecot/imap"].every(existsSync);
  test.skip(!hasServers || process.getuid() !== 0, "needs Postfix, Dovecot and root");
  const options = { stdio: ["pipe", "pipe", "inherit"], env: { ...process.env, HOLDFAST_BIN: binary } };
  const servers = spawn(path.join(import.meta.dirname, "../../interop/email/run.sh"), ["serve", ...services], options);
  const { table, root } = JSON.parse(await once(servers.stdout, "data"));
  return {
    table,
    env: { SSL_CERT_FILE: path.join(root, "ca.pem") },
    deliver: (email) => servers.stdin.write(`${JSON.stringify(email)}\n`),
    stop: () => servers.stdin.end() && once(servers, "exit"),
  };
}
