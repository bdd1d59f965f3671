// Packs dist/public/client.js and its types into target/holdfast-client-VERSION.tgz, and checks the archive in an
// empty project.

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

const USAGE = `import { createClient, type State } from "holdfast-client";
const chat = await createClient({ urls: ["https://chat.example.com"], service: "support", storage: localStorage }).start();
const state: State = chat.getSnapshot();
for (const event of state.events) if (event.type === "message") chat.send(event.text);
// @ts-expect-error Only some events have a text.
state.events[0].text;
`;

const file = (name) => path.join(import.meta.dirname, "..", name);
const run = (cwd, program, ...args) => execFileSync(program, args, { cwd, stdio: "inherit" });
const scratch = mkdtempSync(path.join(tmpdir(), "holdfast-client-"));
process.on("exit", () => rmSync(scratch, { recursive: true }));
const [source, project] = [`${scratch}/source`, `${scratch}/project`];
const [, version] = /^version = "(.+)"/m.exec(readFileSync(file("../Cargo.toml"), "utf8"));
const archive = file(`target/holdfast-client-${version}.tgz`);

run(scratch, "tsc", "--project", file("client/tsconfig.pack.json"), "--outDir", `${source}/types`);
cpSync(file("dist/public/client.js"), `${source}/client.js`);
cpSync(file("../LICENSE"), `${source}/LICENSE`);
cpSync(file("../docs/integration/client-library.md"), `${source}/README.md`);
const manifest = { ...JSON.parse(readFileSync(file("client/package.json"), "utf8")), version };
writeFileSync(`${source}/package.json`, JSON.stringify(manifest, null, 2));
run(source, "npm", "pack", "--silent", "--pack-destination", file("target"));

mkdirSync(project);
writeFileSync(`${project}/package.json`, '{"type":"module"}');
writeFileSync(`${project}/usage.ts`, USAGE);
run(project, "npm", "install", "--silent", "--offline", "--no-audit", "--prefix", project, archive);
run(project, "node", "--eval", 'import("holdfast-client").then((library) => library.createClient.name)');
run(project, "tsc", "--strict", "--noEmit", "--skipDefaultLibCheck", "--module", "nodenext", "usage.ts");
run(project, "publint", "--strict", archive);
run(project, "attw", "--profile", "esm-only", "--no-definitely-typed", archive);
