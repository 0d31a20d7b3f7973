/** The colors of services and networks. Red and orange are reserved for problems. */
const HUES = [212, 140, 275, 180, 85, 315, 55, 245, 110];

/** Returns what the sections need to show the plan of a swarm for one `stack`, or for all stacks if that is `null`. */
function viewOf(whole, answer, stack) {
  // After `--down` or `--drain`, the updates and the capacities are those of the remaining nodes.
  const plan = { ...whole, ...answer.room };
  /** With more services than this, long lists start closed. */
  const MANY_SERVICES = 30;
  // The name of a service is that of its stack, an underscore and its key. Both parts can have underscores too.
  const stackOf = ({ name, key }) => (key === null ? null : name.slice(0, -key.length - 1));
  const all = new Map(plan.services.map((it, at) => [it.name, { ...it, stack: stackOf(it), hue: HUES[at % HUES.length] }]));
  const service = (name) => all.get(name) || { name, key: null, stack: null, hue: 0, reservations: { nano_cpus: 0, memory_bytes: 0 } };
  const includes = (name) => stack === null || service(name).stack === stack;
  const services = [...all.values()].filter((it) => includes(it.name));
  const isLarge = services.filter((it) => it.key !== null).length > MANY_SERVICES;
  const needed = new Set(services.map((it) => it.name));
  for (const name of needed) for (const it of answer.needs[name]?.callees ?? []) needed.add(it);
  for (const { name } of services) for (const it of answer.needs[name]?.proxies ?? []) needed.add(it);
  const onlyStack = plan.stacks ? stack : plan.stack;
  const isOneAssumedNode = Boolean(plan.assumed_nodes) && plan.nodes.length === 1;
  const FAULT = SIGNS[answer.fault];
  const dot = (name) => make("span", { class: "dot", style: `--h:${service(name).hue}`, "aria-hidden": "true" });
  const writtenNames = new Map(Object.entries(answer.written_names));
  /** Returns the full name of a service as its stack file has it, with the placeholders of a template. */
  const shown = (name) => writtenNames.get(name)?.name ?? name;
  return {
    plan, answer, stack, services, service, isLarge, dot, shown,
    /** Whether the service with this name is shown. */
    includes,
    /** Keeps the items whose `service` is shown. */
    own: (items) => items.filter((it) => includes(it.service)),
    /** Like `own`, but also keeps the services that the stack needs, such as its proxy. */
    ownAndNeeded: (items) => items.filter((it) => includes(it.service) || needed.has(it.service)),
    /** Returns what the terminal says about a failure. */
    scenarioOf: (failure) => answer.scenarios.by_name[failure.lost],
    /** Whether the page lists stacks instead of their services. */
    isOverview: isLarge && onlyStack === null,
    /** The stack that is shown, or `null` if there are several. */
    onlyStack,
    /** The failures that can be chosen as a scenario. With `--down` or `--drain`, there is no verdict on any other state, so none can. */
    failures: isOneAssumedNode || plan.what_if ? [] : plan.failures,
    whyNoScenario: plan.what_if ? "This page has one scenario. To choose others, create it without `--down` and `--drain`."
      : isOneAssumedNode ? "There is no failure scenario: with a single node, tasks have nowhere to move." : null,
    /** Nothing follows from the failure of an assumed node, and it is plain what that of the only node does. */
    judgesFailures: !plan.assumed_nodes && plan.nodes.length > 1,
    /** The sign of what goes wrong in the simulation. It is only a risk if it rests on a guess. */
    FAULT,
    /** Returns the name of a service, without that of its stack if no other stack is shown. */
    short: (name) => (onlyStack !== null && includes(name) && (writtenNames.get(name) ?? service(name)).key) || shown(name),
    named: (name) => [dot(name), "\u00a0", breakable(shown(name))],
  };
}
