// Determines the stack and the inventory that a command applies to, from the active file and the settings.

import { homedir } from "node:os";
import * as path from "node:path";
import { Uri, window, workspace } from "vscode";
import * as run from "./run";
import * as stack from "./stack";

/** Returns a VS Code path setting as an absolute path. Relative paths start at the workspace folder. */
export function configured(key: "nodes" | "settings", uri: Uri | undefined): string | undefined {
  const text = workspace.getConfiguration("swarm-plan", uri).get(key, "").trim();
  if (text === "") return undefined;
  const folder = (uri && workspace.getWorkspaceFolder(uri)) ?? workspace.workspaceFolders?.[0];
  return path.resolve(folder?.uri.fsPath ?? homedir(), text.replace(/^~(?=[/\\]|$)/, homedir()));
}

/** A stack with the working directory and the options to run a command on it. */
export interface Subject {
  readonly folder: string;
  readonly stack: stack.Stack;
  readonly request: stack.Request;
}

/** Returns the stack of a file, by default the active one. If there are several, asks the user to choose. */
export async function subject(uri: Uri | undefined): Promise<Subject | undefined> {
  const it = uri ?? window.activeTextEditor?.document.uri;
  if (it?.scheme !== "file") {
    void window.showErrorMessage("Open a stack file first.");
    return undefined;
  }
  const file = it.fsPath;
  const chosen = configured("settings", it);
  const isSettings = path.basename(file) === stack.SETTINGS || file === chosen;
  const settings = stack.settings(path.dirname(file), run.read, chosen);
  const all = isSettings ? (settings?.stacks ?? []) : stack.stacks(file, settings);
  if (all.length === 0) {
    void window.showErrorMessage(`${path.basename(file)} does not list any stacks. Open a stack file.`);
    return undefined;
  }
  const one = all.length === 1 ? all[0] : await pick(all);
  if (one === undefined || !(await saved(one))) return undefined;
  const folder = path.dirname(one.files[0] ?? file);
  const nodes = configured("nodes", it) ?? (settings?.nodes ? undefined : stack.inventory(folder, run.read));
  return { folder, stack: one, request: { nodes, settings: chosen, folder } };
}

async function pick(stacks: readonly stack.Stack[]): Promise<stack.Stack | undefined> {
  const items = stacks.map((it) => ({
    label: it.name ?? path.basename(it.files[0] ?? ""),
    description: it.files.map((file) => workspace.asRelativePath(file)).join(", "),
    stack: it,
  }));
  return (await window.showQuickPick(items, { placeHolder: "Which stack?" }))?.stack;
}

/** Saves the stack's modified files, because swarm-plan reads them from disk. Returns `false` if that fails. */
async function saved(it: stack.Stack): Promise<boolean> {
  for (const document of workspace.textDocuments) {
    const concerns = it.files.includes(document.uri.fsPath) || it.envFiles.includes(document.uri.fsPath);
    if (concerns && document.isDirty && !(await document.save())) return false;
  }
  return true;
}
