import assert from "node:assert/strict";
import { test } from "node:test";
import { diffArguments, planArguments, serverArguments } from "../src/stack.ts";
import type { Other, Request } from "../src/stack.ts";

const options = (request: Request) => planArguments(request).slice(1, -2);

test("passes only the file, and what the user has configured", () => {
  assert.deepEqual(planArguments({ file: "/r/a b.yml" }), ["plan", "a b.yml", "--format", "html"]);
  assert.deepEqual(options({ file: "/r/-a.yml" }), ["./-a.yml"]);
  assert.deepEqual(options({ file: "/r/a.yml", nodes: "/n.yml", settings: "/s.toml" }), ["a.yml", "-n", "/n.yml", "--settings", "/s.toml"]);
});

test("a settings file stands for the stacks of its directory", () => {
  assert.deepEqual(options({ file: "/r/swarm-plan.toml" }), []);
  assert.deepEqual(options({ file: "/s.toml", settings: "/s.toml" }), ["--settings", "/s.toml"]);
});

test("builds the arguments for diff and lsp", () => {
  const diff = (other: Other) => diffArguments({ file: "/r/a.yml" }, other).slice(2);
  assert.deepEqual(diff({ kind: "revision", revision: "HEAD" }), ["--git", "HEAD", "--format", "html"]);
  assert.deepEqual(diff({ kind: "snapshot", file: "/s.json" }), ["--snapshot", "/s.json", "--format", "html"]);
  assert.deepEqual(diff({ kind: "swarm" }), ["--live", "--format", "html"]);
  assert.deepEqual(serverArguments(undefined), ["lsp"]);
  assert.deepEqual(serverArguments("/s.toml"), ["lsp", "--settings", "/s.toml"]);
});
