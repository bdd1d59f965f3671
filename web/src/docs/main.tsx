/**
 * Renders the listener's openapi.json as a reference: operations by tag, with parameters, bodies and
 * responses. It calls no API route, and renders no HTML from the document.
 */

import { render } from "preact";
import { request } from "../transport/index.ts";
import { type Api, byTag, type Operation, type Schema, schemaName, typeOf } from "./openapi.ts";

import "../ui/tokens.css";
import "../ui/base.css";
import "./docs.css";

/** Text with its `code spans` marked. */
const Prose = ({ text = "" }: { text: string | undefined }) => (
  <>{text.split("`").map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part))}</>
);

function Table({ heads, rows }: { heads: string[]; rows: string[][] }) {
  return (
    <table>
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head}>{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells) => (
          <tr key={cells[0]}>
            {cells.map((cell, at) => (
              <td key={at}>
                <Prose text={cell} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Fields({ schema, schemas }: { schema: Schema; schemas: Record<string, Schema> }) {
  const shape = schemas[schemaName(schema)] ?? schema;
  const rows = Object.entries(shape.properties ?? {}).map(([name, field]) => [
    name,
    typeOf(field, schemas),
    shape.required?.includes(name) ? "yes" : "no",
    field.description ?? "",
  ]);
  return rows.length ? (
    <Table heads={["Field", "Type", "Required", "Description"]} rows={rows} />
  ) : (
    <p>
      <Prose text={typeOf(schema, schemas)} />
    </p>
  );
}

function Card({ name, operation, schemas }: { name: string; operation: Operation; schemas: Record<string, Schema> }) {
  const params = (operation.parameters ?? []).map((p) => [p.name, p.in, typeOf(p.schema, schemas), p.description ?? ""]);
  const body = operation.requestBody?.content?.["application/json"]?.schema;
  return (
    <details>
      <summary>
        <code>{name}</code> <Prose text={operation.summary} />
      </summary>
      {operation.description && (
        <p>
          <Prose text={operation.description} />
        </p>
      )}
      {!!operation.security?.length && (
        <p>
          Requires the header <code>Authorization: Bearer TOKEN</code>.
        </p>
      )}
      {params.length > 0 && <h3>Parameters</h3>}
      {params.length > 0 && <Table heads={["Name", "In", "Type", "Description"]} rows={params} />}
      {body && <h3>Request body</h3>}
      {body && <Fields schema={body} schemas={schemas} />}
      <h3>Responses</h3>
      {Object.entries(operation.responses ?? {}).map(([status, response]) => {
        const schema = response.content?.["application/json"]?.schema;
        return (
          <div key={status}>
            <p>
              <b>{status}</b> {response.description}
            </p>
            {schema && <Fields schema={schema} schemas={schemas} />}
          </div>
        );
      })}
    </details>
  );
}

function Page({ api }: { api: Api }) {
  const schemas = api.components?.schemas ?? {};
  return (
    <main>
      <h1>
        {api.info.title} {api.info.version}
      </h1>
      <p class="about">
        <Prose text={api.info.description} />
      </p>
      {[...byTag(api)].map(([tag, operations]) => (
        <section key={tag}>
          <h2>{tag}</h2>
          {operations.map((one) => (
            <Card key={one.name} {...one} schemas={schemas} />
          ))}
        </section>
      ))}
    </main>
  );
}

const page = document.getElementById("page");
const api = (await request("GET /openapi.json")) as Api;
if (page) render(<Page api={api} />, page);
