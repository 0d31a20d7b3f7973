/**
 * Returns the `arrows` to draw, the indexes of the `shown` boxes, and `bypasses`, which says whether the routes of a proxy lead
 * straight to their services. They do if it is in another stack, or if it has so many that nobody could follow them through it.
 * `proxies` has the proxy of each service. A stack is drawn with the services that it calls, and those that call it.
 */
function drawnGraph({ answer: { map: { boxes, arrows } }, includes }, proxies) {
  const MANY_ROUTES = 4;
  const behind = grouped([...proxies.keys()].filter(includes), (it) => proxies.get(it));
  const bypasses = (proxy) => Boolean(proxy) && (!includes(proxy) || behind.get(proxy)?.length > MANY_ROUTES);
  const serviceBox = new Map(boxes.flatMap((it, box) => (["service", "other"].includes(it.kind) ? [[it.name, box]] : [])));
  const isOwn = (box) => includes(boxes[box].name);
  const drawn = arrows.flatMap((arrow) => {
    const { kind, name } = boxes[arrow.from];
    if (arrow.is_forward) return isOwn(arrow.to) && !bypasses(name) ? [arrow] : [];
    if (kind !== "route") return isOwn(arrow.from) || isOwn(arrow.to) ? [arrow] : [];
    return isOwn(arrow.from) ? [bypasses(boxes[arrow.to].name) ? { ...arrow, to: serviceBox.get(name) } : arrow] : [];
  });
  const ends = new Set(drawn.flatMap((it) => [it.from, it.to]));
  return {
    // The routes of a service with two proxies have become the same arrow.
    arrows: [...grouped(drawn, (it) => `${it.from} ${it.to}`).values()].map(([first]) => first),
    shown: [...boxes.keys()].filter((box) => ends.has(box) || (boxes[box].kind === "service" && isOwn(box))),
    bypasses,
  };
}

/**
 * Builds the map of routes, ports, services, networks and calls. `choose` makes a failure the scenario. `onNewWidth` is told whether
 * the map is taller than the window, each time that it has been laid out for another width.
 * Returns the `element`, `show`, which draws it for a failure or `null` once it is in the document, and `closePanel`.
 */
function buildMap(view, choose, onNewWidth) {
  const { plan, answer, onlyStack, short, failures, FAULT } = view;
  const { boxes } = answer.map;
  const proxies = new Map((plan.routes || []).map((it) => [it.service, it.proxy]));
  const routesThrough = grouped(plan.routes || [], (it) => it.proxy);
  const { arrows, shown, bypasses } = drawnGraph(view, proxies);
  /** A map with more boxes than this scrolls, and has a search field. Only the networks with the most services get buttons. */
  const [MANY_BOXES, NETWORK_BUTTONS] = [80, 8];
  const isLarge = shown.length > MANY_BOXES;
  const isEntrance = (box) => ["route", "port"].includes(boxes[box].kind);
  const label = (it) => (it.kind === "port" ? `${it.lines.length === 1 ? "port" : "ports"} ${few(it.lines, 6)}` : it.kind === "route" ? few(it.lines, 3) : short(it.name));
  const networkName = (name) => (onlyStack && name.startsWith(`${onlyStack}_`) ? name.slice(onlyStack.length + 1) : name);
  const uses = grouped(shown.flatMap((box) => boxes[box].networks).sort(), (it) => it);
  const networks = [...uses.keys()].sort((one, other) => uses.get(other).length - uses.get(one).length);
  const networkStyle = (name) => `--h:${HUES[networks.indexOf(name) % HUES.length]}`;
  const out = grouped(arrows, (it) => it.from);
  // What a failure affects does not depend on what is drawn.
  const into = grouped(answer.map.arrows.filter((it) => !it.is_broken && !it.is_forward), (it) => it.to);
  const routeOf = new Map([...boxes.keys()].filter((box) => boxes[box].kind === "route").map((box) => [boxes[box].name, box]));
  /** Whether an arrow starts or ends at a box, or continues it if it is a route through a proxy. */
  const touches = (arrow, box) => box !== null && (arrow.from === box || arrow.to === box
    || (routeOf.get(boxes[arrow.to].name) === box && !isEntrance(arrow.from) && boxes[arrow.from].name === proxies.get(boxes[box].name)));
  /** Returns the kind of a box, in which services outside the chosen stack count as `other`. */
  const kindOf = (it) => (it.kind === "service" && !view.includes(it.name) ? "other" : it.kind);
  let [chosen, network, failure] = [null, null, null];

  const elements = boxes.map((it, box) => {
    const called = isEntrance(box) ? [] : (out.get(box) || []).map((arrow) => label(boxes[arrow.to]));
    const proxy = it.kind === "route" && proxies.get(it.name);
    const lines = it.kind === "route" ? it.lines.slice(0, 3).map((line) => make("b", null, breakable(line))) : make("b", null, breakable(label(it)));
    return make("button", { type: "button", "data-box": kindOf(it), "data-name": it.name, onclick: () => { [chosen, network] = [chosen === box ? null : box, null]; paint(); } },
      make("span", { class: "title" }, make("span", null, lines, it.kind === "route" && it.lines.length > 3 ? `and ${it.lines.length - 3} more` : null),
        it.tasks ? make("span", { class: "soft" }, it.tasks) : null),
      { other: make("span", { class: "soft" }, "in another stack"), missing: make("span", { class: "bad" }, "no such service") }[kindOf(it)],
      proxy ? make("span", { class: "soft" }, breakable(bypasses(proxy) ? `through ${short(proxy)}` : `to ${short(it.name)}`)) : null,
      !isEntrance(box) && routesThrough.has(it.name) ? make("span", { class: "soft" }, `proxy of ${plural(routesThrough.get(it.name).length, "route")}`) : null,
      it.networks.length ? make("span", { class: "networks" }, it.networks.map((name) => make("span", { style: networkStyle(name) }, breakable(networkName(name))))) : null,
      called.length ? make("span", { class: "called soft" }, prose(`calls ${few(called, 6)}`)) : null,
      make("span", { class: "mark" }));
  });
  const parts = connectedParts(shown, arrows, isEntrance);
  const alone = parts.filter((it) => !it.arrows.length).map((it) => it.boxes[0]).sort((one, other) => one - other);
  const lines = new Map(arrows.map((it) => [it, make("g", { "data-from": boxes[it.from].name, "data-to": boxes[it.to].name }, make("path"), make("path", { class: "head" }))]));
  const drawings = parts.filter((it) => it.arrows.length).map((part) => ({
    part,
    element: make("div", { class: "part" }, make("div", { class: "drawing" },
      make("svg", { "aria-hidden": "true" }, part.arrows.map((it) => lines.get(it))), inOneColumn(part, isEntrance).order.map((it) => elements[it]))),
  }));
  const details = floating(make("div", { class: "details", "aria-live": "polite" }), () => chosen !== null && whole.open && isInView(canvas), () => elements[chosen]);
  const menu = make("select", { onchange: () => choose(failures[menu.value] || null) },
    make("option", { value: "" }, "this deploy"), failures.map((it, at) => make("option", { value: at }, scenarioName(it))));
  const networkButtons = networks.slice(0, NETWORK_BUTTONS).map((name) => make("button", {
    class: "small network", type: "button", style: networkStyle(name), "data-network": name, onclick: () => { [chosen, network] = [null, network === name ? null : name]; paint(); },
  }, breakable(networkName(name))));
  const canvas = make("div", { class: `card map${isLarge ? " large" : ""}` }, drawings.map((it) => it.element),
    alone.length ? make("div", { class: "part" }, make("p", { class: "soft" }, "No route, port or call between services was found for these:"), make("div", { class: "alone" }, alone.map((it) => elements[it]))) : null, details);

  /** The widths at the last layout. That of the canvas also changes when it gets a scroll bar. */
  let [sectionWidth, canvasWidth] = [null, null];
  /** Lays out the visible parts for the current width. */
  function arrange() {
    if (!whole.open || !whole.isConnected) return;
    canvasWidth = canvas.clientWidth;
    const visible = drawings.filter((it) => !it.element.hidden);
    // A box must be as wide as its longest word.
    for (const box of visible.flatMap((it) => it.part.boxes)) elements[box].style.width = "min-content";
    const leastWidths = elements.map((it) => it.offsetWidth + 1);
    for (const { part, element } of visible) drawPart(element.firstChild, { part, isEntrance, elements, leastWidths, lines, room: element.clientWidth });
    // A scenario or a search changes the height too, but the map must not move away while the reader uses it.
    if (sectionWidth !== whole.clientWidth) onNewWidth(canvas.scrollHeight > innerHeight);
    sectionWidth = whole.clientWidth;
  }

  /** Hides the parts in which no name, route or network contains the text. */
  function find(text) {
    const matches = (box) => [boxes[box].name, ...boxes[box].lines, ...boxes[box].networks].some((it) => it.includes(text));
    for (const { part, element } of drawings) element.hidden = !part.boxes.some(matches);
    for (const box of alone) elements[box].hidden = !matches(box);
    arrange();
  }

  /** Returns the boxes that notice if a service is down: its ports, its callers, and the routes that lead to it, the nearest first. */
  function affected(service) {
    const starts = (box, kinds) => (into.get(box) || []).filter((it) => kinds.includes(boxes[it.from].kind));
    const reached = new Set([service]);
    const routes = new Set(starts(service, ["route"]).map((it) => it.from));
    for (const box of reached) {
      if (routeOf.has(boxes[box].name)) routes.add(routeOf.get(boxes[box].name));
      for (const it of starts(box, ["service", "other"])) if (it.is_needed) reached.add(it.from);
    }
    const direct = (...kinds) => starts(service, kinds).map((it) => it.from);
    return { ports: direct("port"), callers: direct("service", "other"), routes: [...routes] };
  }
  function consequence(service) {
    const { callers, routes } = affected(service);
    const names = callers.map((box) => view.shown(boxes[box].name)).sort();
    const addresses = [...new Set(routes.flatMap((box) => boxes[box].lines))];
    const listed = (them) => (them.length > 1 && them.length <= 3 ? `${them.slice(0, -1).join(", ")} and ${them.at(-1)}` : few(them, 3));
    const parts = [names.length && `${listed(names)}, which ${names.length === 1 ? "calls" : "call"} it`,
      addresses.length && `the ${addresses.length === 1 ? "route" : "routes"} ${listed(addresses)}`].filter(Boolean);
    return parts.length ? `If it is down: affects ${parts.join(", and ")}.` : "No caller and no route was found.";
  }

  /** Returns what the chosen failure, or else the deploy, does to a service. */
  function markOf(it) {
    const hit = failure && it.kind !== "missing" && failure.services.find((other) => other.service === it.name);
    if (!hit) return failure && it.mark && !it.mark.kind.startsWith("down") ? null : it.mark;
    const hasData = !failure.moves.some((move) => move.service === it.name && move.outcome === "moved" && move.left_behind.length);
    if (hit.after === 0) return { kind: "down", text: `${FAULT} stays down${failure.quorum ? "" : ": no quorum"}` };
    if (hit.at_once === 0) return { kind: "down", text: `${FAULT} down for ${time(hit.back_after_ms)}${hasData ? "" : ", then without data"}` };
    return { kind: "fewer", text: `! ${hit.at_once} of ${hit.before} tasks left${hit.after === hit.before ? ` for ${time(hit.back_after_ms)}` : ""}${hasData ? "" : ", new ones lack data"}` };
  }
  function paint() {
    const marks = boxes.map((it, box) => (isEntrance(box) ? null : markOf(it)));
    const down = new Set([...boxes.keys()].filter((box) => marks[box] && marks[box].kind.includes("down")));
    const needed = boxes.map(() => []);
    for (const service of down) for (const box of Object.values(affected(service)).flat()) needed[box].push(label(boxes[service]));
    const near = new Set(arrows.filter((it) => touches(it, chosen)).flatMap((it) => [it.from, it.to]));
    boxes.forEach((it, box) => {
      const needs = needed[box].length ? `! needs ${few(needed[box], 2)}` : "";
      const mark = marks[box];
      const isFaint = chosen !== null ? chosen !== box && !near.has(box) : network !== null && !it.networks.includes(network);
      elements[box].className = ["box", kindOf(it), mark ? mark.kind : needs && "affected", isFaint && "faint"].filter(Boolean).join(" ");
      elements[box].setAttribute("aria-pressed", String(chosen === box));
      elements[box].lastChild.replaceChildren(...[mark && make("span", null, mark.text), needs && !down.has(box) && make("span", { class: "doubtful" }, prose(needs))].filter(Boolean));
    });
    for (const [arrow, line] of lines) {
      const isChosen = touches(arrow, chosen);
      const kinds = [arrow.is_broken && "broken", down.has(arrow.to) && "cut", isChosen ? "chosen" : (chosen !== null || network !== null) && "faint"];
      line.setAttribute("class", kinds.filter(Boolean).join(" "));
      // Arrows share parts of their way, so those in a color have to lie on top.
      if (line.matches(chosen === null ? ".cut, .broken" : ".chosen")) line.parentNode.append(line);
    }
    networkButtons.forEach((it, at) => it.setAttribute("aria-pressed", String(networks[at] === network)));
    const hadFocus = details.contains(document.activeElement);
    details.replaceChildren(...(chosen === null ? [] : describe(chosen)));
    placePanels();
    if (hadFocus) details.querySelector("button")?.focus({ preventScroll: true });
  }
  /** Ends the selection of a box, which gets the focus back from the panel. Returns whether the reader could see the panel. */
  function closePanel() {
    if (details.hidden) return false;
    const [box, hadFocus] = [elements[chosen], details.contains(document.activeElement)];
    chosen = null;
    paint();
    if (hadFocus) box.focus();
    return true;
  }
  /** Lists the calls from and to a box, each with the place where it is written. */
  function describe(box) {
    const it = boxes[box];
    const calls = plan.calls || [];
    const NOTES = { outside: "outside the swarm", missing: "no such service", unknown: "not known here" };
    const entry = (lead) => (call) => make("li", null, lead(call), make("code", null, call.port === null ? call.host : `${call.host}:${call.port}`), " ",
      make("span", { class: "soft" }, [call.shares_network === false ? "no shared network" : NOTES[call.resolution], call.setting || call.source, call.place && `${call.place.file}:${call.place.line}`].filter(Boolean).join(", ")));
    const isService = ["service", "other"].includes(it.kind);
    const from = calls.filter((call) => isService && call.caller === it.name && call.resolution !== "itself");
    const to = calls.filter((call) => (isService ? call.caller !== it.name && call.services.includes(it.name) : it.kind === "missing" && call.host === it.name && call.resolution === "missing"));
    const proxy = it.kind === "route" && proxies.get(it.name);
    return [make("header", null, make("b", null, breakable(it.kind === "missing" ? it.name : short(it.name))), make("button", { class: "small", type: "button", onclick: closePanel }, "close (Esc)")),
      make("ul", null, it.lines.map((line) => make("li", null, `${it.kind} `, make("code", null, line), proxy ? make("span", { class: "soft" }, ` through ${short(proxy)}`) : null)),
        from.map(entry(() => "calls ")), to.map(entry((call) => `${short(call.caller)} calls it as `))),
      make("p", null, it.kind === "service" ? prose(consequence(box)) : "")];
  }
  new ResizeObserver(() => {
    // Changing the height inside the observer would trigger it again.
    if (canvasWidth !== canvas.clientWidth) requestAnimationFrame(arrange);
  }).observe(canvas);
  /** Says which calls the dashed arrows stand for, and why they cannot work. */
  function brokenCalls() {
    const MOST = 5;
    const sentences = arrows.filter((it) => it.is_broken).map((arrow) => {
      const [from, to] = [boxes[arrow.from], boxes[arrow.to]];
      const cause = to.kind === "missing" ? "no service has that name" : "they share no network";
      return `${short(from.name)} calls ${to.kind === "missing" ? to.name : short(to.name)}, but ${cause}.`;
    });
    const more = sentences.length > MOST ? [`The map has ${sentences.length - MOST} more.`] : [];
    return sentences.length ? make("p", { class: "note", id: "broken-calls" }, prose(["A dashed arrow is a call that cannot work:", ...sentences.slice(0, MOST), ...more].join(" "))) : null;
  }
  const noScenario = make("button", { class: "link", type: "button", onclick: () => reveal(document.getElementById("nodes")) }, "No failure scenario on one assumed node");
  const whole = section({ id: "map", title: "Map", hint: view.isOverview && "the routes, ports and calls of all stacks", isOpen: !view.isOverview },
    make("div", { class: "bar" }, make("span", { class: "soft" }, "Arrows show who calls whom. Select a service for details."),
      isLarge ? make("input", { type: "search", placeholder: "find a service or route", "aria-label": "find a service, route or network", oninput: (event) => find(event.target.value.trim()) }) : null,
      plan.what_if ? make("b", null, `Scenario: ${scenarioName(plan.what_if)}`) : view.whyNoScenario ? noScenario : make("label", null, "Scenario ", menu)),
    networks.length ? make("div", { class: "bar" }, "Networks", networkButtons, networks.length > NETWORK_BUTTONS ? `and ${networks.length - NETWORK_BUTTONS} more` : null) : null, canvas, brokenCalls());
  whole.addEventListener("toggle", arrange);
  return {
    element: whole,
    closePanel,
    show(lost) {
      failure = lost;
      menu.value = lost ? failures.indexOf(lost) : "";
      paint();
      arrange();
    },
  };
}
