// Finds the swarm-plan executable, or reports where it was searched for.

import * as path from "node:path";

/** The system information that the search depends on. Tests replace it. */
export interface Machine {
  readonly windows: boolean;
  readonly home: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The paths at which the extension may have bundled or installed a binary. */
  readonly own: readonly string[];
  /** Returns whether the path is an executable file. */
  runs(file: string): boolean;
}

/** The path of the executable, or the locations that were searched if it was not found. */
export type Search = { readonly file: string } | { readonly missing: readonly string[] };

/**
 * Finds the executable. `wish` is the `swarm-plan.path` setting. If it is set, there is no fallback.
 * Otherwise the extension's own binary is preferred, because the two were tested together.
 */
export function find(wish: string, machine: Machine): Search {
  const tools = machine.windows ? path.win32 : path.posix;
  const named = wish.trim().replace(/^~(?=[/\\]|$)/, machine.home);
  const owned = named === "" ? machine.own.flatMap((it) => spelled(it, machine, tools)) : [];
  const own = owned.find((it) => machine.runs(it));
  if (own !== undefined) return { file: own };
  const name = named === "" ? "swarm-plan" : named;
  const isPath = tools.isAbsolute(name) || name.includes("/") || (machine.windows && name.includes("\\"));
  const folders = isPath ? [""] : searched(machine, named === "", tools);
  const places = folders.map((folder) => (folder === "" ? name : tools.join(folder, name)));
  for (const place of places) {
    for (const file of spelled(place, machine, tools)) {
      if (machine.runs(file)) return { file };
    }
  }
  return { missing: isPath ? [name] : folders };
}

/** Returns the directories in `PATH`. `everywhere` adds install directories that a desktop's `PATH` often lacks. */
function searched(machine: Machine, everywhere: boolean, tools: path.PlatformPath): string[] {
  const text = machine.environment["PATH"] ?? machine.environment["Path"] ?? "";
  // Skip relative directories: they resolve into the workspace, whose author could then choose what runs.
  const folders = text.split(tools.delimiter).filter((it) => tools.isAbsolute(it));
  if (everywhere) {
    folders.push(tools.join(machine.home, ".cargo", "bin"));
    if (!machine.windows) {
      folders.push(tools.join(machine.home, ".local", "bin"), "/usr/local/bin", "/opt/homebrew/bin", "/usr/bin");
    }
  }
  return [...new Set(folders)];
}

function spelled(file: string, machine: Machine, tools: path.PlatformPath): string[] {
  return machine.windows && tools.extname(file) === "" ? [`${file}.exe`] : [file];
}

/** Returns the error message for an executable that was not found. */
export function missing(wish: string, places: readonly string[]): string {
  if (wish.trim() !== "") {
    return places.length === 1 && places[0] !== undefined && /[/\\]/.test(wish)
      ? `The setting swarm-plan.path is ${places[0]}, but there is no executable there.`
      : `The setting swarm-plan.path is ${wish.trim()}, but no directory in PATH contains this program.`;
  }
  return "Stack files are not checked, because swarm-plan is not installed.";
}
