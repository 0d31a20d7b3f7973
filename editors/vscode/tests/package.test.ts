// Checks that package.json matches the code, and that dependencies are pinned.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (file: string) => readFileSync(file, "utf8");
const manifest = JSON.parse(read("package.json")) as {
  version: string;
  contributes: { commands: { command: string }[]; configuration: { properties: Record<string, { scope?: string }> } };
  devDependencies: Record<string, string>;
  capabilities: { untrustedWorkspaces: { restrictedConfigurations: string[] } };
};

test("every command in the palette is registered", () => {
  const code = read("src/extension.ts");
  const registered = [...code.matchAll(/^ {2}add\("(\w+)"/gm)].map((it) => `swarm-plan.${it[1]}`);
  // These two are only run from the status bar and from a notification.
  const hidden = ["swarm-plan.menu", "swarm-plan.install"];
  assert.deepEqual(registered.filter((it) => !hidden.includes(it)).sort(), manifest.contributes.commands.map((it) => it.command).sort());
});

test("an untrusted workspace cannot set the executable, file paths or live access", () => {
  const texts = ["swarm-plan.path", "swarm-plan.settings", "swarm-plan.nodes", "swarm-plan.live"];
  assert.deepEqual(manifest.capabilities.untrustedWorkspaces.restrictedConfigurations, texts);
  for (const it of texts) assert.ok(it in manifest.contributes.configuration.properties, it);
});

test("dependencies are pinned, and the lock file contains no registry URLs", () => {
  for (const [name, version] of Object.entries(manifest.devDependencies)) assert.match(version, /^\d+\.\d+\.\d+$/, name);
  const lock = read("package-lock.json");
  assert.doesNotMatch(lock, /"resolved"/);
  const packages = (JSON.parse(lock) as { packages: Record<string, { integrity?: string; version: string }> }).packages;
  assert.ok(Object.keys(packages).length > 50);
  for (const [name, it] of Object.entries(packages)) if (name !== "") assert.match(it.integrity ?? "", /^sha512-/, name);
  assert.equal(packages[""]?.version, manifest.version);
});

test("the extension has the same version as the crate", () => {
  assert.equal(/^version = "(.*)"/m.exec(read("../../Cargo.toml"))?.[1], manifest.version);
});
