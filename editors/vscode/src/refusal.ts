// Turns the reason why a report failed into a notification, which has no line breaks.

/** What a notification says about a failed report. */
export interface Refusal {
  readonly text: string;
  /** Whether the program suggests `swarm-plan check`, whose findings are in the Problems view. */
  readonly hasProblems: boolean;
}

/** A heading, and the first finding below it: its wrapped message, and then its file and line. */
const FIRST_FINDING = /^(?<heading>.+)\n {2}error: (?<message>[^]+?)\n {4}(?<place>.+:\d+)\s+[a-z\d-]+$/m;

/** Reads the standard error of the program. Of a list of findings, it keeps the first. */
export function readRefusal(stderr: string): Refusal {
  const [text = "", suggestion] = stderr.replace(/^swarm-plan: /, "").split(/\n(?=run `swarm-plan check )/);
  const hasProblems = suggestion !== undefined;

  const { heading, message, place } = FIRST_FINDING.exec(text)?.groups ?? {};
  if (message === undefined) return { text, hasProblems };

  return { text: `${heading}: ${message.replace(/\n +/g, " ")} (${place})`, hasProblems };
}
