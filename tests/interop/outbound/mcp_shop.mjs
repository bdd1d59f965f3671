// The same server from the official TypeScript SDK. Its last argument is `v2`, or `v1-json` or `v1-sse` for
// the SDK's first version, which has sessions and only the earlier revision.
import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";
import { createServer } from "node:http";
import { toNodeHandler } from "@modelcontextprotocol/node";
import { McpServer as OldServer } from "@modelcontextprotocol/sdk/server/mcp.js";
import { StreamableHTTPServerTransport } from "@modelcontextprotocol/sdk/server/streamableHttp.js";
import { McpError } from "@modelcontextprotocol/sdk/types.js";
import { createMcpHandler, inputRequired, McpServer, ProtocolError } from "@modelcontextprotocol/server";
import { z } from "zod";

const [port, log, mode] = process.argv.slice(2);
const text = (text) => ({ content: [{ type: "text", text }] });

const Failure = mode === "v2" ? ProtocolError : McpError;
const form = { message: "Really?", requestedSchema: { type: "object", properties: {} } };
const ways = {
  is_error: () => ({ content: [], isError: true }),
  malformed: () => text(20),
  schema: () => ({ content: [], structuredContent: { paid: null } }),
  input_required: () => inputRequired({ requestState: "again" }),
  elicit: (server) =>
    mode === "v2" ? inputRequired({ inputRequests: { sure: inputRequired.elicit(form) } }) : server.server.elicitInput(form),
  hang: () => new Promise(() => {}),
  exception: () => undefined,
};

/** Tools that fail in the given way, before or after they have paid. */
function addPayments(server) {
  const inputSchema = z.object({ way: z.string(), is_after: z.boolean() });
  const pay = ({ way, is_after }) => {
    if (is_after) appendFileSync(log, `${way}\n`);
    if (ways[way]) return ways[way](server);
    throw way.startsWith("-") ? new Failure(Number(way), "from another server") : new Error("declined");
  };
  server.registerTool("pay", { inputSchema }, pay);
  server.registerTool("pay_typed", { inputSchema, outputSchema: z.object({ paid: z.number() }) }, pay);
}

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
  const patterns = z.object({ within: z.iso.duration(), host: z.hostname().optional(), sign: z.emoji().optional() });
  server.registerTool("orders", { inputSchema: patterns }, () => ({ ...text("Found 1."), structuredContent: { ids: [7] } }));
  addPayments(server);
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
