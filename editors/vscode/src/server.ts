// Manages the language server: finds the executable, starts and restarts it, and shows its status.

import * as path from "node:path";
import { ConfigurationTarget, ProgressLocation, StatusBarAlignment, ThemeColor, window, workspace } from "vscode";
import type { Disposable, ExtensionContext, LogOutputChannel, StatusBarItem } from "vscode";
import { LanguageClient, RevealOutputChannelOn, State } from "vscode-languageclient/node";
import { ways } from "./install.ts";
import type { Way } from "./install.ts";
import { Notice } from "./notice.ts";
import type { Remedy } from "./notice.ts";
import * as program from "./program.ts";
import * as run from "./run.ts";
import { SETTINGS, serverArguments } from "./stack.ts";
import { configured } from "./workspace.ts";

/** Whether the program can be downloaded from npm and PyPI. `build.mjs` sets it. */
declare const PUBLISHED: boolean;

/** The interval between searches for a missing executable, in milliseconds. */
const PAUSE = 2_000;

const CHOOSE: Remedy = { title: "Choose an executable…", command: "swarm-plan.choose" };
const INSTALL: Remedy = { title: "Install", command: "swarm-plan.install" };
const OUTPUT: Remedy = { title: "Show output", command: "swarm-plan.output" };
const OPEN_SETTINGS: Remedy = { title: "Open settings", command: "workbench.action.openSettings", args: ["swarm-plan.path"] };

export class Server implements Disposable {
  private readonly output: LogOutputChannel = window.createOutputChannel("Swarm Plan", { log: true });
  private readonly status: StatusBarItem = window.createStatusBarItem("swarm-plan", StatusBarAlignment.Right, 100);
  private readonly notice = new Notice();
  private readonly version: string;
  /** The directory into which the extension installs swarm-plan. */
  private readonly storage: string;
  private readonly ways: readonly Way[];
  private readonly machine: program.Machine;
  private client: LanguageClient | undefined;
  private waiting: NodeJS.Timeout | undefined;
  /** The last queued restart. Restarts are chained so that they never overlap. */
  private turn: Promise<void> = Promise.resolve();

  constructor(context: ExtensionContext) {
    this.version = String(context.extension.packageJSON.version);
    this.storage = path.join(context.globalStorageUri.fsPath, this.version);
    this.ways = PUBLISHED ? ways(this.version, process.platform, process.arch) : [];
    const own = [context.asAbsolutePath("bin/swarm-plan"), ...this.ways.map((it) => path.join(this.storage, it.file))];
    this.machine = { ...run.machine, own };
    this.status.name = "Swarm Plan";
    this.status.command = "swarm-plan.menu";
    this.show("$(sync~spin)", "is starting");
    this.status.show();
  }

  /** Returns the path of the executable. If it is missing, notifies the user and polls until it appears. */
  async program(): Promise<string | undefined> {
    const { wish, search } = this.search();
    if ("file" in search) return search.file;
    const text = program.missing(wish, search.missing);
    this.output.error(`${text}\nSearched in:\n  ${search.missing.join("\n  ")}`);
    this.fail(text, wish === "" && PUBLISHED ? INSTALL : OPEN_SETTINGS);
    clearInterval(this.waiting);
    this.waiting = setInterval(() => {
      if ("file" in this.search().search) void this.restart();
    }, PAUSE);
    return undefined;
  }

  /** Starts the server, stopping it first if it is running. */
  restart(): Promise<void> {
    this.turn = this.turn.then(() => this.start()).catch((it: unknown) => this.fail(String(it), OUTPUT));
    return this.turn;
  }

  reveal(): void {
    this.output.show();
  }

  async stop(): Promise<void> {
    const client = this.client;
    this.client = undefined;
    if (client?.needsStop()) await client.stop();
    await client?.dispose();
  }

  dispose(): void {
    clearInterval(this.waiting);
    this.notice.hide();
    this.status.dispose();
    this.output.dispose();
  }

  private async start(): Promise<void> {
    clearInterval(this.waiting);
    this.notice.hide();
    await this.stop();
    this.show("$(sync~spin)", "is starting");
    const file = await this.program();
    if (file === undefined) return;
    const answer = await run.version(file);
    if ("refusal" in answer) return this.fail(answer.refusal, OPEN_SETTINGS);
    this.output.info(`${file}: version ${answer.version}`);
    const args = serverArguments(configured("settings", undefined));
    const files = [{ language: "yaml" }, { language: "dockercompose" }, { pattern: `**/${SETTINGS}` }];
    const client = new LanguageClient(
      "swarm-plan",
      "Swarm Plan",
      { command: file, args },
      {
        documentSelector: files.flatMap((it) => [{ scheme: "file", ...it }, { scheme: "untitled", ...it }]),
        initializationOptions: { ...workspace.getConfiguration("swarm-plan"), commands: ["swarm-plan.plan", "swarm-plan.diff"] },
        synchronize: { configurationSection: "swarm-plan" },
        outputChannel: this.output,
        // Failures appear in the status bar. Opening the output panel would interrupt typing.
        revealOutputChannelOn: RevealOutputChannelOn.Never,
      },
    );
    client.onDidChangeState((it) => {
      if (client !== this.client) return;
      if (it.newState === State.Running) this.show("$(check)", `${answer.version} is running\n${file}`);
      if (it.newState === State.Starting) this.show("$(sync~spin)", "is starting");
      if (it.newState === State.Stopped) this.show("$(error)", "has stopped; see the output", true);
    });
    this.client = client;
    await client.start();
  }

  private search(): { wish: string; search: program.Search } {
    const wish = workspace.getConfiguration("swarm-plan").get("path", "").trim();
    return { wish, search: program.find(wish, this.machine) };
  }

  private show(icon: string, text: string, bad = false): void {
    this.status.text = `${icon} Swarm Plan`;
    this.status.tooltip = `Swarm Plan ${text}`;
    this.status.backgroundColor = bad ? new ThemeColor("statusBarItem.errorBackground") : undefined;
  }

  private fail(text: string, remedy: Remedy): void {
    this.show("$(error)", `does not run: ${text}`, true);
    this.notice.show(text, remedy, CHOOSE);
  }

  /** Installs swarm-plan into the extension's storage directory, and starts the server. */
  async install(): Promise<void> {
    this.notice.hide();
    const options = { location: ProgressLocation.Notification, title: `Installing swarm-plan ${this.version}…` };
    const refusal = await window.withProgress(options, () => run.install(this.ways, this.storage));
    if (refusal === undefined) return this.restart();
    this.output.error(refusal);
    this.fail("swarm-plan could not be installed.", OUTPUT);
  }

  /** Lets the user choose the executable. Updating the setting restarts the server. */
  async choose(): Promise<void> {
    const title = "Select the swarm-plan executable";
    const [file] = (await window.showOpenDialog({ title, openLabel: "Use this executable" })) ?? [];
    if (file === undefined) return;
    await workspace.getConfiguration("swarm-plan").update("path", file.fsPath, ConfigurationTarget.Global);
  }
}
