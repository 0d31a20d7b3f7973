// Layouts for a directed graph. Boxes are numbers, and arrows are objects with `from` and `to`.
// A layer is a column or a row. It has a slot for each of its boxes, and one for each bundle of arrows that passes between them.

/** The space between two slots of a layer, in pixels. */
const SLOT_GAP = 12;

const clamp = (value, least, most) => Math.max(least, Math.min(value, most));

/** Groups items by a key, in the order in which the keys first occur. */
function grouped(items, key) {
  const groups = new Map();
  for (const it of items) {
    if (!groups.has(key(it))) groups.set(key(it), []);
    groups.get(key(it)).push(it);
  }
  return groups;
}

/** Splits a graph into its connected parts, the largest first. In each part, callers come before the boxes that they call, except in a cycle. */
function connectedParts(all, arrows, isEntrance) {
  const [out, into] = [grouped(arrows, (it) => it.from), grouped(arrows, (it) => it.to)];
  const partOf = new Map();
  const join = (box, part) => {
    if (partOf.has(box)) return;
    partOf.set(box, part);
    for (const it of [...(out.get(box) || []), ...(into.get(box) || [])]) join(it.from === box ? it.to : it.from, part);
  };
  for (const box of all) join(box, box);
  const [order, seen] = [[], new Set()];
  const visit = (box) => {
    if (seen.has(box)) return;
    seen.add(box);
    for (const it of [...(out.get(box) || [])].reverse()) visit(it.to);
    order.unshift(box);
  };
  const roots = [...all.filter(isEntrance), ...all.filter((it) => !isEntrance(it) && !into.has(it))];
  for (const box of [...roots.reverse(), ...all]) visit(box);
  const own = grouped(arrows, (it) => partOf.get(it.from));
  const parts = [...grouped(order, (it) => partOf.get(it))].map(([part, boxes]) => ({ boxes, arrows: own.get(part) || [] }));
  return parts.sort((one, other) => other.boxes.length - one.boxes.length);
}

/** Returns the column of each box of a part. The boxes for which `isEntrance` holds have the first column to themselves. */
function columnsOf({ boxes, arrows }, isEntrance) {
  const rank = new Map(boxes.map((box, at) => [box, at]));
  const out = grouped(arrows.filter((it) => rank.get(it.from) < rank.get(it.to)), (it) => it.from);
  const column = new Map(boxes.map((box) => [box, isEntrance(box) ? 0 : 1]));
  for (const box of boxes) {
    for (const { to } of out.get(box) || []) column.set(to, Math.max(column.get(to), column.get(box) + 1));
  }
  // A box that nothing calls moves next to those that it calls.
  const called = new Set(arrows.map((it) => it.to));
  for (const box of boxes.filter((it) => !isEntrance(it) && !called.has(it) && out.has(it))) {
    column.set(box, Math.min(...out.get(box).map((it) => column.get(it.to))) - 1);
  }
  const first = Math.min(...column.values());
  return new Map(boxes.map((box) => [box, column.get(box) - first]));
}

/**
 * Returns the name of each arrow's bundle. The arrows of a bundle share their way, so that a busy box does not fill the map with
 * lines. They all have the same start or the same end, because any other shared line would suggest calls that do not exist.
 */
function bundlesOf(arrows) {
  const [out, into] = [grouped(arrows, (it) => it.from), grouped(arrows, (it) => it.to)];
  return new Map(arrows.map((it) => [it, into.get(it.to).length > out.get(it.from).length ? `to ${it.to}` : `from ${it.from}`]));
}

/**
 * Divides a part into rows of at most `room` pixels, with callers above the boxes that they call. A box that does not fit moves
 * to a later row. Each row has its `boxes` and its `spare` pixels. Returns `null` if the passing arrows leave no room for a box.
 */
function rowsOf({ boxes, arrows }, widthOf, room) {
  const rank = new Map(boxes.map((box, at) => [box, at]));
  const links = [...bundlesOf(arrows)].map(([{ from, to }, bundle]) =>
    (rank.get(from) < rank.get(to) ? { upper: from, lower: to, bundle } : { upper: to, lower: from, bundle }));
  const [above, below] = [grouped(links, (it) => it.lower), grouped(links, (it) => it.upper)];
  const isCalled = (box) => above.has(box);
  // The longest chains start first, because they decide the height of the map.
  const chainLength = new Map();
  for (const box of [...boxes].reverse()) chainLength.set(box, 1 + Math.max(0, ...(below.get(box) || []).map((it) => chainLength.get(it.lower))));
  const roots = boxes.filter((it) => !isCalled(it)).sort((one, other) => chainLength.get(other) - chainLength.get(one));

  const [rows, waiting] = [[], new Set(boxes)];
  while (waiting.size) {
    const arriving = links.filter((it) => !waiting.has(it.upper) && waiting.has(it.lower));
    const row = { boxes: [], spare: room };
    const fillWith = (candidates) => {
      for (const box of candidates) {
        const wanted = [...row.boxes, box];
        const passing = new Set(arriving.filter((it) => !wanted.includes(it.lower)).map((it) => it.bundle));
        const spare = wanted.reduce((rest, it) => rest - widthOf(it), room - (wanted.length + passing.size - 1) * SLOT_GAP);
        if (spare < 0) return;
        Object.assign(row, { boxes: wanted, spare });
        waiting.delete(box);
      }
    };
    const waitsFor = (box) => above.get(box).map((it) => it.upper).filter((it) => waiting.has(it));
    fillWith([...waiting].filter((box) => isCalled(box) && !waitsFor(box).length));
    // A box that nothing calls, such as a route, waits until one of its targets can follow in the next row.
    const canFollow = new Set([...waiting].filter((box) => isCalled(box) && !waitsFor(box).some(isCalled)));
    fillWith(roots.filter((box) => waiting.has(box) && below.get(box).some((it) => canFollow.has(it.lower))));
    if (!row.boxes.length) return null;
    rows.push(row);
  }
  return rows;
}

/** Returns the `slots` of a part, in which a box is the key of its own, and for each arrow the slots that are its `stops`, by layer. */
function slotsOf({ boxes, arrows }, layerOf, sizeOf) {
  const newSlot = (layer, size) => ({ layer, size, center: 0, before: new Set(), after: new Set() });
  const slots = new Map(boxes.map((box) => [box, { box, ...newSlot(layerOf.get(box), sizeOf(box)) }]));
  const stops = new Map([...bundlesOf(arrows)].map(([arrow, bundle]) => {
    const [first, last] = [slots.get(arrow.from), slots.get(arrow.to)].sort((one, other) => one.layer - other.layer);
    const path = [first];
    for (let layer = first.layer + 1; layer < last.layer; layer++) {
      const key = `${bundle} in ${layer}`;
      if (!slots.has(key)) slots.set(key, newSlot(layer, 0));
      path.push(slots.get(key));
    }
    path.push(last);
    path.slice(1).forEach((slot, at) => { slot.before.add(path[at]); path[at].after.add(slot); });
    return [arrow, path];
  }));
  return { slots, stops };
}

/**
 * Places the slots within their layers, so that the arrows are short. `sizeOf` returns the pixels that a box takes of its layer,
 * which has at most `room`. Returns the `start` of each box, the `extent` of all layers, and the `stops` of each arrow.
 */
function inLayers(part, layerOf, sizeOf, room = Infinity) {
  const { slots, stops } = slotsOf(part, layerOf, sizeOf);
  const all = [...slots.values()];
  const layers = [...grouped(all, (it) => it.layer)].sort((one, other) => one[0] - other[0]).map((it) => it[1]);
  const alignWith = (layer, sides) => {
    for (const slot of layer) {
      const others = sides.flatMap((side) => [...slot[side]]);
      if (others.length) slot.center = others.reduce((sum, it) => sum + it.center, 0) / others.length;
    }
    spread(layer.sort((one, other) => one.center - other.center), room);
  };
  for (const layer of layers) spread(layer, room);
  let best = null;
  for (let round = 0; round < 16; round++) {
    for (const layer of round % 2 ? [...layers].reverse() : layers) alignWith(layer, round >= 12 ? ["before", "after"] : [round % 2 ? "after" : "before"]);
    const start = Math.min(...layers.map(([first]) => first.center - first.size / 2));
    const extent = Math.max(...layers.map((it) => it.at(-1).center + it.at(-1).size / 2)) - start;
    const cost = all.flatMap((slot) => [...slot.after].map((it) => Math.abs(it.center - slot.center))).reduce((sum, it) => sum + it, 2 * extent);
    if (!best || cost < best.cost) best = { cost, extent, centers: all.map((it) => it.center - start) };
  }
  all.forEach((slot, at) => { slot.center = best.centers[at]; });
  return { start: (box) => slots.get(box).center - slots.get(box).size / 2, extent: best.extent, stops };
}

/** Moves the slots of a layer as little as possible, so that they keep their order, do not overlap, and stay in the `room` around 0. */
function spread(layer, room) {
  const runs = [];
  let offset = 0;
  for (const slot of layer) {
    slot.offset = offset + slot.size / 2;
    offset += slot.size + SLOT_GAP;
    runs.push({ slots: [slot], sum: slot.center - slot.offset });
    const shift = (back) => runs.at(back).sum / runs.at(back).slots.length;
    while (runs.length > 1 && shift(-2) > shift(-1)) {
      const last = runs.pop();
      runs.at(-1).slots.push(...last.slots);
      runs.at(-1).sum += last.sum;
    }
  }
  const [least, most] = [-room / 2, room / 2 - (offset - SLOT_GAP)];
  for (const { slots, sum } of runs) for (const slot of slots) slot.center = clamp(sum / slots.length, least, most) + slot.offset;
}

/** Orders a part as one column: each box follows its callers as closely as possible. Each caller gets a `lane` beside the column for its arrows. */
function inOneColumn({ boxes, arrows }, isEntrance) {
  const entrances = grouped(arrows.filter((it) => isEntrance(it.from)), (it) => it.to);
  const order = boxes.filter((it) => !isEntrance(it)).flatMap((box) => [...(entrances.get(box) || []).map((it) => it.from), box]);
  const row = new Map(order.map((box, at) => [box, at]));
  const spans = [...grouped(arrows, (it) => it.from)].map(([box, own]) => {
    const rows = [box, ...own.map((it) => it.to)].map((it) => row.get(it));
    return { box, first: Math.min(...rows), last: Math.max(...rows) };
  });
  const [lanes, lane] = [[], new Map()];
  for (const span of spans.sort((one, other) => one.last - one.first - (other.last - other.first))) {
    let free = lanes.findIndex((taken) => taken.every((it) => it.last <= span.first || span.last <= it.first));
    if (free < 0) free = lanes.push([]) - 1;
    lanes[free].push(span);
    lane.set(span.box, free);
  }
  return { order, lane, lanes: lanes.length };
}
