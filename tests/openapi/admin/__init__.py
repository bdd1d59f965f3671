"""Calls every operation under /v1/admin, one module per resource."""
