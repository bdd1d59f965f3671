# Configuration for openapi-python-client, which has no support for TOML bodies: treat them as files.
content_type_overrides:
  application/toml: application/octet-stream
