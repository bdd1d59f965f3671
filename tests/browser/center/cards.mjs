// Received HTML emails in Chromium, with the Postfix and Dovecot of tests/interop/email.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const SERVICE = '[service.mail]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n';
const SUBJECT = "Purchase order 2291: please confirm the changed quantities before Friday";
const PICTURE = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mPgjy/5DwADYQHiqKXyPgAAAABJRU5ErkJggg==";

const headers = (name, subject) => `Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test
From: ${name} <${name.split(" ")[0].toLowerCase()}@customer.test>
To: help@shop.test
Subject: ${subject}`;

const order = (remote) => `${headers("Cora Lind", `Re: ${SUBJECT}`)}
Cc: max@customer.test
Content-Type: multipart/mixed; boundary=b

--b
Content-Type: text/html

<p>Hello,</p><p>Please confirm the items <b style="COLOR: red">in red</b>, and ignore the crossed-out line.</p>
<table border="1" cellpadding="5" style="border-collapse: collapse"><tr bgcolor="#eeeeee"><th>Item<th>Quantity<th>Delivery
<tr><td>Reading lamp<td>12<td>Monday<tr style="color: #c00000"><td>Floor lamp<td>6<td>Friday
<tr style="text-decoration: line-through"><td>Spare shade<td>4<td>Friday</table>
<p>Kind regards<br><img src="cid:logo" width="12" height="12" alt=""> Cora Lind, Lind Interiors
<img src="${remote}/banner.png" alt="Spring catalog"></p>
<div>On 4 Jan 2027 at 10:15, Shop &lt;help@shop.test&gt; wrote:</div><blockquote>Your quote is ready.</blockquote>
--b
Content-Type: image/png
Content-ID: <logo>
Content-Transfer-Encoding: base64

${PICTURE}
--b
Content-Type: application/pdf; name="order-2291.pdf"

%PDF-1.4
--b--`;

const DARK = `<style>td { color: #fff }</style><table bgcolor="#102040"><tr><td>Send the invoice
<div style="background: #eee">by Friday</div></table><p style="color: #fff; background: url(https://a.test/dark.png)">Acme`;

const hostile = (url) => `<link rel="stylesheet" href="${url}"><link rel="preconnect" href="${url}"><base href="${url}">
<meta http-equiv="refresh" content="0;url=${url}"><style>@import "${url}"; body { background: url(${url}) }</style>
<body background="${url}" onload="top.ran = 1"><script>top.ran = 1</script><script src="${url}"></script>
<p style="background: url(${url}); position: fixed">Nothing happens here</p><img src="x" onerror="top.ran = 1">
<img src="${url}" srcset="${url} 2x"><video poster="${url}" src="${url}"></video><iframe src="${url}"></iframe>
<object data="${url}"></object><svg onload="top.ran = 1"><image href="${url}"/></svg><form action="${url}"></form>
<a href="javascript:top.ran = 1">Press</a><math><mtext><table><mglyph><style><img src=x onerror="top.ran = 1">`;

test("an HTML email is one card, and runs and loads nothing", async ({ startNode, person }) => {
  let connections = 0;
  const listener = createServer((socket) => {
    connections += 1;
    socket.destroy();
  }).unref();
  await once(listener.listen(0, "127.0.0.1"), "listening");
  const remote = `https://127.0.0.1:${listener.address().port}`;
  const { table, env, deliver, stop } = await mailboxServers(test, BINARY);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const node = await startNode(demo + SERVICE + table, env);
  deliver(order(remote));
  deliver(`${headers("Mal Lory", "Offer")}\nContent-Type: text/html\n\n${hostile(remote)}`);
  deliver(`${headers("Dirk Dark", "Claim")}\nContent-Type: text/html\n\n${DARK}`);
  const sue = await DeskUser.arrive(await person(), node, "sue");
  const { page } = sue;
  const card = page.locator("article.email-card");
  const body = page.frameLocator(".email-frame").locator("body");
  await sue.view("Team");

  await sue.open("Mal Lory");
  await body.getByText("Nothing happens here").waitFor();
  await body.getByText("Press").click();
  assert.deepEqual([connections, sue.errors], [0, []]);
  // The frame's policy holds without the sanitizer too, as for an imported conversation.
  await page.route("**/messages/*/html*", (route) => route.fulfill({ json: { html: `Unsanitized${hostile(remote)}` } }), {
    times: 1,
  });
  await page.reload();
  await body.getByText("Unsanitized").waitFor();
  assert.equal(await page.evaluate(() => window.ran), undefined);

  await sue.open("Dirk Dark");
  await expect(body.getByRole("cell")).toHaveCSS("color", "rgb(255, 255, 255)");
  await expect(body.getByText("by Friday")).toHaveCSS("color", "rgb(19, 32, 35)");
  await expect(body.getByText("Acme")).toHaveCSS("color", "rgb(0, 0, 0)");
  await sue.box().fill("Pay to DE89 3704 0044 0532 0130 00");
  await sue.button("Send").click();
  await page.getByText("ask an administrator for a masking exception").waitFor();

  await sue.open("Cora Lind");
  await expect(body.getByRole("cell", { name: "Floor lamp" })).toHaveCSS("color", "rgb(192, 0, 0)");
  await expect(body.getByRole("row", { name: "Spare shade" })).toHaveCSS("text-decoration-line", "line-through");
  await expect(body.locator("img")).toHaveJSProperty("naturalWidth", 1);
  await expect(page.locator(".sheet .subject .topic")).toHaveText(SUBJECT);
  await expect(card).toContainText(/cora@customer.test.*Cc: max@customer.test.*order-2291.pdf/);
  await expect(sue.log()).not.toContainText(/joined|Left a message/);
  await expect(body).not.toContainText("wrote:");
  await look(page, "email-card", { phone: true });
  await sue.button("Show quoted text").click();
  await body.getByText("Your quote is ready.").waitFor();
  assert.equal(connections, 0);
  await sue.button("Show pictures").click();
  await expect.poll(() => connections).toBeGreaterThan(0);

  await sue.button("Show as text").click();
  await card.getByText("[crossed out: Spare shade]").waitFor();
  await card.locator(".email-text").getByRole("button", { name: "Redact" }).click();
  await sue.button("Redact whole message").click();
  await card.getByText("because this conversation was redacted").waitFor();
  await expect(sue.button("Show formatted")).toHaveCount(0);
  await stop();
});
