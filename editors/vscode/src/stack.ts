// Builds the command-line arguments for a file. swarm-plan itself finds its stacks, settings and nodes.

import * as path from "node:path";

/** The file that a command is for, and what the user has chosen in the settings of VS Code. All paths are absolute. */
export interface Request {
  /** A stack file, or a settings file, which stands for the stacks of its directory. */
  readonly file: string;
  readonly nodes?: string;
  readonly settings?: string;
}

/** The baseline that a diff compares the stack with. */
export type Other =
  | { readonly kind: "revision"; readonly revision: string }
  | { readonly kind: "snapshot"; readonly file: string }
  | { readonly kind: "swarm" };

export const SETTINGS = "swarm-plan.toml";

/** Returns the arguments that print a plan as HTML. */
export function planArguments(request: Request): string[] {
  return ["plan", ...options(request), "--format", "html"];
}

/** Returns the arguments that print a diff as HTML. */
export function diffArguments(request: Request, other: Other): string[] {
  const by =
    other.kind === "revision" ? ["--git", other.revision]
    : other.kind === "snapshot" ? ["--snapshot", other.file]
    : ["--live"];
  return ["diff", ...options(request), ...by, "--format", "html"];
}

/** Returns the arguments that start the language server. */
export function serverArguments(settings: string | undefined): string[] {
  return settings ? ["lsp", "--settings", settings] : ["lsp"];
}

/** Returns the arguments for a command that runs in the directory of the file. */
function options({ file, nodes, settings }: Request): string[] {
  const name = path.basename(file);
  const isSettings = name === SETTINGS || file === settings;
  return [
    ...(isSettings ? [] : [name.startsWith("-") ? `./${name}` : name]),
    ...(nodes ? ["-n", nodes] : []),
    ...(settings ? ["--settings", settings] : []),
  ];
}
