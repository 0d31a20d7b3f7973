import assert from "node:assert/strict";
import { test } from "node:test";
import { readRefusal } from "../src/refusal";

test("a list of findings becomes one sentence with the first", () => {
  const stderr = [
    "swarm-plan: Docker refuses shop",
    "  error: `depends_on` must be a list in a stack file,",
    "    not a mapping",
    "    my stack.yml:5  depends-on-long-form",
    "    help: remove `depends_on`; Swarm ignores it",
    "  error: unknown key `imaeg`",
    "    my stack.yml:9  unknown-key",
    "run `swarm-plan check -c 'my stack.yml'` to see all problems and how to fix them",
  ].join("\n");

  assert.deepEqual(readRefusal(stderr), {
    text: "Docker refuses shop: `depends_on` must be a list in a stack file, not a mapping (my stack.yml:5)",
    hasProblems: true,
  });
});

test("any other error stays whole", () => {
  assert.deepEqual(readRefusal("swarm-plan: cannot read nodes.yml"), {
    text: "cannot read nodes.yml",
    hasProblems: false,
  });
});
