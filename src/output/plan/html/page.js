// Assembles the page. Its state is in the URL fragment, as in #swarm=2&stack=shop&without=w1 or #update=shop_api&at=16000 or #section=nodes.

/**
 * Builds the sections of a view. `choose` makes a failure the scenario, and `select` shows another stack. Returns the `elements`,
 * `show`, which draws them for a failure or `null`, `showUpdate`, which opens a timeline, and the `closePanel` of the map.
 */
function buildSections(view, choose, select) {
  const map = view.answer.map && buildMap(view, choose, placeTables);
  const nodes = view.plan.nodes.length ? buildNodes(view, choose) : null;
  const updates = buildUpdates(view);
  const [figures, services, load] = [tiles(view, null), servicesSection(view, null), loadSection(view)];
  const first = view.isOverview ? [figures, problemsSection(view), stacksSection(view, select), nodes?.element, map?.element, services]
    : [figures, problemsSection(view), map?.element, services, nodes?.element];
  let areTablesFirst = false;
  /** Moves the two tables above a tall map, where the reader finds them, or back below it. In an overview, the map starts closed. */
  function placeTables(isMapTall) {
    if (view.isOverview || areTablesFirst === isMapTall) return;
    if (isMapTall) map.element.before(...[services, load].filter(Boolean));
    else map.element.after(...[services, nodes?.element, load].filter(Boolean));
    areTablesFirst = isMapTall;
  }
  const pending = pendingSection(view);
  const capacity = capacitySection(view);
  const last = [updates.element, placementSection(view), addressesSection(view), capacity, quorumSection(view)];
  return {
    elements: [...first, load, pending, failuresSection(view, (it) => { choose(it); nodes.revealResult(); }), ...last].filter(Boolean),
    show(lost) {
      figures?.replaceChildren(...tiles(view, lost).children);
      showScenario(view, lost, { services, nodes, others: [load, pending, ...last], remaining: view.plan.what_if ? [updates.element, capacity] : [] });
      map?.show(lost);
    },
    showUpdate: updates.show,
    closePanel: () => Boolean(map?.closePanel()),
  };
}

/** Fills `main` with the plan of one swarm, and the element with its `gaps`. `state` has the parameters of the URL fragment, and `signal` ends the listeners outside `main`.
 * `page` has the `summary` of all swarms, whether this one `isOnlySwarm`, whether its result `isHeading` of the page, and the sentences
 * about `unknown` parts of the link. */
function showPlan(main, plan, answer, gaps, state, signal, page) {
  const whole = viewOf(plan, answer, null);
  let stack = plan.stacks?.includes(state.stack) ? state.stack : null;
  let lost = plan.what_if ?? whole.failures.find((it) => it.lost === state.without) ?? null;
  let sections = null;
  const currentState = () => ({ swarm: state.swarm, stack, without: plan.what_if ? null : lost?.lost });
  const menu = plan.stacks && buildStackMenu(whole, select);
  const footer = make("footer", null, [`swarm-plan ${plan.version}`, page.summary.origin, plan.summary.left_out].filter(Boolean).join(" · "));
  const unknown = [...page.unknown, ...unknownPartsOfLink(whole, state, page.summary.rejected_stacks)];
  const notice = unknown.length ? make("p", { id: "unknown-link", class: "card", role: "status" }, withCode(unknown.join(" "))) : null;
  function draw() {
    for (const it of sections?.elements || []) it.remove();
    sections = buildSections(viewOf(plan, answer, stack), choose, select);
    gaps.before(...sections.elements);
    sections.show(lost);
    menu?.show(stack);
    main.querySelector("#contents")?.remove();
    const isLong = main.offsetHeight > 2 * innerHeight;
    if (isLong) main.querySelector(".section")?.before(contents([...main.querySelectorAll(":scope > .section")], currentState()));
    placePanels();
  }
  function choose(failure) {
    lost = failure;
    remember(currentState(), "replaceState");
    keepInPlace(() => {
      notice?.remove();
      showHeadings();
      sections.show(lost);
    });
    for (const link of main.querySelectorAll("#contents a")) link.href = linkTo(link.dataset.section, currentState());
  }
  function showHeadings() {
    main.querySelector("#result").replaceWith(headline(whole, lost, page));
    // A scenario says nothing about other swarms, so it replaces their verdict only with a worse one.
    const ofScenario = headingsOf(whole, lost)?.page;
    const rank = (it) => ["good", "doubtful", "bad"].indexOf(it.verdict);
    const isShown = ofScenario && (page.isOnlySwarm || rank(ofScenario) > rank(page.summary));
    main.querySelector("#verdict")?.replaceWith(pageVerdict(isShown ? ofScenario : page.summary));
  }
  function select(name) {
    stack = name;
    remember(currentState(), "pushState");
    notice?.remove();
    draw();
    main.scrollIntoView();
    document.getElementById("stack").focus();
  }
  main.classList.toggle("uncertain", answer.fault !== "bad");
  main.append(make("header", { id: "result" }), notice ?? "", menu?.element ?? "", gaps, footer);
  showHeadings();
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !sections.closePanel() && lost && !plan.what_if) choose(null);
  }, { signal });
  matchMedia("print").addEventListener("change", () => sections.show(lost), { signal });
  draw();
  if (notice) {
    notice.scrollIntoView({ block: "nearest" });
    return;
  }
  sections.showUpdate(state.update, Number(state.at) || 0);
  const linked = sections.elements.find((it) => it.matches(".section") && it.id === state.section);
  if (linked) reveal(linked);
}

/**
 * Returns a sentence for each name in the `state` of a link that the plan doesn't have, as after a node was renamed. Docker rejects the
 * stacks with the `rejected` names.
 */
function unknownPartsOfLink({ plan, failures }, { stack, without, update }, rejected) {
  const sentences = [];
  if (stack && !(plan.stacks ?? [plan.stack]).includes(stack)) {
    const shown = plan.stacks ? "all stacks" : plan.stack;
    sentences.push(rejected.includes(stack) ? `Docker rejects the stack \`${stack}\`, so it has no plan. The page shows its errors, and the plan of ${plan.stacks ? "the other stacks" : shown}.`
      : `This plan has no stack \`${stack}\`, so the page shows ${shown}.`);
  }
  if (without && !failures.some((it) => it.lost === without)) {
    const isKnown = plan.nodes.some((it) => it.name === without) || plan.failures.some((it) => it.lost === without);
    const cause = isKnown ? `The failure of \`${without}\` is not a scenario of this page` : `This plan has no node \`${without}\``;
    sentences.push(`${cause}, so the page shows the swarm ${plan.what_if ? scenarioName(plan.what_if) : "without a failure"}.`);
  }
  if (update && !plan.update.some((it) => it.service === update)) {
    const owner = plan.services.some((it) => it.name === update) ? null : rejected.find((it) => update.startsWith(`${it}_`));
    sentences.push(`This plan has no update of \`${update}\`${owner ? `, because Docker rejects the stack \`${owner}\`` : ""}.`);
  }
  return sentences;
}

const linkTo = (section, state) => `#${fragmentOf({ ...state, section })}`;

/** Links to these sections. A link that is copied or opened in another tab keeps the `state` of the page. */
function contents(sections, state) {
  const link = (target) => make("a", {
    class: "link", href: linkTo(target.id, state), "data-section": target.id,
    onclick(event) {
      event.preventDefault();
      reveal(target);
      target.firstChild.focus({ preventScroll: true });
    },
  }, target.querySelector("h2").textContent);
  return make("nav", { id: "contents", class: "bar", "aria-label": "Sections" }, sections.map(link));
}

/** Returns the parameters that have a value, as in a URL. */
const fragmentOf = (state) => new URLSearchParams(Object.entries(state).filter(([, value]) => value !== null && value !== undefined)).toString();

/** Puts the `state` into the URL fragment, with this `method` of the history. */
function remember(state, method) {
  const fragment = fragmentOf(state);
  try { history[method](null, "", fragment ? `#${fragment}` : location.pathname + location.search); } catch { /* Embedded pages have no history. */ }
}

// A printed page has every section. Browsers send `toggle` too late for that.
window.addEventListener("beforeprint", () => {
  const closed = document.querySelectorAll("details:not([open])");
  for (const it of closed) {
    it.open = true;
    it.dispatchEvent(new Event("toggle"));
  }
  window.addEventListener("afterprint", () => { for (const it of closed) it.open = false; }, { once: true });
});

// One swarm is shown at a time: the one that the URL fragment selects, or else the first with the worst verdict.
(() => {
  const read = (id) => JSON.parse(document.getElementById(id).textContent);
  const [swarms, plans, main] = [read("answer"), [read("data")].flat(), document.getElementById("plan")];
  const summary = read("summary");
  const planned = swarms.filter((it) => it.answer);
  // The result of the only swarm is the verdict of the page, unless it leaves out a stack.
  const page = { summary, isOnlySwarm: swarms.length === 1, isHeading: swarms.length === 1 && !summary.rejections.length };
  const top = page.isHeading ? [] : [pageVerdict(summary), ...rejectionCards(summary.rejections)];
  if (!planned.length) {
    main.append(...top, make("footer", null, summary.origin));
    return;
  }
  const worst = ["bad", "doubtful", "good"].map((verdict) => planned.find((it) => it.verdict === verdict)).find(Boolean);
  const numberOf = (swarm) => (swarms.length > 1 ? swarms.indexOf(swarm) + 1 : null);
  // They are part of the document, for readers without scripts.
  const gaps = [...document.querySelectorAll(".gaps")];
  for (const it of gaps) it.remove();
  let listeners = new AbortController();
  function show(state) {
    const swarm = planned.find((it) => it === swarms[state.swarm - 1]) || worst;
    listeners.abort();
    listeners = new AbortController();
    const button = (it) => make("button", { class: "small certain", type: "button", disabled: !it.answer, "aria-current": String(it === swarm),
      onclick: () => { go({ swarm: numberOf(it) }); main.querySelector("[aria-current=true]").focus(); } },
    make("b", { class: it.verdict }, SIGNS[it.verdict]), ` ${it.name}${it.answer ? "" : ": cannot be deployed"}`);
    main.replaceChildren(...top, ...(swarms.length > 1 ? [make("nav", { class: "bar" }, `${swarms.length} swarms:`, swarms.map(button))] : []));
    const index = planned.indexOf(swarm);
    const linked = swarms[state.swarm - 1];
    const cause = linked ? `Docker rejects ${linked.name}, so its swarm has no plan. The page` : `This page has no plan of a swarm \`${state.swarm}\`, so it`;
    const unknown = state.swarm && swarm !== linked ? [`${cause} shows that of ${swarm.name}.`] : [];
    showPlan(main, plans[index], swarm.answer, gaps[index], { ...state, swarm: numberOf(swarm) }, listeners.signal, { ...page, unknown });
  }
  function go(state) {
    remember(state, "pushState");
    show(state);
  }
  const follow = () => show(Object.fromEntries(new URLSearchParams(location.hash.slice(1))));
  window.addEventListener("hashchange", follow);
  follow();
})();
