// Builds swarm-plan.vsix. For each npm platform package in the arguments, also builds a .vsix that includes its binary.
//
//     node package.mjs dist/npm-swarm-plan-linux-x64-0.1.0.tgz …

import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync } from "node:fs";

/** Maps a platform to the other VS Code targets that can run the same binary. */
const SAME = { "linux-x64": ["alpine-x64"], "linux-arm64": ["alpine-arm64"], "win32-x64": ["win32-arm64"] };

function vsce(...more) {
  const options = ["--no-dependencies", "--allow-missing-repository", "--skip-license", ...more];
  execFileSync(process.execPath, ["node_modules/@vscode/vsce/vsce", "package", ...options], { stdio: "inherit" });
}

const clean = () => rmSync("bin", { recursive: true, force: true });
clean();
vsce("--out", "swarm-plan.vsix");
for (const archive of process.argv.slice(2)) {
  const platform = /npm-swarm-plan-([a-z0-9]+-[a-z0-9]+)-[^/]*\.tgz$/.exec(archive)?.[1];
  if (platform === undefined) throw new Error(`${archive} is not the npm package of a platform`);
  const program = platform.startsWith("win32") ? "swarm-plan.exe" : "swarm-plan";
  mkdirSync("bin");
  execFileSync("tar", ["-xmzf", archive, "-C", "bin", "--strip-components=1", `package/${program}`, "package/LICENSES-BUNDLED"]);
  for (const it of [platform, ...(SAME[platform] ?? [])]) vsce("--target", it, "--out", `swarm-plan-${it}.vsix`);
  clean();
}
