import assert from "node:assert/strict";
import { test } from "node:test";
import { readRefusal } from "../src/refusal.ts";

test("a list of findings becomes one sentence with the first", () => {
  const stderr = [
    "swarm-plan: Docker will reject the stack shop",
    "error: `depends_on` must be a list in a stack file,",
    "       not a mapping",
    "  --> my stack.yml:5:7 (service web)  rule: depends-on-long-form",
    "   = help: remove `depends_on`; Swarm ignores it",
    "",
    "error: unknown key `imaeg`",
    "  --> my stack.yml:9:5  rule: unknown-key",
    "run `swarm-plan check -c 'my stack.yml'` to see all problems and how to fix them",
  ].join("\n");

  assert.deepEqual(readRefusal(stderr), {
    text: "Docker will reject the stack shop: `depends_on` must be a list in a stack file, not a mapping (my stack.yml:5)",
    hasProblems: true,
  });
});

test("any other error stays whole", () => {
  assert.deepEqual(readRefusal("swarm-plan: cannot read nodes.yml"), {
    text: "cannot read nodes.yml",
    hasProblems: false,
  });
});

test("an inventory error has no heading, and earlier warnings are dropped", () => {
  const error = "error: unknown key `lables`\n  --> nodes.yml:3:5\n   = help: did you mean `labels`?";
  for (const before of ["", "warning: unknown key `rack`\n  --> nodes.yml:2:5\n"]) {
    assert.equal(readRefusal(before + error).text, "unknown key `lables` (nodes.yml:3)");
  }
});
