// Single sign-on through the npm package oidc-provider. Its ID tokens are thin, so the name
// and the groups come from UserInfo.

import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";
import { test } from "../support/fixtures.mjs";
import { CLIENT, PASSWORD, story, USERS } from "./story.mjs";

const FORM = '<!doctype html><title>Provider</title><form method="post"><input name="user"><input name="password"><button>Log in';

/** The package's own login page loads fonts from the internet. */
async function interact(provider, request, response) {
  const form = new URLSearchParams(await text(request));
  if (form.get("password") !== PASSWORD) return response.writeHead(200, { "Content-Type": "text/html" }).end(FORM);
  const accountId = form.get("user");
  const grant = new provider.Grant({ accountId, clientId: CLIENT.id });
  grant.addOIDCScope("openid profile email");
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

async function start({ port, issuer, redirect }) {
  const provider = new Provider(issuer, {
    clients: [{ client_id: CLIENT.id, client_secret: CLIENT.secret, redirect_uris: [redirect] }],
    jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
    cookies: { keys: ["only for this test"] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    claims: { openid: ["sub"], email: ["email", "email_verified"], profile: ["given_name", "groups"] },
    findAccount(_, sub) {
      const { email, firstName, group } = USERS[sub];
      return { accountId: sub, claims: () => ({ sub, email, email_verified: true, given_name: firstName, groups: [group] }) };
    },
  });
  const serve = provider.callback();
  const server = http.createServer((request, response) =>
    request.url.startsWith("/interaction/") ? interact(provider, request, response) : serve(request, response),
  );
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    async logIn(page, user) {
      await page.locator('[name="user"]').fill(user);
      await page.locator('[name="password"]').fill(PASSWORD);
      await page.getByRole("button", { name: "Log in" }).click();
    },
    stop: () => server.close(),
  };
}

test("single sign-on", story("oidc-provider", "", start));
