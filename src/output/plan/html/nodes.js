/**
 * Builds the section of the nodes and their tasks. `choose` makes a failure the scenario, or ends it for `null`. Returns the
 * `element`, `show`, which draws it for a failure or `null`, and `revealResult`, which goes to the card of that failure.
 */
function buildNodes(view, choose) {
  const { plan, answer, failures, service, own, short, dot, scenarioOf } = view;
  const MOST = 300;
  const stage = make("div", { class: "zones" });
  const tools = make("div", { class: "bar" });
  const nowhere = make("div", null);
  const result = make("div", { "aria-live": "polite" });
  const keyed = new Map(failures.map((it) => [`${it.kind}\n${it.lost}`, it]));
  const failureOf = (kind, name) => keyed.get(`${kind}\n${name}`);
  // Without an inventory, nobody knows where a task runs.
  const placed = answer.hides_nodes ? [] : plan.placement.filter((it) => it.message === null);
  const here = grouped(placed, (it) => it.node);
  /** The scenario, and the one before it. */
  let [lost, previous] = [null, null];
  let wanted = "";
  /** Returns what a click on a button does. Safari doesn't focus a button, but the focus decides what stays in place. */
  const clickFor = (next) => ({ currentTarget }) => {
    currentTarget.focus({ preventScroll: true });
    choose(next());
  };
  const toggle = (failure) => clickFor(() => (lost === failure ? null : failure));
  const summary = floating(make("div", { class: "scenario" }), isResultOutOfView, () => element.querySelector("[aria-pressed=true]"));

  /** Whether the reader sees the nodes of a scenario that they have chosen, but not the start of its card. */
  function isResultOutOfView() {
    const START = 140;
    return Boolean(lost) && !plan.what_if && element.open && isInView(stage) && result.getBoundingClientRect().top > innerHeight - Math.min(START, result.offsetHeight);
  }
  function revealResult() {
    reveal(result);
    result.firstChild.focus({ preventScroll: true });
  }

  /** Shows how much of a resource is reserved, with `more` for the tasks that move here. A bar needs both a size and a reservation. */
  function meter(label, { total, reserved }, more, words) {
    const sum = reserved + more;
    if (answer.hides_nodes || (total === null && sum === 0)) return null;
    const part = (value) => Math.max(0, Math.min(100, (value / total) * 100));
    return [make("span", { class: "amount" }, make("span", null, `${label} reserved`), make("span", null, words(sum, total ?? sum), total === null ? "" : ` of ${words(total, sum)}`)),
      total > 0 && sum > 0 ? make("span", { class: "meter" }, make("i", { class: reserved >= total && "full", style: `width:${part(reserved)}%` }),
        make("i", { class: "more", style: `width:${part(sum) - part(reserved)}%` })) : null];
  }
  /** Returns a chip for each shown service among the tasks, and the number of the other tasks. */
  function chips(tasks, kind, prefix = "") {
    const shown = view.isOverview ? [] : own(tasks);
    const chip = ([name, { length }]) => make("span", { class: `task ${kind}`, style: `--h:${service(name).hue}`, "data-task": name },
      dot(name), make("span", null, prefix, breakableName(short(name)), length > 1 ? ` ×${length}` : ""));
    const rest = tasks.length - shown.length;
    return [[...grouped(shown, (it) => it.service)].map(chip),
      rest ? make("span", { class: "rest soft" }, prefix, plural(rest, "task"), view.isOverview ? "" : " of other stacks") : null];
  }
  function drawNode(node, came) {
    const failure = failureOf("node", node.name);
    const gone = Boolean(lost && lost.nodes.includes(node.name));
    const got = came.get(node.name) || [];
    const off = node.state !== "ready" || node.availability === "drain";
    const isDrained = gone && scenarioOf(lost).drained.includes(node.name);
    const availability = isDrained ? "drain" : node.availability;
    const state = [node.state !== "ready" ? node.state : null, { drain: "drained", pause: "paused" }[availability], gone && !isDrained ? "lost" : null];
    // A job has ended by the time that a node is lost.
    const tasks = (here.get(node.name) || []).filter((it) => !lost || !answer.finished.services.includes(it.service));
    const amount = (it) => (gone ? { ...it, reserved: 0 } : it);
    const more = (field) => got.reduce((sum, it) => sum + service(it.service).reservations[field], 0);
    const asButton = plan.what_if ? null : {
      type: "button", "aria-pressed": String(gone),
      title: failure ? (gone ? "Bring the node back" : `Show the cluster without ${node.name}`) : "The failure of this node is not simulated",
      onclick: clickFor(() => (gone ? null : failure ?? lost)),
    };
    return make(asButton ? "button" : "div", {
      class: `node ${node.role}${off || isDrained ? " off" : ""}${got.length ? " got" : ""}${gone && !isDrained ? " lost" : ""}`, "data-node": node.name, ...asButton,
    }, make("header", null, make("b", null, breakable(node.name)), make("span", { class: "soft" }, node.role),
      state.filter(Boolean).map((it) => make("span", { class: "badge bad" }, it))),
    meter("CPUs", amount(node.nano_cpus), more("nano_cpus"), cpus), meter("memory", amount(node.memory_bytes), more("memory_bytes"), memory),
    Object.entries(node.generic).map(([kind, it]) => meter(kind, amount(it), 0, String)),
    make("span", { class: "chips" }, chips(tasks, gone ? "stopped" : "here"), chips(got, "came", "+ ")));
  }
  /** Gives the focus of a button that was `removed` to its new copy, or else to a node of the scenario that it has ended. */
  function passFocus(removed) {
    const { node, zone } = removed.dataset;
    const nodeName = node ?? previous?.nodes[0];
    const successor = [...stage.querySelectorAll("button")].find((it) => (zone === undefined ? nodeName && it.dataset.node === nodeName : it.dataset.zone === zone));
    (successor ?? element.firstChild).focus({ preventScroll: true });
  }
  function draw() {
    const focused = document.activeElement;
    const hadFocus = element.contains(focused);
    const came = grouped(lost ? lost.moves : [], (it) => it.to);
    let shown = plan.nodes.filter((it) => wanted === "" || it.name.includes(wanted) || (it.zone || "").includes(wanted));
    if (shown.length > MOST && lost) shown = shown.filter((it) => lost.nodes.includes(it.name) || came.has(it.name));
    const hidden = plan.nodes.length - Math.min(MOST, shown.length);
    shown = shown.slice(0, MOST);
    const zones = grouped(shown, (it) => it.zone || "");
    stage.replaceChildren(...[...zones].map(([zone, nodes]) => {
      const failure = failureOf("zone", `zone ${zone}`);
      const gone = Boolean(failure && lost === failure);
      const head = zone === "" ? null : make("header", null, make("b", { class: "name" }, `zone ${zone}`),
        failure ? make("button", { class: "small", type: "button", "aria-pressed": String(gone), "data-zone": zone, onclick: toggle(failure) }, gone ? "bring it back" : "without it") : null);
      return make("div", { class: zone === "" ? "bare" : `zone${gone ? " gone" : ""}`, style: zone === "" ? null : `--nodes:${nodes.length}` }, head,
        make("div", { class: "nodes" }, nodes.map((it) => drawNode(it, came))));
    }));
    if (hidden > 0) stage.append(make("p", { class: "soft bare" }, `${plural(hidden, "node")} not shown`));
    const waiting = plan.placement.filter((it) => it.message !== null && it.node === null);
    const stranded = lost ? lost.moves.filter((it) => it.outcome !== "moved" && it.outcome !== "gone") : [];
    const all = own(waiting.concat(stranded));
    nowhere.replaceChildren(...(all.length ? [make("div", { class: "card nowhere", id: "nowhere" }, make("b", { class: "bad" }, "Without a node"),
      make("div", { class: "chips" }, chips(all, "waits")))] : []));
    result.replaceChildren(...(lost ? [failureCard(view, lost, plan.what_if ? null : () => choose(null))] : []));
    summary.replaceChildren(...(lost && !plan.what_if ? failureSummary(view, lost, revealResult, () => choose(null)) : []));
    if (hadFocus && !focused.isConnected) passFocus(focused);
    for (const it of tools.querySelectorAll("[data-failure]")) it.setAttribute("aria-pressed", String(Boolean(lost && it.getAttribute("data-failure") === lost.lost)));
  }
  // Pairs of managers get buttons only if there are at most three. The failure table lists all.
  const pairs = failures.filter((it) => it.kind === "managers");
  const others = failures.filter((it) => it.kind === "host").concat(pairs.length <= 3 ? pairs : []);
  tools.append(failures.length ? make("span", { class: "soft" }, "Choose a node to see the cluster without it.") : "",
    ...others.map((it) => make("button", { class: "small", type: "button", "aria-pressed": "false", "data-failure": it.lost, onclick: toggle(it) }, scenarioName(it))));
  if (plan.nodes.length > 24) {
    tools.append(make("input", { type: "search", placeholder: "find a node or zone", "aria-label": "find a node or zone", oninput: (event) => { wanted = event.target.value; draw(); } }));
  }
  stage.addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    const at = step && document.activeElement && document.activeElement.matches(".node") ? [...stage.querySelectorAll(".node")] : [];
    const next = at[at.indexOf(document.activeElement) + step];
    if (next) { event.preventDefault(); next.focus(); }
  });
  const notes = [view.whyNoScenario, !view.judgesFailures && answer.about_nodes].filter(Boolean);
  const element = section({ id: "nodes", title: plan.assumed_nodes ? "Assumed nodes" : "Nodes", isOpen: true },
    notes.length ? make("p", { class: "note" }, withCode(notes.join(" "))) : null, tools.children.length ? tools : null, stage, summary, nowhere, result);
  return {
    element,
    revealResult,
    show(failure) {
      [previous, lost] = [lost, failure];
      draw();
    },
  };
}
