// Webview panels that show HTML reports next to the editor. A report is regenerated when a file is saved.

import { randomBytes } from "node:crypto";
import * as path from "node:path";
import { ColorThemeKind, ViewColumn, commands, window, workspace } from "vscode";
import type { Disposable, WebviewPanel } from "vscode";
import { nonce, page } from "./page.ts";
import { readRefusal } from "./refusal.ts";
import * as run from "./run.ts";

/** The title of a report and the command that generates it. */
export interface Order {
  readonly title: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly folder: string;
}

export class Panels implements Disposable {
  private readonly shown = new Map<string, Panel>();

  /** Shows a report, reusing its panel if one is already open. */
  async show(order: Order): Promise<void> {
    const key = JSON.stringify([order.folder, order.args]);
    const known = this.shown.get(key);
    if (known) return known.again(true);
    const result = await window.withProgress({ location: { viewId: "workbench.view.explorer" }, title: order.title }, () => make(order));
    if ("refusal" in result) return complain(result.refusal);
    const panel = new Panel(order, result.page, () => this.shown.delete(key));
    this.shown.set(key, panel);
  }

  dispose(): void {
    for (const it of this.shown.values()) it.close();
  }
}

class Panel {
  private readonly view: WebviewPanel;
  private readonly watching: Disposable[];
  /** The number of the latest refresh. Results of earlier refreshes are discarded. */
  private round = 0;

  constructor(private readonly order: Order, private html: string, gone: () => void) {
    const place = { viewColumn: ViewColumn.Beside, preserveFocus: true };
    this.view = window.createWebviewPanel("swarm-plan", order.title, place, {
      enableScripts: true,
      enableFindWidget: true,
      localResourceRoots: [],
      retainContextWhenHidden: true,
    });
    this.watching = [
      workspace.onDidSaveTextDocument((it) => {
        if (/\.(ya?ml|toml|env|json)$|^\.env/.test(path.basename(it.fileName))) void this.again(false);
      }),
      window.onDidChangeActiveColorTheme(() => this.draw()),
    ];
    this.view.onDidDispose(() => {
      for (const it of this.watching) it.dispose();
      gone();
    });
    this.draw();
  }

  /** Regenerates the report. If the user `asked` for it, also reveals the panel and shows any error. */
  async again(asked: boolean): Promise<void> {
    const round = ++this.round;
    if (asked) this.view.reveal(undefined, true);
    const result = await make(this.order);
    if (round !== this.round) return;
    if ("refusal" in result) {
      this.view.title = `${this.order.title} (out of date)`;
      if (asked) await complain(result.refusal);
      return;
    }
    this.view.title = this.order.title;
    if (result.page === this.html) return;
    this.html = result.page;
    this.draw();
  }

  close(): void {
    this.view.dispose();
  }

  private draw(): void {
    const kind = window.activeColorTheme.kind;
    const dark = kind === ColorThemeKind.Dark || kind === ColorThemeKind.HighContrast;
    this.view.webview.html = page(this.html, nonce(randomBytes(16)), dark);
  }
}

function make(order: Order): Promise<run.Result> {
  return run.pageOf(order.program, order.args, order.folder);
}

/** Shows why a report failed. If the error suggests `swarm-plan check`, adds a button for the Problems view. */
async function complain(refusal: string): Promise<void> {
  const { text, hasProblems } = readRefusal(refusal);
  const answer = await window.showErrorMessage(text, ...(hasProblems ? ["Show problems"] : []));
  if (answer) await commands.executeCommand("workbench.actions.view.problems");
}
