// Reads `swarm-plan.toml` to find the stacks that a file belongs to, and builds the command-line
// arguments for them.

import * as path from "node:path";
import { parse } from "smol-toml";

/** A stack, as specified on the command line. */
export interface Stack {
  /** The stack's name. If absent, swarm-plan uses its default. */
  readonly name?: string;
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
}

/** The options of a command, other than the stack. */
export interface Request {
  /** The path of the inventory. If absent, swarm-plan takes it from the settings file. */
  readonly nodes?: string;
  /** The settings file to use instead of the nearest one. */
  readonly settings?: string;
  /** The working directory. Stack files under it are passed, and so shown in reports, as relative paths. */
  readonly folder?: string;
}

/** The baseline that a diff compares the stack with. */
export type Other =
  | { readonly kind: "revision"; readonly revision: string }
  | { readonly kind: "snapshot"; readonly file: string }
  | { readonly kind: "swarm" };

/** Returns the content of a file, or `undefined` if it does not exist. */
export type Reader = (file: string) => string | undefined;

/** The parts of a settings file that the extension uses. */
export interface Settings {
  readonly file: string;
  readonly stacks: readonly Stack[];
  /** The absolute path of the inventory. */
  readonly nodes?: string;
}

export const SETTINGS = "swarm-plan.toml";
const INVENTORIES = ["nodes.yml", "nodes.yaml"];

/** Reads the `chosen` settings file, or else the nearest one between `folder` and the repository root. */
export function settings(folder: string, read: Reader, chosen?: string): Settings | undefined {
  const files = chosen ? [chosen] : upward(folder, read).map((it) => path.join(it, SETTINGS));
  for (const file of files) {
    const text = read(file);
    if (text !== undefined) return parsed(file, text);
  }
  return undefined;
}

/** Returns the configured stacks that include the file. If there are none, the file stands for the stacks that deploy it. */
export function stacks(file: string, settings: Settings | undefined): readonly Stack[] {
  const found = settings?.stacks.filter((it) => it.files.includes(file)) ?? [];
  return found.length > 0 ? found : [{ files: [file], envFiles: [] }];
}

/** Returns the path of the nearest `nodes.yml` or `nodes.yaml`. */
export function inventory(folder: string, read: Reader): string | undefined {
  const files = upward(folder, read).flatMap((it) => INVENTORIES.map((name) => path.join(it, name)));
  return files.find((it) => read(it) !== undefined);
}

/** Returns the arguments that print a plan as HTML. */
export function planArguments(stack: Stack, request: Request): string[] {
  return ["plan", ...options(stack, request), "--format", "html"];
}

/** Returns the arguments that print a diff as HTML. */
export function diffArguments(stack: Stack, request: Request, other: Other): string[] {
  const by =
    other.kind === "revision" ? ["--git", other.revision]
    : other.kind === "snapshot" ? ["--snapshot", other.file]
    : ["--live"];
  return ["diff", ...options(stack, request), ...by, "--format", "html"];
}

/** Returns the arguments that start the language server. */
export function serverArguments(settings: string | undefined): string[] {
  return settings ? ["lsp", "--settings", settings] : ["lsp"];
}

function options(stack: Stack, request: Request): string[] {
  // Unlike `-c FILE`, a file alone selects each stack that uses it, with its other files and its variables.
  const isAlone = stack.name === undefined && stack.files.length === 1 && stack.envFiles.length === 0;
  const files = stack.files.map((it) => named(it, request.folder));
  return [
    ...files.flatMap((it) => (isAlone && !it.startsWith("-") ? [it] : ["-c", it])),
    ...(stack.name ? ["-s", stack.name] : []),
    ...stack.envFiles.flatMap((it) => ["--env-file", it]),
    ...(request.nodes ? ["-n", request.nodes] : []),
    ...(request.settings ? ["--settings", request.settings] : []),
  ];
}

function named(file: string, folder: string | undefined): string {
  const isBelow = folder !== undefined && file.startsWith(folder + path.sep);
  return isBelow ? path.relative(folder, file) : file;
}

/** Returns a directory and its ancestors, up to the repository root. */
function upward(folder: string, read: Reader): string[] {
  const folders = [folder];
  for (;;) {
    const last = folders[folders.length - 1] as string;
    const above = path.dirname(last);
    const isRoot = read(path.join(last, ".git", "HEAD")) !== undefined || read(path.join(last, ".git")) !== undefined;
    if (isRoot || above === last) return folders;
    folders.push(above);
  }
}

/** Parses a settings file. Invalid values are ignored, because the language server reports them. */
function parsed(file: string, text: string): Settings {
  const folder = path.dirname(file);
  const texts = (it: unknown) => (Array.isArray(it) ? it.filter((it) => typeof it === "string") : []);
  const paths = (it: unknown) => texts(it).map((it) => path.resolve(folder, it));
  let table: Record<string, unknown>;
  try {
    table = parse(text);
  } catch {
    return { file, stacks: [] };
  }
  const entries: unknown[] = Array.isArray(table["stacks"]) ? table["stacks"] : [];
  const stacks = entries.flatMap((it) => {
    if (typeof it !== "object" || it === null) return [];
    const entry = it as Record<string, unknown>;
    const name = typeof entry["name"] === "string" ? entry["name"] : undefined;
    return [{ name, files: paths(entry["files"]), envFiles: paths(entry["env-files"]) }];
  });
  const nodes = typeof table["nodes"] === "string" ? path.resolve(folder, table["nodes"]) : undefined;
  return { file, stacks, nodes };
}
