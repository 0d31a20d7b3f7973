// Turns the reason why a report failed into a notification, which has no line breaks.

/** What a notification says about a failed report. */
export interface Refusal {
  readonly text: string;
  /** Whether the program suggests `swarm-plan check`, whose findings are in the Problems view. */
  readonly hasProblems: boolean;
}

/** The first error: its message, which can be wrapped, and then its file and line after `-->`. */
const FIRST_FINDING = /^error: (?<message>.+(?:\n +(?!-->|= )\S.*)*)(?:\n *--> (?<location>.+?:\d+))?/m;

/** The start of the line that suggests `swarm-plan check`. */
const SUGGESTION = /\n+ *(?=run `swarm-plan check\b)/i;

/** Reads the standard error of the program. Of a list of findings, it keeps the first. */
export function readRefusal(stderr: string): Refusal {
  const [text = "", suggestion] = stderr.replace(/^swarm-plan: /, "").split(SUGGESTION);
  const hasProblems = suggestion !== undefined;

  const { message, location } = FIRST_FINDING.exec(text)?.groups ?? {};
  if (message === undefined) return { text, hasProblems };

  const heading = text.split(/^(?:error|warning): /m)[0]?.trim();
  const sentence = [heading, message].filter(Boolean).join(": ").replace(/\n */g, " ");
  return { text: location === undefined ? sentence : `${sentence} (${location})`, hasProblems };
}
