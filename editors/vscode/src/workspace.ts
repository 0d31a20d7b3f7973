// Determines the file that a command applies to, and the options from the settings of VS Code.

import { homedir } from "node:os";
import * as path from "node:path";
import { Uri, window, workspace } from "vscode";
import type { Request } from "./stack.ts";

/** Returns a VS Code path setting as an absolute path. Relative paths start at the workspace folder. */
export function configured(key: "nodes" | "settings", uri: Uri | undefined): string | undefined {
  const text = workspace.getConfiguration("swarm-plan", uri).get(key, "").trim();
  if (text === "") return undefined;
  const folder = (uri && workspace.getWorkspaceFolder(uri)) ?? workspace.workspaceFolders?.[0];
  return path.resolve(folder?.uri.fsPath ?? homedir(), text.replace(/^~(?=[/\\]|$)/, homedir()));
}

/** A request with its working directory. */
export interface Subject extends Request {
  readonly folder: string;
}

/** Returns the request for a file, by default the active one. Saves all files, because swarm-plan reads the disk. */
export async function subject(uri: Uri | undefined): Promise<Subject | undefined> {
  const it = uri ?? window.activeTextEditor?.document.uri;
  if (it?.scheme !== "file") {
    void window.showErrorMessage("Open a stack file first.");
    return undefined;
  }
  await workspace.saveAll(false);
  const file = it.fsPath;
  return { file, folder: path.dirname(file), nodes: configured("nodes", it), settings: configured("settings", it) };
}
