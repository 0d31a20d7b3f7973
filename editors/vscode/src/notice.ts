// A notification that the extension can close when it no longer applies, which `showErrorMessage` does not allow.

import { ProgressLocation, commands, window } from "vscode";

/** An action that a notification offers to fix the problem. */
export interface Remedy {
  readonly title: string;
  readonly command: string;
  readonly args?: readonly unknown[];
}

export class Notice {
  private close: () => void = () => {};

  /** Shows a message with a button and a link, replacing the previous one. */
  show(text: string, button: Remedy, link: Remedy): void {
    this.hide();
    const options = {
      location: ProgressLocation.Notification,
      title: `${text} [${link.title}](command:${link.command})`,
      // VS Code accepts a button label here, although the type only allows a boolean, for a "Cancel" button.
      cancellable: button.title as unknown as boolean,
    };
    void window.withProgress(options, (progress, clicked) => {
      // Reporting progress stops the endless animation of the progress bar.
      progress.report({ increment: 0 });
      clicked.onCancellationRequested(() => {
        this.hide();
        void commands.executeCommand(button.command, ...(button.args ?? []));
      });
      return new Promise<void>((done) => { this.close = done; });
    });
  }

  hide(): void {
    this.close();
  }
}
