// Commands that install swarm-plan with npm or pip, for extension packages that do not include the binary.

import * as path from "node:path";

/** A package manager command that installs swarm-plan into its working directory. */
export interface Way {
  readonly tool: string;
  readonly args: readonly string[];
  /** The path of the installed binary, relative to that directory and without `.exe`. */
  readonly file: string;
}

/**
 * Returns the commands that install a version of swarm-plan, in order of preference. Arguments must not
 * contain spaces, because on Windows they are passed to a shell unquoted.
 */
export function ways(version: string, platform: string, processor: string): readonly Way[] {
  const windows = platform === "win32";
  const own = `@swarm-plan/${platform}-${processor}`;
  const npm = ["install", "--prefix", ".", "--no-save", "--no-audit", "--no-fund", "--ignore-scripts", `${own}@${version}`];
  const pip = ["-m", "pip", "install", "--target", ".", "--upgrade", "--no-deps", "--only-binary", ":all:", `swarm-plan==${version}`];
  return [
    { tool: "npm", args: npm, file: path.join("node_modules", own, "swarm-plan") },
    { tool: windows ? "python" : "python3", args: pip, file: path.join("bin", "swarm-plan") },
  ];
}
