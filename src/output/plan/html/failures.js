// What the failure of nodes does to the services that are shown, and to those that they need.

/** Names a failure as a scenario, such as `without w1` or `if w1 is drained`. */
const scenarioName = (failure) => `${failure.kind === "asked" ? "if" : "without"} ${failure.lost}`;

/** Whether a task of a failed node runs again with its data, or is no longer needed. */
const recovers = (move) => ["moved", "gone"].includes(move.outcome) && move.left_behind.length === 0;

/** Returns whether the shown services survive a failure, and its result as `text`. The plan's own text names every service of the swarm. */
function resultOf({ stack, isLarge, ownAndNeeded, short }, failure) {
  if (stack === null && !isLarge) return failure;
  const services = [...grouped(ownAndNeeded(failure.moves), (it) => it.service)];
  const outcome = ([, moves]) => {
    const lost = moves.filter((it) => !recovers(it));
    if (lost.length) return lost.every((it) => it.outcome === "moved") ? "replaced without the data" : "not replaced";
    return moves.some((it) => it.outcome === "moved") ? "replaced on other nodes" : "stopped with the node";
  };
  const WORST_FIRST = ["not replaced", "replaced without the data", "replaced on other nodes", "stopped with the node"];
  const groups = [...grouped(services, outcome)].sort(([one], [other]) => WORST_FIRST.indexOf(one) - WORST_FIRST.indexOf(other));
  const clauses = groups.map(([text, them]) => `${text}: ${few(them.map(([name]) => short(name)), 4)}`);
  return {
    survived: failure.survived || (stack !== null && failure.quorum && ownAndNeeded(failure.moves).every(recovers) && ownAndNeeded(failure.services).every((it) => it.after > 0)),
    text: [...(failure.quorum ? [] : ["no quorum"]), ...clauses].join("; ") || "no task is affected",
  };
}

/**
 * Describes the chosen failure, with a row for each service that it hits. `restore` ends the scenario, or is `null` if nothing can.
 * Only problems get a sign, because the page's verdict can be a ✗ even if these tasks recover.
 */
function failureCard(view, failure, restore) {
  const { ownAndNeeded, named, shown, faultSign, FAULT, answer: { scope } } = view;
  const [MOST_SERVICES, MOST_TASKS] = [200, 20];
  const outcomes = {
    moved: (it) => `${it.from} → ${it.to}`,
    pending: (it) => `will stay pending: ${it.message}`,
    "no-quorum": () => "will not be replaced: the managers have no quorum",
    "not-restarted": () => "will not be replaced: its restart policy does not start a new task",
    gone: () => "will stop with the node",
    "not-moved": (it) => `will not be replaced until ${it.from} returns, because jobs do not move`,
  };
  const task = (it) => make("p", null, breakable(it.slot === null ? shown(it.service) : `${shown(it.service)}.${it.slot}`), " ", recovers(it) ? null : [faultSign(), " "], outcomes[it.outcome](it),
    it.left_behind.length ? breakable(`; its data stays on ${it.from}: ${it.left_behind.join(", ")}`) : null);
  const hits = new Map(failure.services.map((it) => [it.service, it]));
  const counts = (it) => (it ? [String(it.before), make("span", { class: it.at_once < it.before && "doubtful" }, String(it.at_once)),
    make("span", { class: it.after < it.before ? "bad" : "good" }, String(it.after))] : ["", "", ""]);
  const services = [...grouped(ownAndNeeded(failure.moves), (it) => it.service)];
  const rows = services.slice(0, MOST_SERVICES).map(([name, moves]) =>
    [named(name), ...counts(hits.get(name)), [moves.slice(0, MOST_TASKS).map(task), andMore(moves.length - MOST_TASKS)]]);
  const list = rows.length ? [table(["service", "running before", "after the failure", "after the recovery", "tasks"], rows), andMore(services.length - rows.length)] : null;
  const { survived, text } = resultOf(view, failure);
  const verdict = survived ? "" : "bad";
  return make("div", { class: `card told ${verdict}`, "data-lost": failure.lost },
    make("header", null,
      make("h3", { class: verdict }, survived ? null : `${FAULT} `, `${failure.kind === "asked" ? "If" : "Without"} ${failure.lost}`, view.stack && prose(`, for ${view.stack} and what it needs`),
        scope && prose(`, for the tasks of ${scope}`)),
      restore && make("button", { class: "small", type: "button", onclick: restore }, "bring it back (Esc)")),
    make("p", null, withCode(text)),
    view.stack === null ? make("div", { class: "effect" }, view.answer.effects[failure.lost].facts.map((text) => factLine({ text }))) : null,
    scope && make("p", { class: "soft" }, withCode("This leaves out what they need from other stacks, such as a proxy. `swarm-plan plan` covers that.")),
    list && view.isLarge ? make("details", null, make("summary", null, plural(services.length, "service")), list) : list,
    make("p", { class: "legend" }, "Swarm notices the failure after about 15s. It does not move tasks back when the node returns."));
}

/** The table of all failures, in which those with the same result share a row. Only problems get a sign. `show` makes one the scenario. */
function failuresSection(view, show) {
  const { plan, ownAndNeeded, faultSign } = view;
  const MOST = 60;
  const relevant = plan.failures.filter((it) => {
    if (it.kind === "node") return ownAndNeeded(it.moves).length > 0 || !it.quorum || plan.quorum.managers.includes(it.nodes[0]);
    return it.kind !== "managers" || !it.quorum || !it.survived;
  });
  if (!view.judgesFailures || !relevant.length) return null;
  const results = relevant.map((failure) => ({ failure, ...resultOf(view, failure) }));
  const rows = [...grouped(results, (it) => `${it.survived}\n${it.text}`).values()].sort(([one], [other]) => one.survived - other.survived);
  const link = ({ failure }, at) => [at ? ", " : null, view.failures.includes(failure)
    ? make("button", { class: "link", type: "button", onclick: () => show(failure) }, breakable(failure.lost)) : breakable(failure.lost)];
  const row = (them) => [make("th", { scope: "row", class: "many" }, them.slice(0, 4).map(link), them.length > 4 ? ` and ${them.length - 4} more` : null),
    [them[0].survived ? null : [faultSign(), " "], withCode(them[0].text)]];
  return section({ id: "losses", title: "Failures", hint: `what ${view.answer.scope ? `tasks of ${view.answer.scope} recover` : "recovers"} if nodes fail` },
    card(table(["if this fails", "result"], rows.slice(0, MOST).map(row)), andMore(Math.max(0, rows.length - MOST) + plan.failures_left_out)));
}
