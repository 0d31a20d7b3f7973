// Adds the plan of each stack to the page of a diff: the timeline, and the nodes after the deploy.

/** The updates that this deploy starts. The simulation assumes that new tasks work, so the `failing` services are only named. */
function timelineSection(view, restarting, failing) {
  // If a service has an unknown value, the plan has its update only as the next one.
  const update = view.plan.update.filter((it) => restarting.includes(it.service) && !failing.includes(it.service)).map((it) => ({ ...it, deploy: true }));
  const { element } = buildUpdates({ ...view, plan: { ...view.plan, update } });
  if (!update.length || !element) return null;
  element.open = true;
  element.querySelector("h2").textContent = "Timeline";
  const names = restarting.filter((it) => failing.includes(it));
  if (names.length) element.firstChild.after(make("p", { class: "note bad" }, `Not shown, because the update will fail: ${few(names.map(view.shown))}`));
  return element;
}

/** The other sections of the plan, folded into one. */
function outcomeSection(view, stops) {
  // The other stacks of the swarm have sections of their own, so their tasks are only counted.
  const isOwn = (name) => view.service(name).key !== null;
  const alone = { ...view, services: view.services.filter((it) => isOwn(it.name)), own: (items) => items.filter((it) => isOwn(it.service)) };
  const nodes = view.plan.nodes.length ? buildNodes(alone, choose) : null;
  const [services, pending] = [servicesSection(view, null), pendingSection(view)];
  const last = [placementSection(alone), addressesSection(view), capacitySection(view), quorumSection(view)];
  let scenario = null;
  function choose(lost) {
    scenario = lost;
    keepInPlace(() => showScenario(view, lost, { services, nodes, others: [pending, ...last] }));
  }
  nodes?.show(null);
  document.addEventListener("keydown", (event) => { if (event.key === "Escape" && scenario) choose(null); });
  return section({ id: "outcome", title: stops ? "If the deploy did not stop" : "After the deploy", hint: "where the tasks will run, and what happens if a node fails" },
    stops ? problemsSection(view) : null, services, nodes?.element, pending, failuresSection(view, (it) => { choose(it); nodes.revealResult(); }), last);
}

(() => {
  const stacks = JSON.parse(document.getElementById("data").textContent);
  for (const { plan, answer, label, stops, restarting, failing } of stacks) {
    const view = viewOf(plan, answer, null);
    const sections = [!stops && timelineSection(view, restarting, failing), outcomeSection(view, stops)].filter(Boolean);
    if (stacks.length > 1) for (const it of sections) it.querySelector("h2").append(`: ${label}`);
    document.getElementById("plans").append(...sections);
  }
})();
