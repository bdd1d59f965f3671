// Single sign-on through a real Keycloak. Needs Java 17 or later and Maven, downloads 170 MB
// once, and takes a few minutes, so CI does not run it.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { CLIENT, PASSWORD, story, USERS } from "./story.mjs";

const VERSION = "26.7.3";
const CACHE = path.join(process.env.HOLDFAST_CACHE ?? fileURLToPath(new URL("../../../target", import.meta.url)), "keycloak");

function unpack(folder) {
  const archive = path.join(CACHE, `keycloak-quarkus-dist-${VERSION}.tar.gz`);
  if (!existsSync(archive)) {
    const artifact = `-Dartifact=org.keycloak:keycloak-quarkus-dist:${VERSION}:tar.gz`;
    execFileSync("mvn", ["-q", "-B", "dependency:copy", artifact, `-DoutputDirectory=${CACHE}`], {
      cwd: folder,
      stdio: "inherit",
    });
  }
  execFileSync("tar", ["-xzf", archive, "-C", folder]);
  return path.join(folder, `keycloak-${VERSION}`);
}

/** The set-up that docs/administration/single-sign-on.md describes. */
const realm = (redirect) => ({
  realm: "company",
  enabled: true,
  groups: Object.values(USERS).map(({ group }) => ({ name: group })),
  users: Object.entries(USERS).map(([username, { email, firstName, group }]) => ({
    username,
    email,
    firstName,
    lastName: "Test",
    enabled: true,
    emailVerified: true,
    groups: [group],
    credentials: [{ type: "password", value: PASSWORD }],
  })),
  clients: [
    {
      clientId: CLIENT.id,
      secret: CLIENT.secret,
      publicClient: false,
      standardFlowEnabled: true,
      redirectUris: [redirect],
      attributes: { "pkce.code.challenge.method": "S256" },
      protocolMappers: [
        {
          name: "groups",
          protocol: "openid-connect",
          protocolMapper: "oidc-group-membership-mapper",
          config: { "claim.name": "groups", "full.path": "false", "id.token.claim": "true" },
        },
      ],
    },
  ],
});

async function start({ port, issuer, redirect, folder }) {
  const home = unpack(folder);
  await mkdir(path.join(home, "data/import"), { recursive: true });
  await writeFile(path.join(home, "data/import/company-realm.json"), JSON.stringify(realm(redirect)));
  const options = ["start-dev", "--http-host=127.0.0.1", `--http-port=${port}`, "--import-realm"];
  // A process group of its own, because the script starts Java as a child.
  const server = spawn(path.join(home, "bin/kc.sh"), options, { detached: true, stdio: ["ignore", "inherit", "inherit"] });
  const isRunning = () => server.exitCode === null && server.signalCode === null;
  const kill = () => isRunning() && process.kill(-server.pid, "SIGKILL");
  process.on("exit", kill);
  await until("Keycloak to start", 600_000, async () => {
    if (!isRunning()) throw new Error("Keycloak exited during startup");
    await sleep(500);
    const response = await fetch(`${issuer}/.well-known/openid-configuration`).catch(() => null);
    return response?.ok;
  });
  return {
    async logIn(page, user) {
      await page.locator("#kc-form-login").waitFor();
      // When it authenticates a user again, Keycloak asks only for the password.
      if (await page.locator("#username").isVisible()) await page.locator("#username").fill(user);
      await page.locator("#password").fill(PASSWORD);
      await page.locator("#kc-login").click();
    },
    stop: async () => kill() && (await once(server, "exit")),
  };
}

test.describe.configure({ timeout: 1_200_000 });
test("single sign-on with Keycloak", { tag: "@keycloak" }, story("keycloak", "/realms/company", start));
