/** The parts of an OpenAPI document that the API reference shows. */

export interface Schema {
  $ref?: string;
  type?: string | string[];
  oneOf?: Schema[];
  enum?: string[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  description?: string;
}

export interface Operation {
  tags?: string[];
  summary?: string;
  description?: string;
  security?: unknown[];
  parameters?: { name: string; in: string; schema?: Schema; description?: string }[];
  requestBody?: { content?: Record<string, { schema?: Schema }> };
  responses?: Record<string, { description?: string; content?: Record<string, { schema?: Schema }> }>;
}

export interface Api {
  info: { title: string; version: string; description?: string };
  paths: Record<string, Record<string, Operation>>;
  components?: { schemas?: Record<string, Schema> };
}

export const schemaName = (schema?: Schema): string => schema?.$ref?.split("/").pop() ?? "";

/** A type in words, such as "list of Event". A named string type is shown as its values, or as "string". */
export function typeOf(schema: Schema | undefined, schemas: Record<string, Schema>): string {
  if (!schema) return "";
  const named = schemas[schemaName(schema)];
  if (schema.$ref) return named?.type === "string" ? typeOf(named, schemas) : schemaName(schema);
  if (schema.enum) return schema.enum.map((value) => `\`${value}\``).join(" or ");
  if (schema.oneOf) return schema.oneOf.flatMap((one) => (one.type === "null" ? [] : typeOf(one, schemas))).join(" or ");
  if (schema.type === "array") return `list of ${typeOf(schema.items, schemas)}`;
  return (
    [schema.type]
      .flat()
      .filter((type) => type && type !== "null")
      .join(" or ") || "any"
  );
}

/** Operations by their tag, in the document's order. */
export function byTag(api: Api): Map<string, { name: string; operation: Operation }[]> {
  const tags = new Map<string, { name: string; operation: Operation }[]>();
  for (const [path, methods] of Object.entries(api.paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      const tag = operation.tags?.[0] ?? "other";
      tags.set(tag, [...(tags.get(tag) ?? []), { name: `${method.toUpperCase()} ${path}`, operation }]);
    }
  }
  return tags;
}
