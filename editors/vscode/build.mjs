// Bundles the extension, and collects the licenses of the project and of the bundled packages.

import { build } from "esbuild";
import { copyFileSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

// The extension offers to download the program only if the project owns its name in the registries.
const published = process.env.SWARM_PLAN_PUBLISHED === "true" || /^published = true$/m.test(readFileSync("../../pyproject.toml", "utf8"));

const { metafile } = await build({
  entryPoints: ["src/extension.ts"],
  outfile: "dist/extension.cjs",
  bundle: true,
  minify: true,
  metafile: true,
  platform: "node",
  // The bundle runs in the Node.js of VS Code, so this target, @types/node and @types/vscode must match `engines.vscode`.
  target: "node20",
  external: ["vscode"],
  define: { PUBLISHED: String(published) },
  logLevel: "warning",
});

const folders = Object.keys(metafile.inputs).map((it) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(it)?.[0]);
const notices = [...new Set(folders)].filter(Boolean).sort().map((folder) => {
  const file = readdirSync(folder).find((it) => /^licen[cs]e/i.test(it));
  if (file === undefined) throw new Error(`${folder} has no licence`);
  const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return `${name} ${version}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
});
writeFileSync("LICENSES-BUNDLED", notices.join(`\n${"-".repeat(80)}\n\n`));
for (const it of ["LICENSE-MIT", "LICENSE-APACHE"]) copyFileSync(join("../..", it), it);
