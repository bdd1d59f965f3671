# Configuration for openapi-python-client, which has no support for TOML, CSV or ZIP bodies: treat them as files.
content_type_overrides:
  application/x-ndjson: application/octet-stream
  application/toml: application/octet-stream
  application/zip: application/octet-stream
  text/csv: application/octet-stream
