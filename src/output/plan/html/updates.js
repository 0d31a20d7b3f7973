// The interactive timelines of the updates.

const EVENTS = {
  stops: "the old task is stopping", stopped: "the old task has stopped", made: "the new task is created, and pulls its image",
  runs: "the new task runs", fails: "the new task fails",
};
/** Returns the phases of each task as `[kind, from, until]`, in milliseconds. */
function lanes(update, end) {
  const lanes = new Map();
  const tasksWith = (...events) => new Set(update.steps.filter((it) => events.includes(it.what)).map((it) => it.task));
  const [started, stopped] = [tasksWith("runs"), tasksWith("stops", "stopped")];
  // A replica that the deploy adds starts without replacing an old task.
  const isAdded = (task) => started.has(task) && !stopped.has(task);
  for (const step of update.steps) {
    if (!lanes.has(step.task)) lanes.set(step.task, { spans: [], old: isAdded(step.task) ? null : ["old", 0], next: null });
    const lane = lanes.get(step.task);
    const close = (span) => { if (span && step.at_ms > span[1]) lane.spans.push([span[0], span[1], step.at_ms]); };
    const target = lane.old ? "old" : "next";
    if (step.what === "stops" && lane[target]) {
      close(lane[target]);
      lane[target] = [target === "old" ? "stopping" : "starting", step.at_ms];
    } else if (step.what === "stopped") {
      close(lane[target]);
      lane[target] = null;
    } else if (step.what === "made") {
      close(lane.next);
      lane.next = ["starting", step.at_ms];
    } else if (step.what === "runs") {
      close(lane.next);
      lane.next = ["new", step.at_ms];
    } else if (step.what === "fails") {
      close(lane.next);
      lane.next = null;
    }
  }
  for (const lane of lanes.values()) {
    if (lane.old) lane.spans.push([...lane.old, end]);
    if (lane.next) lane.spans.push([lane.next[0] === "starting" && update.duration_ms === null ? "waits" : lane.next[0], lane.next[1], end]);
  }
  return lanes;
}
function ticks(end) {
  const step = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 86400].map((it) => it * 1000).find((it) => end / it <= 7) || end;
  const at = [];
  // Leave room for the label at the end of the axis.
  for (let it = 0; it < end * 0.88; it += step) at.push(it);
  return at;
}
/** Returns a number as in "1st" or "22nd". */
const ordinal = (number) => number + ({ one: "st", two: "nd", few: "rd" }[new Intl.PluralRules("en", { type: "ordinal" }).select(number)] ?? "th");
/** Returns the `parts` of the timeline of the service with this printed `name`, and `jump`, which moves it to a time. */
function course(update, name) {
  const last = update.steps.reduce((most, it) => Math.max(most, it.at_ms), 0);
  const end = Math.max(1, update.duration_ms === null ? Math.round(last * 1.15) + 5000 : Math.max(update.duration_ms, last));
  const percent = (at) => `${Math.max(0, Math.min(100, (at / end) * 100))}%`;
  const status = make("output", { "aria-live": "off" });
  const cursors = [];
  const area = (kind, ...children) => {
    const cursor = make("u");
    cursors.push(cursor);
    const it = make("div", { class: `area ${kind}` }, ...children, cursor);
    const move = (event) => {
      const box = it.getBoundingClientRect();
      jump(((event.clientX - box.left) / box.width) * end);
    };
    it.addEventListener("pointerdown", (event) => { it.setPointerCapture(event.pointerId); move(event); });
    it.addEventListener("pointermove", (event) => { if (event.buttons) move(event); });
    return it;
  };
  const most = Math.max(update.running, 1, ...update.steps.map((it) => it.running));
  const height = (running) => 100 - (running / most) * 94;
  let path = `M0 ${height(update.running)}`;
  for (const step of update.steps) path += `H${(step.at_ms / end) * 1000}V${height(step.running)}`;
  path += "H1000";
  const slider = make("input", { type: "range", min: 0, max: end, value: 0, step: Math.max(1, Math.min(1000, Math.round(end / 200))), "aria-label": `time in the update of ${name}`,
    // The last step of the slider can fall short of the end.
    oninput: () => jump(Number(slider.value) + Number(slider.step) > end ? end : Number(slider.value)) });
  const grid = make("div", { class: "course" }, make("span", null, `running (${update.running})`),
    area("curve", make("svg", { viewBox: "0 0 1000 100", preserveAspectRatio: "none", "aria-hidden": "true" },
      make("path", { class: "fill", d: `${path}V100H0Z` }), make("path", { class: "edge", d: path }),
      make("line", { class: "all", x1: 0, x2: 1000, y1: height(update.running), y2: height(update.running) }))));
  // Swarm chooses the slots and the nodes at random, so a task is only named by its turn.
  const all = [...lanes(update, end)];
  const turns = new Map(all.map(([task], at) => [task, ordinal(at + 1)]));
  for (const [task, lane] of all.slice(0, 40)) {
    grid.append(make("span", null, turns.get(task)), area("lane", lane.spans.map(([kind, from, until]) =>
      make("i", { class: kind, style: `left:${percent(from)};width:${percent(until - from)}` }))));
  }
  grid.append(make("span"), slider, make("span"),
    make("div", { class: "axis", "aria-hidden": "true" }, ticks(end).concat([end]).map((at) => make("span", { style: `left:${percent(at)}` }, at === end && update.duration_ms === null ? "…" : time(at)))));
  /** The time that is shown. The slider cannot keep it, because it rounds to its step. */
  let at = 0;
  let timer = null;
  function jump(to) {
    at = Math.max(0, Math.min(end, to));
    slider.value = at;
    if (at === end) pause();
    play.textContent = timer !== null ? "pause" : at === end ? "replay" : "play";
    const past = update.steps.filter((it) => it.at_ms <= at);
    const now = past[past.length - 1];
    const running = now ? now.running : update.running;
    for (const it of cursors) it.style.left = percent(at);
    const words = now ? `${turns.get(now.task)}: ${EVENTS[now.what]}` : "nothing has changed yet";
    status.replaceChildren(make("b", null, `after ${time(at)}`), ": ", make("b", { class: running < update.running ? "doubtful" : "good" }, `${running} of ${update.running} running`), " · ", make("span", null, breakable(words)));
    slider.setAttribute("aria-valuetext", status.textContent);
  }
  const times = [...new Set([0, ...update.steps.map((it) => it.at_ms), end])].sort((one, other) => one - other);
  function pause() {
    clearInterval(timer);
    timer = null;
  }
  function togglePlay() {
    const [FRAMES, FRAME_MS] = [160, 50];
    if (timer === null) timer = setInterval(() => jump(at + end / FRAMES), FRAME_MS);
    else pause();
    jump(at === end ? 0 : at);
  }
  const play = make("button", { class: "small", type: "button", onclick: togglePlay });
  jump(0);
  const key = (style, text) => make("span", null, make("i", { style }), text);
  const stripes = (colour) => `background:repeating-linear-gradient(90deg,var(${colour}) 0 3px,transparent 3px 6px)`;
  return { jump, parts: [make("div", { class: "controls" }, play,
    make("button", { class: "small", type: "button", onclick: () => jump(times.findLast((it) => it < at) ?? 0) }, "◂ event"),
    make("button", { class: "small", type: "button", onclick: () => jump(times.find((it) => it > at) ?? end) }, "event ▸"), status), grid,
  all.length < update.running ? make("p", { class: "soft" }, `${plural(update.running - all.length, "task")} of ${update.running} will not be updated`) : null,
  all.length > 40 ? make("p", { class: "soft" }, `and ${plural(all.length - 40, "task")} more`) : null,
  make("p", { class: "legend" }, key("background:var(--old)", "old version"), key(stripes("--old"), "old stopping"), key(stripes("--new"), "new starting"),
    key("background:var(--new)", "new version"), update.duration_ms === null ? key(stripes("--bad"), "waits forever") : null)] };
}

/**
 * Returns the time in which a service is down as `[from, until]`, or `null`. It has the length that the table of services gives.
 * Clients lose a task once it starts stopping, and a proxy finds the new one late, so that is longer than the time without a task.
 */
function downPeriod({ steps, down_ms }) {
  if (down_ms === null) return null;
  const lastStop = steps.findIndex((it) => it.running === 0);
  const back = steps.find((it, at) => at > lastStop && it.what === "runs")?.at_ms ?? 0;
  const from = Math.max(0, back - down_ms);
  return [from, from + down_ms];
}

/** Draws the updates of one deploy on a common time axis. Returns `null` for fewer than two. */
function together(all, shown) {
  const isDeploy = all.some((it) => it.deploy);
  const updates = all.filter((it) => it.deploy === isDeploy);
  if (updates.length < 2) return null;
  const end = Math.max(1, ...updates.flatMap((it) => [it.duration_ms ?? it.steps.at(-1)?.at_ms ?? 0, downPeriod(it)?.[1] ?? 0]));
  const percent = (at) => `${(at / end) * 100}%`;
  const lane = (update) => {
    const done = update.duration_ms === null ? Infinity : update.steps.findLast((it) => it.what === "runs")?.at_ms;
    const down = downPeriod(update);
    // Each phase covers the earlier ones from its start on.
    const phases = down ? [{ from: 0, color: "old" }, { from: down[0], color: "bad" }, { from: down[1], color: "new" }]
      : [{ at_ms: 0, running: update.running }, ...update.steps]
        .map((it) => ({ from: it.at_ms, color: it.running === 0 ? "bad" : it.at_ms >= done ? "new" : "old" }))
        .filter((it, at, them) => it.color !== them[at - 1]?.color);
    return make("div", { class: "area lane" }, phases.map(({ from, color }) => make("i", { style: `left:${percent(from)};right:0;height:100%;background:var(--${color})` })));
  };
  // Requests can fail while tasks run, at a time that depends on the proxy.
  const outages = updates.filter((it) => it.requests?.text)
    .map((it) => make("li", null, make("b", null, breakable(shown(it.service))), ": ", make("span", { class: "bad" }, it.requests.text)));
  const key = (color, text) => make("span", null, make("i", { style: `background:var(--${color})` }), text);
  return make("div", { class: "card", id: "together" }, make("h3", null, "Swarm updates services in parallel"),
    outages.length ? make("ul", { class: "outages" }, outages) : null,
    make("div", { class: "course" }, updates.map((it) => [make("span", null, breakable(shown(it.service))), lane(it)]), make("span"),
      make("div", { class: "axis", "aria-hidden": "true" }, [...ticks(end), end].map((at) => make("span", { style: `left:${percent(at)}` }, time(at))))),
    make("p", { class: "legend" }, key("old", "updating"), key("bad", "down"), key("new", "updated")),
    make("p", { class: "legend" }, "After its last task is replaced, an update still waits for its delay and its monitor time."));
}

/** Explains the parts of an update's duration and of its outage in which the timeline shows no event. */
function durationNote({ steps, duration_ms, waits, down_ms }) {
  const rest = duration_ms === null ? 0 : duration_ms - (steps.at(-1)?.at_ms ?? duration_ms);
  const sentences = [...waits, rest > 0 && `The duration includes the last ${time(rest)}, in which Swarm only waits and monitors the new tasks.`,
    down_ms !== null && "Requests can already fail while the old task is stopping."].filter(Boolean);
  return sentences.length ? make("p", { class: "legend waits" }, make("span", null, sentences.join(" "))) : "";
}

/** Builds the section of the updates. Returns its `element`, which can be `null`, and `show`, which opens a service's timeline at a time in milliseconds. */
function buildUpdates({ plan, answer, stack, own, named, shown, FAULT }) {
  const MOST = 300;
  // A migration or a cron job is never down, so it gets no timeline.
  const updates = own(plan.update).filter((it) => !answer.one_shots.includes(it.service)).map((it) => ({ ...it, ...answer.updates[it.service] }));
  const stuck = updates.filter((it) => it.duration_ms === null).length;
  const cards = new Map(updates.slice(0, MOST).map((it) => {
    // The simulation assumes that the tasks work, so nothing is green if they don't.
    const fails = answer.failing.includes(it.service);
    // A single update has no overview, and a stuck one needs attention.
    const isOpen = updates.length === 1 || it.duration_ms === null;
    const details = make("details", { class: `card${it.duration_ms === null || fails ? " never-works" : ""}`, open: isOpen && "", "data-update": it.service },
      make("summary", null, make("b", null, named(it.service)), make("span", { class: "soft" }, ` · ${it.order}, ${plural(it.at_once, "task")} at a time · `),
        make("b", { class: it.min_running === 0 ? "bad" : it.min_running < it.running ? "doubtful" : "good" },
          it.min_running === 0 ? "all tasks stop" : `at least ${it.min_running} of ${it.running} running`), ", ",
        it.outage ? make("b", { class: "doubtful" }, `${it.outage}, `) : null,
        it.duration_ms === null ? make("b", { class: "bad" }, "cannot finish") : `takes about ${time(it.duration_ms)}`,
        fails && it.duration_ms !== null ? make("b", { class: "doubtful" }, ", once its problems are fixed") : null),
      it.dead_ends.filter((end, at, all) => all.findIndex((other) => other.text === end.text) === at).map((end) =>
        make("p", { class: "ends" }, make("b", { class: end.kind === "overlap" ? "doubtful" : "bad" }, end.kind === "overlap" ? "!" : FAULT), " ", withCode(end.text))));
    let timeline = null;
    const fill = () => {
      if (!timeline) {
        timeline = course(it, shown(it.service));
        details.append(...timeline.parts.filter(Boolean), durationNote(it), it.crash.text ? make("p", { class: "legend" }, make("span", null, withCode(it.crash.text))) : "");
      }
      return timeline;
    };
    if (isOpen) fill();
    details.addEventListener("toggle", fill);
    return [it.service, { details, fill }];
  }));
  const { pull_ms, start_ms, stop_ms } = plan.assumptions;
  const hint = stuck ? make("b", { class: "bad" }, `${stuck} cannot finish`) : "when each task is replaced";
  const withoutQuorum = hasQuorum(plan) ? null : section({ id: "updates", title: "Updates", hint: "no quorum" }, card("Without a quorum, no update can be deployed."));
  return {
    element: updates.length ? section({ id: "updates", title: "Updates", hint }, together(updates.slice(0, MOST), shown),
      [...cards.values()].map((it) => it.details), andMore(updates.length - MOST),
      stack === null && answer.advice.length ? card(answer.advice.map((action) => make("p", null, make("b", null, "Help: "), withCode(action)))) : null,
      make("p", { class: "legend" }, `Times assume ${time(pull_ms)} to pull an image, ${time(start_ms)} to start and ${time(stop_ms)} to stop a container. Use --assume to adjust them. The order of the tasks is random.`)) : withoutQuorum,
    show(service, at) {
      if (!cards.has(service)) return;
      cards.get(service).fill().jump(at);
      reveal(cards.get(service).details);
    },
  };
}
