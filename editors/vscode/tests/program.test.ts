import assert from "node:assert/strict";
import { test } from "node:test";
import { find, missing } from "../src/program.ts";
import type { Machine } from "../src/program.ts";

/** The path of the binary that is bundled with the extension. */
const OWN = "/ext/bin/swarm-plan";

function machine(files: readonly string[], path: string, windows = false): Machine {
  const home = windows ? "C:\\Users\\ada" : "/home/ada";
  return { windows, home, environment: { PATH: path }, own: [windows ? "C:\\ext\\bin\\swarm-plan" : OWN], runs: (it) => files.includes(it) };
}

const cases: readonly [what: string, wish: string, machine: Machine, file: string | undefined][] = [
  ["the first directory in PATH wins", "", machine(["/a/swarm-plan", "/b/swarm-plan"], "/x:/a:/b"), "/a/swarm-plan"],
  ["PATH wins over the default install directories", "", machine(["/a/swarm-plan", "/home/ada/.cargo/bin/swarm-plan"], "/a"), "/a/swarm-plan"],
  ["the extension's own program wins over PATH", "", machine([OWN, "/a/swarm-plan"], "/a"), OWN],
  ["the setting wins over the extension's own program", "swarm-plan", machine([OWN, "/a/swarm-plan"], "/a"), "/a/swarm-plan"],
  ["a missing configured path does not fall back to the extension's own program", "/opt/it/sp", machine([OWN], "/a"), undefined],
  ["cargo's directory is searched even if it is not in PATH", "", machine(["/home/ada/.cargo/bin/swarm-plan"], ""), "/home/ada/.cargo/bin/swarm-plan"],
  ["Homebrew's directory is searched even if it is not in PATH", "", machine(["/opt/homebrew/bin/swarm-plan"], "/usr/bin"), "/opt/homebrew/bin/swarm-plan"],
  ["a configured path is used unchanged", "/opt/it/sp", machine(["/opt/it/sp", "/a/swarm-plan"], "/a"), "/opt/it/sp"],
  ["~ expands to the home directory", "~/bin/sp", machine(["/home/ada/bin/sp"], ""), "/home/ada/bin/sp"],
  ["~ada does not expand to the home directory", "~ada/sp", machine(["/home/adaada/sp"], ""), undefined],
  ["a missing configured path does not fall back to PATH", "/opt/it/sp", machine(["/a/swarm-plan"], "/a"), undefined],
  ["a configured name is looked up in PATH", "sp-next", machine(["/a/sp-next"], "/a"), "/a/sp-next"],
  ["a missing configured name does not fall back to swarm-plan", "sp-next", machine(["/a/swarm-plan", "/home/ada/.cargo/bin/swarm-plan"], "/a"), undefined],
  ["relative directories in PATH are not searched", "", machine(["swarm-plan", "./swarm-plan", "bin/swarm-plan"], ":.:bin"), undefined],
  ["spaces around a path are ignored", "  /opt/it/sp ", machine(["/opt/it/sp"], ""), "/opt/it/sp"],
  ["Windows: .exe is added, and PATH is split at semicolons", "", machine(["C:\\b\\swarm-plan.exe"], "C:\\a;C:\\b", true), "C:\\b\\swarm-plan.exe"],
  ["Windows: the extension's own program", "", machine(["C:\\ext\\bin\\swarm-plan.exe"], "C:\\a", true), "C:\\ext\\bin\\swarm-plan.exe"],
  ["Windows: a path without .exe", "C:\\b\\sp", machine(["C:\\b\\sp.exe"], "", true), "C:\\b\\sp.exe"],
  ["Windows: cargo's directory", "", machine(["C:\\Users\\ada\\.cargo\\bin\\swarm-plan.exe"], "", true), "C:\\Users\\ada\\.cargo\\bin\\swarm-plan.exe"],
];

for (const [what, wish, it, file] of cases) {
  test(what, () => {
    const search = find(wish, it);
    assert.equal("file" in search ? search.file : undefined, file);
  });
}

test("the error message explains why the executable was not found", () => {
  const places = (wish: string) => {
    const search = find(wish, machine([], "/a:/b"));
    assert.ok("missing" in search);
    return search.missing;
  };
  assert.deepEqual(places("").slice(0, 3), ["/a", "/b", "/home/ada/.cargo/bin"]);
  assert.match(missing("", places("")), /^Stack files are not checked, because swarm-plan is not installed/);
  assert.match(missing("/opt/sp", places("/opt/sp")), /is \/opt\/sp, but there is no executable there/);
  assert.match(missing("~/sp", places("~/sp")), /is \/home\/ada\/sp,/);
  assert.match(missing("sp", places("sp")), /is sp, but no directory in PATH/);
});
