// Generates the API's types from docs/openapi into target/api.ts, which src/api exports.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import openapiTS, { astToString } from "openapi-typescript";

const file = (path) => new URL(path, import.meta.url);
const paths = {};
const schemas = {};

for (const listener of ["staff", "public"]) {
  let text = readFileSync(file(`../../docs/openapi/${listener}.json`), "utf8");
  // A public schema that differs from the staff schema of the same name gets a prefix: `CustomerSendOp`.
  for (const [name, schema] of Object.entries(JSON.parse(text).components.schemas)) {
    if (isDeepStrictEqual(schemas[name] ?? schema, schema)) continue;
    text = text.replaceAll(`/schemas/${name}"`, `/schemas/Customer${name}"`).replace(`"${name}": {`, `"Customer${name}": {`);
  }
  const document = JSON.parse(text);
  Object.assign(schemas, document.components.schemas);
  for (const [path, methods] of Object.entries(document.paths)) {
    paths[`/${listener}${path}`] = methods;
    // The published operation ids are not unique, so operations are named by their route.
    for (const [method, operation] of Object.entries(methods)) {
      operation.operationId = `${listener} ${method.toUpperCase()} ${path}`;
    }
  }
}

// In content and operations, the server accepts null for an absent field, but neither side sends it.
for (const [name, { properties = {} }] of Object.entries(schemas)) {
  if (!/^Content|Op$/.test(name)) continue;
  for (const field of Object.values(properties)) {
    if (Array.isArray(field.type)) field.type = field.type.filter((type) => type !== "null");
    if (field.oneOf) field.oneOf = field.oneOf.filter(({ type }) => type !== "null");
  }
}

const merged = { openapi: "3.1.0", info: { title: "Holdfast", version: "" }, paths, components: { schemas } };
const options = { rootTypes: true, rootTypesNoSchemaPrefix: true, defaultNonNullable: false };
mkdirSync(file("../target"), { recursive: true });
writeFileSync(file("../target/api.ts"), astToString(await openapiTS(merged, options)));
