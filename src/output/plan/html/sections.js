// The parts of the page that need no state of their own. A section is `null` if it has nothing to show.

/** A card with the sign of a `verdict`, unless that is `null`, and its content. */
const verdictCard = (verdict, ...children) => make("header", { class: `card verdict certain ${verdict ?? ""}` },
  verdict && make("span", { class: "sign", "aria-hidden": "true" }, SIGNS[verdict]), make("div", null, children));

/** A finding, with the same text as in the terminal. */
function findingCard(it) {
  const remark = ({ label, text, steps, commands }) => (label === "also"
    ? [make("p", null, make("b", null, "Also:")), make("ul", null, [text, ...commands].map((place) => make("li", null, withCode(place))))]
    : [make("p", null, make("b", null, label === "help" ? "Help: " : "Note: "), withCode(text)),
      ...steps.map((step) => make("p", null, withCode(step))),
      commands.length ? make("pre", { class: "mono" }, commands.join("\n")) : null]);
  return make("div", { class: "card certain finding" },
    make("p", null, make("b", { class: it.severity === "error" ? "bad" : "doubtful" }, it.severity), ": ", withCode(it.message)),
    it.location && make("p", { class: "soft" }, breakable(`${it.location} ${it.rule}`)), it.remarks.map(remark));
}

/** The last line of the terminal, for a page that has more than the plan of one swarm. */
function pageVerdict({ verdict, text }) {
  const header = verdictCard(verdict, make("h1", null, withCode(text)));
  header.id = "verdict";
  return header;
}

/** Returns the first of some `cards`, and folds the rest. */
function foldedCards(cards, noun) {
  const MOST = 5;
  return [cards.slice(0, MOST), folded(cards.slice(MOST), plural(cards.length - MOST, `more ${noun}`))];
}
const folded = (cards, label) => (cards.length ? make("details", { class: "folded" }, make("summary", null, label), cards) : null);

/** The errors of the stacks that Docker rejects. */
const rejectionCards = (errors) => foldedCards(errors.map(findingCard), "error").flat().filter(Boolean);

/** Returns what `plan --down` concludes for the failure `lost` that the reader has chosen, as the verdict of the `page` and the `result` of its swarm. */
const headingsOf = (view, lost) => (lost ? view.scenarioOf(lost).headings : null);

/** The result of a swarm, or that of the failure which the reader has chosen. It can be the heading of the `page`. */
function headline(view, lost, page) {
  const { plan, answer } = view;
  const chosen = headingsOf(view, lost);
  const titled = ({ verdict, text }) => ({ verdict, text: `${plan.labels?.length === 1 ? plan.labels[0] : plan.stack}: ${text}` });
  const { verdict, text } = page.isHeading ? chosen?.page ?? page.summary : titled(chosen?.result ?? answer.result);
  // Only the heading of the page says that all is well. A ✓ below it could contradict a ✗ there.
  const header = verdictCard(!page.isHeading && verdict === "good" ? null : verdict,
    make(page.isHeading ? "h1" : "h2", null, withCode(text)),
    answer.assumed_nodes ? make("p", { class: "soft" }, answer.assumed_nodes) : null,
    answer.after_deploy ? make("p", null, answer.after_deploy) : null);
  header.id = "result";
  return header;
}

/** Returns the `name` and the number of `services` of each stack, sorted by name. Its `verdict` is that of its worst row or finding, if it has one. */
function stacksOf({ plan, answer, service }) {
  const rows = grouped(answer.rows, ([name]) => service(name.text).stack);
  return [...plan.stacks].sort().map((name) => {
    const own = rows.get(name) || [];
    const findings = answer.findings.filter((it) => it.stacks.includes(name));
    const verdicts = [...own.flat().flatMap((it) => [it.verdict, it.mark?.verdict]), ...findings.map((it) => (it.severity === "error" ? "bad" : "doubtful"))];
    return { name, services: own.length, verdict: ["bad", "doubtful"].find((it) => verdicts.includes(it)) };
  });
}

/** Builds the menu of the stacks. Returns its `element` and `show`. Both `select` and `show` take the name of a stack, or `null` for all. */
function buildStackMenu(view, select) {
  // The sign comes last, so that typing a name finds it.
  const options = stacksOf(view).map(({ name, verdict }) => make("option", { value: name }, name, verdict && ` ${SIGNS[verdict]}`));
  const menu = make("select", { id: "stack", onchange: () => select(menu.value || null) }, make("option", { value: "" }, `all ${options.length} stacks`), options);
  const back = make("button", { class: "link", type: "button", onclick: () => select(null) }, "Show all stacks");
  return {
    element: make("div", { class: "bar choice" }, make("label", null, "Stack ", menu), back),
    show(stack) {
      menu.value = stack ?? "";
      back.hidden = stack === null;
    },
  };
}

/** A button for each stack of a large swarm, the worst first. */
function stacksSection(view, select) {
  if (!view.isOverview) return null;
  /** A name with more characters than this gets two columns. */
  const LONG = 15;
  const stacks = grouped(stacksOf(view), (it) => it.verdict);
  const button = ({ name, services, verdict }) => make("button",
    { class: verdict, style: name.length > LONG && "grid-column: span 2", type: "button", "data-stack": name, onclick: () => select(name) },
    make("b", null, verdict && `${SIGNS[verdict]}\u00a0`, breakable(name)), make("span", { class: "soft" }, plural(services, "service")));
  return section({ id: "stacks", title: "Stacks", hint: "choose one for its map and its services", isOpen: true },
    make("div", { class: "stacks certain" }, ["bad", "doubtful", undefined].map((it) => stacks.get(it)?.map(button))));
}

/** The problems of the swarm, with the same text as in the terminal. The findings of other stacks, and the end of a long list, are folded. */
function problemsSection({ answer, stack }) {
  const byOwner = grouped(answer.findings, (it) => stack === null || it.stacks.includes(stack));
  const [cards, others] = [true, false].map((it) => (byOwner.get(it) || []).map(findingCard));
  const count = cards.length + others.length;
  return count ? section({ id: "problems", title: count === 1 ? "Problem" : "Problems", hint: stack && "of the whole swarm", isOpen: true },
    foldedCards(cards, "problem"), folded(others, `${plural(others.length, "finding")} in other stacks`)) : null;
}

/** One fact about a failure, such as `stays down: db`, with its label in bold. */
function factLine({ text, verdict }) {
  const end = text.indexOf(": ") + 1;
  return make("div", { class: `fact certain ${verdict ?? ""}` }, end ? make("b", null, text.slice(0, end)) : null, prose(text.slice(end)));
}

/** A cell of a table from the terminal, with its facts and the problem that marks it. */
const reportCell = ({ text, verdict, facts, mark }) => make("span", null, make("span", { class: verdict && `certain ${verdict}` }, withCode(text)),
  facts.map(factLine), mark && make("div", { class: `certain ${mark.verdict}` }, withCode(mark.text)));

/**
 * The table of the terminal, or the tasks and their nodes after the failure `lost`. The notes are about the whole swarm, so a single
 * stack gets only the usual update method.
 */
function servicesSection({ answer, stack, isLarge, includes, service, named, scenarioOf }, lost) {
  const rows = answer.rows.filter(([name]) => includes(name.text));
  if (!rows.length) return null;
  const heads = answer.heads.map((it) => it.toLowerCase());
  // The order of updates starts anew in each stack, so several stacks get a heading each, as in the terminal.
  const byStack = [...grouped(rows, ([name]) => service(name.text).stack)];
  const hasHeadings = byStack.length > 1;
  /** Lays out the `cells` that each row has after its name. */
  const layOut = (titles, cells) => groupedTable(titles, byStack.map(([own, them]) => [hasHeadings ? own ?? "other services" : null,
    them.map((row) => [named(row[0].text), ...cells(row).map(reportCell)])]));
  function ofDeploy() {
    const notes = (stack === null ? answer.notes : [answer.method].filter(Boolean)).map((it) => make("p", null, withCode(it)));
    return [layOut(heads, (row) => row.slice(1)), notes];
  }
  // No update is simulated on the remaining nodes, so those columns are left out.
  function ofFailure() {
    const hits = new Map(Object.entries(scenarioOf(lost).rows));
    const cells = ([name, tasks, nodes]) => {
      const [tasksAfter, nodesAfter] = hits.get(name.text) ?? [tasks, answer.finished.services.includes(name.text) ? answer.finished.cell : nodes];
      // Without an inventory, the last column has what a service needs from a node.
      return [tasks, tasksAfter, answer.hides_nodes ? nodes : nodesAfter];
    };
    return layOut([heads[0], "tasks before", scenarioName(lost), answer.hides_nodes ? heads[2] : "nodes after"], cells);
  }
  return section({ id: "services", title: "Services", hint: isLarge && `all ${rows.length} in one table`, isOpen: !isLarge }, card(lost ? ofFailure() : ofDeploy()));
}

/**
 * Shows the failure `lost`, or none for `null`, in the section of the `services` and in the `nodes`. The `others` say that they are about
 * all nodes, unless they are about the `remaining` ones. Any section can be `null`.
 */
function showScenario(view, lost, { services, nodes, others, remaining = [] }) {
  services?.lastChild.replaceWith(servicesSection(view, lost).lastChild);
  nodes?.show(lost);
  for (const it of others.filter(Boolean)) {
    const summary = it.firstChild;
    summary.querySelector(".scope")?.remove();
    if (lost) summary.append(make("span", { class: "scope soft" }, remaining.includes(it) ? "\u00a0(on the remaining nodes)" : "\u00a0(with all nodes)"));
  }
}

/** The terminal's table of nodes, which is about the whole swarm. */
function loadSection({ answer: { nodes }, stack }) {
  const MANY_ROWS = 30;
  if (!nodes || stack !== null) return null;
  return section({ id: "load", title: "Load and risks", hint: "how full each node is, and what happens if it fails", isOpen: nodes.rows.length <= MANY_ROWS },
    card(table(nodes.heads.map((it) => it.toLowerCase()), nodes.rows.map((row) => row.map(reportCell))), nodes.notes.map((it) => make("p", null, withCode(it)))));
}

/** The main figures of the whole swarm, after the failure `lost` if there is one. Without an inventory, none is known. */
function tiles({ plan, answer, stack, judgesFailures, scenarioOf }, lost) {
  if (stack !== null || answer.hides_nodes) return null;
  const singles = plan.failures.filter((it) => it.kind === "node");
  const critical = answer.single_points;
  const finishing = plan.update.filter((it) => it.duration_ms !== null).length;
  const { summary } = plan;
  const gone = lost ? plan.quorum.reachable - lost.managers : 0;
  const quorum = lost ? { ...plan.quorum, kept: lost.quorum, reachable: lost.managers, spare: Math.max(0, plan.quorum.spare - gone) } : plan.quorum;
  const { wanted, missing } = lost ? scenarioOf(lost).tasks : { wanted: summary.tasks, missing: summary.pending };
  /** `color` is `bad` for a problem that fails the plan, and `doubtful` for a risk. */
  const tile = (value, label, color) => make("div", { class: "card tile" }, make("b", { class: color }, value), make("span", { class: "soft" }, label));
  return make("div", { class: "tiles" },
    tile(`${wanted - missing} of ${wanted}`, "tasks have a node", missing > 0 && "bad"),
    critical && singles.length ? tile(critical.count ? `${critical.count} of ${plural(singles.length, "node")}` : "No node",
      [critical.count > 1 ? "are single points of failure" : "is a single point of failure", critical.names && prose(`: ${critical.names}`)], critical.count > 0 && "doubtful") : null,
    judgesFailures && quorum.managers.length && quorum.kept ? tile(plural(quorum.managers.length - gone, "manager"),
      `the quorum tolerates ${quorum.spare ? plural(quorum.spare, "failure") : "no failure"}`, quorum.spare === 0 && "doubtful") : null,
    !plan.assumed_nodes && quorum.managers.length && !quorum.kept ? tile("No quorum", `${quorum.reachable} of ${plural(quorum.managers.length, "manager")} reachable`, "bad") : null,
    // The updates of a scenario that the reader chooses are not simulated.
    plan.update.length && (!lost || plan.what_if) && !answer.findings.some((it) => it.severity === "error") ? tile(`${finishing} of ${plan.update.length}`, "updates can finish", finishing < plan.update.length && "bad") : null);
}

/** The result of every filter on every node, for the tasks that stay pending. Services with the same results share a card. */
function pendingSection({ plan, isLarge, own, named, FAULT }) {
  const MOST_NAMES = 20;
  const FILTERS = ["ready", "resources", "plugins", "constraints", "platform", "host-ports", "max-replicas", "volumes"];
  const pending = own(plan.pending);
  if (!pending.length) return null;
  const causes = [...grouped(pending, (it) => JSON.stringify(it.reasons)).values()];
  return section({ id: "pending", title: "Why tasks are pending", hint: plural(pending.length, "service"), isOpen: !isLarge }, causes.map((them) => {
    const [it] = them;
    const names = them.slice(0, MOST_NAMES).map(({ service }, at) => [at ? ", " : null, named(service)]);
    const tasks = them.reduce((sum, { tasks }) => sum + tasks, 0);
    const messages = new Set(them.flatMap(({ messages }) => messages).map(({ text }) => text));
    const shown = FILTERS.filter((filter) => it.reasons.some((reason) => reason.refusals.some((refusal) => refusal.filter === filter)));
    const passed = FILTERS.filter((filter) => !shown.includes(filter));
    const row = (reason) => [few(reason.nodes), ...shown.map((filter) => {
      const refusal = reason.refusals.find((refusal) => refusal.filter === filter);
      if (!refusal) return make("td", { class: "soft" }, "passes");
      return make("td", { class: refusal === reason.refusals[0] ? "first" : null }, make("b", { class: "bad" }, FAULT), " ", withCode(refusal.lacks.join("; ")));
    })];
    return make("div", { class: "card", "data-pending": them.map(({ service }) => service).join(" ") },
      make("h3", null, names, them.length > MOST_NAMES ? ` and ${them.length - MOST_NAMES} more` : null, " ", make("span", { class: "bad" }, `${plural(tasks, "task")} pending`)),
      make("p", { class: "soft" }, "Docker reports:"),
      [...messages].map((text) => make("p", { class: "swarm mono" }, text)),
      table(["nodes", ...shown], it.reasons.map(row)),
      make("p", { class: "legend" }, "Swarm applies the filters from left to right. It counts each node only for the first filter that rejects it, which is marked. ",
        passed.length ? `All nodes pass: ${passed.join(", ")}.` : ""));
  }));
}

function placementSection({ services, named }) {
  const row = (it) => {
    const { nano_cpus, memory_bytes } = it.reservations;
    const reserves = [nano_cpus ? `${cpus(nano_cpus)} CPU${nano_cpus === 1e9 ? "" : "s"}` : null, memory_bytes ? memory(memory_bytes) : null].filter(Boolean).join(", ");
    const notes = [it.mode !== "replicated" && it.mode, it.key === null && `already runs, with ${it.placed} of ${plural(it.wanted, "task")}`, it.varies && "other nodes are as good"];
    return [named(it.name), it.why?.text && withCode(it.why.text), reserves, notes.filter(Boolean).join("; ")];
  };
  return services.length ? section({ id: "placement", title: "Placement", hint: "why each service runs where it does" },
    card(table(["service", "reason", "each task reserves", "notes"], services.map(row)))) : null;
}

function addressesSection({ plan }) {
  const row = (it) => {
    const [over, short] = [it.size !== null && it.used > it.size, it.size !== null && it.used_in_update > it.size];
    return [breakable(it.network), make("span", { class: over ? "bad" : null }, String(it.used)), make("span", { class: short ? "doubtful" : null }, String(it.used_in_update)),
      it.size === null ? "?" : String(it.size), over ? "tasks stay in the state New: use a larger subnet" : short ? "an update waits for addresses: use a larger subnet" : ""];
  };
  return plan.addresses.length ? section({ id: "addresses", title: "Addresses", hint: "how full the networks of the swarm are" },
    card(table(["network", "addresses used", "during an update", "available", "problem"], plan.addresses.map(row)))) : null;
}

function capacitySection({ plan, own, named }) {
  const rows = own(plan.capacity).map((it) =>
    [named(it.service), it.more === null ? "no limit" : String(it.more), it.limits.length ? withCode(it.limits.map((limit) => limit.what).join("; ")) : null]);
  if (!hasQuorum(plan)) return section({ id: "room", title: "Capacity", hint: "no quorum" }, card("Without a quorum, no more tasks can be deployed."));
  return rows.length ? section({ id: "room", title: "Capacity", hint: "how many more tasks fit" }, card(table(["service", "more tasks", "limit"], rows))) : null;
}

function quorumSection({ plan, judgesFailures }) {
  const { managers, reachable, needed, spare, kept, warnings } = plan.quorum;
  if (!judgesFailures || !managers.length) return null;
  const hint = make("span", { class: !kept ? "bad" : !spare && "doubtful" }, !kept ? "Swarm will reject every change" : `tolerates ${spare ? plural(spare, "failure") : "no failure"}`);
  return section({ id: "quorum", title: "Quorum", hint, isOpen: warnings.length > 0 }, card(
    make("p", null, `${plural(managers.length, "manager")}${reachable < managers.length ? `, ${reachable} reachable` : ""}, quorum ${needed}`),
    make("p", { class: "soft" }, managers.join(", ")), warnings.map((it) => make("p", { class: "doubtful" }, withCode(it)))));
}
