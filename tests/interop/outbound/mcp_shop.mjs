// The same server from the official TypeScript SDK. Its last argument is `v2`, or `v1-json` or `v1-sse` for
// the SDK's first version, which has sessions and only the earlier revision.
import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";
import { createServer } from "node:http";
import { toNodeHandler } from "@modelcontextprotocol/node";
import { McpServer as OldServer } from "@modelcontextprotocol/sdk/server/mcp.js";
import { StreamableHTTPServerTransport } from "@modelcontextprotocol/sdk/server/streamableHttp.js";
import { createMcpHandler, McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";

const [port, log, mode] = process.argv.slice(2);
const text = (text) => ({ content: [{ type: "text", text }] });

function shop(Server) {
  const server = new Server({ name: "shop", version: "1" });
  const number = z.string().meta({ "x-mcp-header": "Order" });
  server.registerTool(
    "order",
    { description: "Reads an order.", inputSchema: z.object({ number }), annotations: { readOnlyHint: true } },
    ({ number }) => text(`order ${number} is paid`),
  );
  const inputSchema = z.object({ amount: z.number() });
  server.registerTool("refund", { description: "Refunds an amount.", inputSchema }, ({ amount }, context) => {
    appendFileSync(log, `${JSON.stringify([amount, (context.mcpReq ?? context)._meta["holdfast/action-id"]])}\n`);
    if (amount === 13) process.exit(1);
    if (amount > 100) throw new Error("too much");
    return text(`refunded ${amount}`);
  });
  return server;
}

const sessions = new Map();

async function withSessions(request, response) {
  let transport = sessions.get(request.headers["mcp-session-id"]);
  if (!transport) {
    transport = new StreamableHTTPServerTransport({
      sessionIdGenerator: randomUUID,
      enableJsonResponse: mode === "v1-json",
      onsessioninitialized: (id) => sessions.set(id, transport),
      onsessionclosed: () => appendFileSync(`${log}.closed`, "."),
    });
    await shop(OldServer).connect(transport);
  }
  await transport.handleRequest(request, response);
}

const stateless = () => toNodeHandler(createMcpHandler(() => shop(McpServer), { legacy: "reject" }));
createServer(mode === "v2" ? stateless() : withSessions).listen(Number(port), "127.0.0.1");
