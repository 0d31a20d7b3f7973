// Runs swarm-plan and package managers, and captures their output.

import { execFile } from "node:child_process";
import { accessSync, constants, mkdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import type { Way } from "./install.ts";
import { hasReport } from "./page.ts";
import type { Machine } from "./program.ts";

/** The timeout for a command, in milliseconds. */
const PATIENCE = 120_000;

/** The result of a command: an HTML report or an error message. */
export type Result = { readonly page: string } | { readonly refusal: string };

/** The real system, without the paths of the extension's own binaries. */
export const machine: Omit<Machine, "own"> = {
  windows: process.platform === "win32",
  home: homedir(),
  environment: process.env,
  runs(file) {
    try {
      accessSync(file, constants.X_OK);
      return statSync(file).isFile();
    } catch {
      return false;
    }
  },
};

/** Returns the version of the executable, or an error message if it is not swarm-plan. */
export async function version(program: string): Promise<{ version: string } | { refusal: string }> {
  const { out, error } = await execute(program, ["--version"], homedir());
  const found = /^swarm-plan (\S+)/.exec(out)?.[1];
  return found ? { version: found } : { refusal: error.trim() || `${program} is not swarm-plan` };
}

/** Runs a command that prints an HTML report. Exit code 1 only means that there are findings, so it is accepted. */
export async function pageOf(program: string, args: readonly string[], folder: string): Promise<Result> {
  const { code, out, error } = await execute(program, args, folder);
  const ended = code === 0 || code === 1;
  if (ended && hasReport(out)) return { page: out };
  return { refusal: error.trim() || `swarm-plan ended with ${code ?? "a signal"} and printed nothing` };
}

/** Tries each install command in `folder`. Returns `undefined` once one succeeds, or their errors if all fail. */
export async function install(ways: readonly Way[], folder: string): Promise<string | undefined> {
  mkdirSync(folder, { recursive: true });
  const refusals: string[] = [];
  for (const { tool, args } of ways) {
    // On Windows, npm is a batch script, so it needs a shell.
    const { code, error } = await execute(tool, args, folder, machine.windows);
    if (code === 0) return undefined;
    refusals.push(`${tool} ${args.join(" ")}\n${error.trim()}`);
  }
  return refusals.join("\n");
}

function execute(
  program: string,
  args: readonly string[],
  folder: string,
  shell = false,
): Promise<{ code: number | undefined; out: string; error: string }> {
  const environment = { ...process.env, NO_COLOR: "1" };
  const options = { cwd: folder, env: environment, timeout: PATIENCE, maxBuffer: 256 << 20, windowsHide: true, shell };
  return new Promise((resolve) => {
    const child = execFile(program, args, options, (failure, out, error) => {
      const code = failure === null ? 0 : typeof failure.code === "number" ? failure.code : undefined;
      const why = failure?.killed ? `swarm-plan took longer than ${PATIENCE / 1000} s` : (failure?.message ?? "");
      resolve({ code, out, error: error || (code === undefined ? why : "") });
    });
    child.stdin?.end();
  });
}
