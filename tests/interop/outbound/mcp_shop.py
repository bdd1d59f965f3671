"""An MCP server from the official Python SDK. Arguments: its port, and a file that logs its calls."""

import json
import os
import sys
from typing import Annotated

from mcp.server.mcpserver import Context, MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.types import ToolAnnotations
from pydantic import Field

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


server.run("streamable-http", host="127.0.0.1", port=int(sys.argv[1]))
