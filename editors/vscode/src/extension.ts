// The entry point of the extension: starts the language server, and registers the commands.

import * as path from "node:path";
import { Uri, commands, window, workspace } from "vscode";
import type { ExtensionContext } from "vscode";
import { Panels } from "./panel.ts";
import { Server } from "./server.ts";
import { diffArguments, planArguments } from "./stack.ts";
import type { Other } from "./stack.ts";
import { subject } from "./workspace.ts";
import type { Subject } from "./workspace.ts";

let server: Server | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  const own = new Server(context);
  server = own;
  const panels = new Panels();
  const add = (name: string, work: (uri?: Uri, more?: unknown) => unknown) =>
    context.subscriptions.push(commands.registerCommand(`swarm-plan.${name}`, (it: unknown, more: unknown) => work(uri(it), more)));
  add("plan", (it) => plan(own, panels, it));
  add("diff", (it, baseline) => diff(own, panels, it, otherOfLens(baseline)));
  add("restart", () => own.restart());
  add("output", () => own.reveal());
  add("choose", () => own.choose());
  add("install", () => own.install());
  add("menu", menu);
  context.subscriptions.push(
    own,
    panels,
    workspace.onDidChangeConfiguration((it) => {
      if (["path", "settings"].some((key) => it.affectsConfiguration(`swarm-plan.${key}`))) void own.restart();
    }),
    workspace.onDidGrantWorkspaceTrust(() => void own.restart()),
  );
  await own.restart();
}

export async function deactivate(): Promise<void> {
  await server?.stop();
}

/** Converts a command's argument to a URI. Menus pass a `Uri`, and the language server passes a string. */
function uri(it: unknown): Uri | undefined {
  return it instanceof Uri ? it : typeof it === "string" ? Uri.parse(it) : undefined;
}

async function plan(server: Server, panels: Panels, uri: Uri | undefined): Promise<void> {
  const [program, it] = [await server.program(), await subject(uri)];
  if (program === undefined || it === undefined) return;
  const args = planArguments(it);
  await panels.show({ title: `Plan of ${name(it)}`, program, args, folder: it.folder });
}

/** Returns what a code lens has compared with. A menu passes other arguments, so the user is asked. */
function otherOfLens(baseline: unknown): Other | undefined {
  if (baseline === "swarm") return { kind: "swarm" };
  return baseline === "commit" && workspace.isTrusted ? { kind: "revision", revision: "HEAD" } : undefined;
}

async function diff(server: Server, panels: Panels, uri: Uri | undefined, known: Other | undefined): Promise<void> {
  const [program, it] = [await server.program(), await subject(uri)];
  if (program === undefined || it === undefined) return;
  const other = known ?? (await otherOf(it));
  if (other === undefined) return;
  const args = diffArguments(it, other);
  await panels.show({ title: `Diff of ${name(it)}`, program, args, folder: it.folder });
}

async function otherOf(it: Subject): Promise<Other | undefined> {
  const git = workspace.isTrusted;
  const items = [
    ...(git ? [{ label: "The last commit", description: "HEAD", as: "head" }, { label: "Another revision…", description: "a Git revision", as: "revision" }] : []),
    { label: "A snapshot…", description: "a file from swarm-plan snapshot", as: "snapshot" },
    { label: "The running swarm", description: "changes nothing", as: "swarm" },
  ];
  const answer = await window.showQuickPick(items, { placeHolder: "Compare with" });
  switch (answer?.as) {
    case "head":
      return { kind: "revision", revision: "HEAD" };
    case "revision": {
      const revision = (await window.showInputBox({ prompt: "A Git revision, such as main or v1.2" }))?.trim();
      return revision ? { kind: "revision", revision } : undefined;
    }
    case "snapshot": {
      const [file] = (await window.showOpenDialog({ title: "The snapshot", defaultUri: Uri.file(it.folder) })) ?? [];
      return file && { kind: "snapshot", file: file.fsPath };
    }
    case "swarm":
      return { kind: "swarm" };
    default:
      return undefined;
  }
}

function name(it: Subject): string {
  return path.basename(it.file);
}

/** Shows the menu that opens when the status bar item is clicked. */
async function menu(): Promise<void> {
  const items = [
    { label: "$(type-hierarchy-sub) Show plan", command: "swarm-plan.plan" },
    { label: "$(diff) Show diff", command: "swarm-plan.diff" },
    { label: "$(refresh) Restart language server", command: "swarm-plan.restart" },
    { label: "$(output) Show output", command: "swarm-plan.output" },
    { label: "$(gear) Settings", command: "workbench.action.openSettings" },
  ];
  const it = await window.showQuickPick(items, { placeHolder: "Swarm Plan" });
  if (it) await commands.executeCommand(it.command, ...(it.command.startsWith("workbench") ? ["swarm-plan."] : []));
}
