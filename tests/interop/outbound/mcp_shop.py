"""An MCP server from the official Python SDK. Arguments: its port, and a file that logs its calls."""

import asyncio
import json
import os
import sys
from typing import Annotated

from mcp.server.mcpserver import Context, MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.shared.exceptions import MCPError
from mcp.types import CallToolResult, InputRequiredResult, ToolAnnotations
from pydantic import BaseModel, Field

server = MCPServer("shop")


@server.tool(annotations=ToolAnnotations(read_only_hint=True))
def order(number: Annotated[str, Field(json_schema_extra={"x-mcp-header": "Order"})]) -> str:
    """Reads an order."""
    return f"order {number} is paid"


@server.tool()
def refund(amount: int, context: Context) -> str:
    """Refunds an amount."""
    with open(sys.argv[2], "a") as log:
        print(json.dumps([amount, context.request_context.meta["holdfast/action-id"]]), file=log)
    if amount == 13:
        os._exit(1)
    if amount > 100:
        raise ToolError("too much")
    return f"refunded {amount}"


class Receipt(BaseModel):
    paid: int


def effect(way, is_after):
    if is_after:
        with open(sys.argv[2], "a") as log:
            print(way, file=log)


@server.tool()
async def pay(way: str, is_after: bool, context: Context) -> CallToolResult | InputRequiredResult:
    """Fails in the given way, before or after it has paid."""
    effect(way, is_after)
    match way:
        case "error":
            raise ToolError("declined")
        case "is_error":
            return CallToolResult(content=[], is_error=True)
        case "malformed":
            return CallToolResult.model_construct(content=[{"type": "text", "text": 20}])
        case "input_required":
            return InputRequiredResult(request_state="again")
        case "elicit":
            await context.elicit("Really?", Receipt)
        case "hang":
            await asyncio.sleep(60)
        case _ if way.startswith("-"):
            raise MCPError(code=int(way), message="from another server")
    raise RuntimeError(way)


@server.tool()
def pay_typed(way: str, is_after: bool) -> Receipt:
    """Returns what its output schema forbids."""
    effect(way, is_after)
    return {"paid": None}


server.run("streamable-http", host="127.0.0.1", port=int(sys.argv[1]))
