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

/** Whether the managers can accept a change, after `--down` or `--drain` if one is given. */
const hasQuorum = (plan) => plan.quorum.kept && (plan.what_if?.quorum ?? true);

/** Returns the title of the card of a failure. Only a problem gets a sign, because the page's verdict can be a ✗ even if these tasks recover. */
function failureTitle(view, failure) {
  const { survived } = resultOf(view, failure);
  const { fault } = view.scenarioOf(failure);
  return make("h3", { class: !survived && `certain ${fault}` }, survived ? null : `${SIGNS[fault]} `, `${failure.kind === "asked" ? "If" : "Without"} ${failure.lost}`,
    view.stack && prose(`, for ${view.stack} and what it needs`), view.answer.scope && prose(`, for the tasks of ${view.answer.scope}`));
}

/** Returns the lines about the routes, the callers and the ports that a failure affects. A chosen stack gets only its own. */
function failureFacts(view, failure) {
  const { facts, routes, callers } = view.scenarioOf(failure);
  if (view.stack === null) return facts.map((text) => factLine({ text }));

  const addresses = routes.map((it) => view.answer.scenarios.routes[it]).filter(([, service]) => view.includes(service)).map(([address]) => address);
  const lists = [["routes affected", [...new Set(addresses)]], ["also affects", callers.filter(view.includes).map(view.short)]];
  return lists.filter(([, names]) => names.length).map(([label, names]) => factLine({ text: `${label}: ${few(names)}` }));
}

/** Returns the table of the services that a failure hits, or `null` if there are none. */
function hitServices(view, failure) {
  const { ownAndNeeded, named, shown } = view;
  const [MOST_SERVICES, MOST_TASKS] = [200, 20];
  const { hits: texts, fault, drained } = view.scenarioOf(failure);
  const outcomes = {
    moved: (it) => `${it.from} → ${it.to}`,
    pending: (it) => `will stay pending: ${it.message}`,
    "no-quorum": () => "will not be replaced: the managers have no quorum",
    "not-restarted": () => "will not be replaced: its restart policy does not start a new task",
    gone: (it) => (drained.includes(it.from) ? `will stop on ${it.from}` : "will stop with the node"),
    "not-moved": (it) => `will not be replaced until ${it.from} returns, because jobs do not move`,
  };
  const task = (it) => make("p", null, breakable(it.slot === null ? shown(it.service) : `${shown(it.service)}.${it.slot}`), " ",
    recovers(it) ? null : [make("b", { class: `certain ${fault}` }, SIGNS[fault]), " "], outcomes[it.outcome](it),
    it.left_behind.length ? breakable(`; its data stays on ${it.from}: ${it.left_behind.join(", ")}`) : null);
  const effect = (it) => it && [make("p", null, withCode(it.text)), it.sentences.map((text) => make("p", { class: "soft" }, withCode(text)))];
  const hits = new Map(failure.services.map((it) => [it.service, it]));
  const counts = (it, moves) => it && make("span", { class: "unbroken" }, `${it.before} → `, make("span", { class: it.at_once < it.before && "doubtful" }, String(it.at_once)), " → ",
    make("span", { class: it.after === 0 || !moves.every(recovers) ? `certain ${fault}` : it.after === it.before && "good" }, String(it.after)));

  const services = [...grouped(ownAndNeeded(failure.moves), (it) => it.service)];
  if (!services.length) return null;
  const rows = services.slice(0, MOST_SERVICES).map(([name, moves]) =>
    [named(name), effect(texts[name]), counts(hits.get(name), moves), [moves.slice(0, MOST_TASKS).map(task), andMore(moves.length - MOST_TASKS)]]);
  const list = [table(["service", "effect", "running", "tasks"], rows), andMore(services.length - rows.length),
    make("p", { class: "legend" }, "The three numbers are the running tasks before, right afterwards, and after the recovery.")];
  return view.isLarge ? make("details", null, make("summary", null, plural(services.length, "service")), list) : list;
}

/** Lists the services that the plan has elsewhere, but that might be on the lost nodes. */
function possibleServices({ ownAndNeeded, scenarioOf, named, stack }, failure) {
  const FEW = 4;
  const { possible, possible_left_out } = scenarioOf(failure);
  const lines = ownAndNeeded(possible.map(([service, { text }]) => ({ service, text }))).map((it) => make("p", null, named(it.service), " ", prose(`${it.text}.`)));
  const leftOut = stack === null ? possible_left_out : 0;
  if (lines.length <= FEW) return lines;
  return make("details", null, make("summary", null, `${plural(lines.length + leftOut, "other service")} might run there`), lines, andMore(leftOut));
}

/** Describes the chosen failure as `plan --down` does. `restore` ends the scenario, or is `null` if nothing can. */
function failureCard(view, failure, restore) {
  const { fault, warnings, drained } = view.scenarioOf(failure);
  const { survived, text } = resultOf(view, failure);
  const delay = drained.length < failure.nodes.length ? "Swarm notices a failure after about 15s. " : "";
  return make("div", { class: `card told ${survived ? "" : `certain ${fault}`}`, "data-lost": failure.lost, tabindex: -1 },
    make("header", null, failureTitle(view, failure), restore && make("button", { class: "small", type: "button", onclick: restore }, "bring it back (Esc)")),
    make("p", null, withCode(text)),
    make("div", { class: "effect" }, failureFacts(view, failure)),
    view.answer.scope && make("p", { class: "soft" }, withCode("This can miss what they need from other stacks. `swarm-plan plan` covers that.")),
    hitServices(view, failure),
    make("div", { class: "warnings" }, possibleServices(view, failure), warnings.map((it) => make("p", null, withCode(it)))),
    make("p", { class: "legend" }, `${delay}Swarm does not move tasks back when the node returns.`));
}

/** Sums up the chosen failure while its card is out of view. `showCard` goes there, and `restore` ends the scenario. */
function failureSummary(view, failure, showCard, restore) {
  const button = (label, onclick) => make("button", { class: "small", type: "button", onclick }, label);
  const verdict = view.stack === null && view.scenarioOf(failure).headings?.result;
  return [make("header", null, failureTitle(view, failure), make("span", { class: "unbroken" }, button("details", showCard), " ", button("bring it back", restore))),
    make("p", null, withCode((verdict || resultOf(view, failure)).text)), ...failureFacts(view, failure)];
}

/** The table of all failures, in which those with the same result share a row. Only problems get a sign. `show` makes one the scenario. */
function failuresSection(view, show) {
  const { plan, ownAndNeeded, FAULT } = view;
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
    [them[0].survived ? null : [make("b", { class: "bad" }, FAULT), " "], withCode(them[0].text)]];
  return section({ id: "losses", title: "Failures", hint: `what ${view.answer.scope ? `tasks of ${view.answer.scope} recover` : "recovers"} if nodes fail` },
    card(table(["if this fails", "result"], rows.slice(0, MOST).map(row)), andMore(Math.max(0, rows.length - MOST) + plan.failures_left_out)));
}
