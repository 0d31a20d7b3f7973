// Positions the boxes and arrows of one connected part of the map. All sizes are in pixels.
//
// A `drawing` has the `part`, `isEntrance`, the `elements` of the boxes and their `leastWidths`, the `lines` of the arrows, and the
// width of its `room`. Each layout returns its height, or `null` if the part does not fit.

const WIDEST_BOX = 250;
/** The least space between two columns or rows. */
const LAYER_GAP = 44;
const ARROWHEAD = 7;

/** These write a point of an SVG path, given how far it is `along` the direction of the arrows and `across` it. */
const rightwards = (along, across) => `${along} ${across}`;
const downwards = (along, across) => `${across} ${along}`;

/** Draws a part into the `element` of its drawing, in the first layout that fits. */
function drawPart(element, drawing) {
  for (const [layout, draw] of [["columns", drawColumns], ["rows", drawRows], ["one-column", drawOneColumn]]) {
    // The layout decides what a box shows, so it is set before the boxes are measured.
    element.dataset.layout = layout;
    const height = draw(drawing);
    if (height !== null) {
      setPixels(element, { height });
      return;
    }
  }
}

function setPixels(element, properties) {
  for (const [name, value] of Object.entries(properties)) element.style[name] = `${value}px`;
}

/** Gives the `line` of an arrow its path, and a head with its tip at this position. The head points backwards if `direction` is -1. */
function traceArrow(line, path, point, [along, across], direction) {
  const [shaft, head] = line.children;
  const base = along - ARROWHEAD * direction;
  shaft.setAttribute("d", path);
  head.setAttribute("d", `M${point(along, across)}L${point(base, across - 4)}L${point(base, across + 4)}z`);
}

/**
 * Draws each arrow through its `stops`. It bends only between the `bands`, which have the `start` and the `end` of each layer, so
 * it cannot cross a box. `depthOf` returns how far a box reaches into its band.
 */
function traceThroughLayers(lines, stops, point, bands, depthOf) {
  for (const [arrow, slots] of stops) {
    const [first, last] = [slots[0], slots.at(-1)];
    // The arrow back in a cycle runs beside the arrow forward.
    const isBack = first.box === arrow.to;
    const across = (slot) => Math.round(slot.center) + (isBack && slot.size ? 10 : 0);
    const start = [bands[first.layer].start + depthOf(first.box), across(first)];
    const end = [bands[last.layer].start, across(last)];
    const bends = slots.slice(1).map((slot, at) => {
      const [from, to] = [across(slots[at]), across(slot)];
      if (from === to) return "";
      const [leaves, arrives] = [bands[slot.layer - 1].end + (isBack ? ARROWHEAD : 2), bands[slot.layer].start - ARROWHEAD];
      const middle = (leaves + arrives) / 2;
      return `L${point(leaves, from)}C${point(middle, from)} ${point(middle, to)} ${point(arrives, to)}`;
    });
    traceArrow(lines.get(arrow), `M${point(...start)}${bends.join("")}L${point(...end)}`, point, isBack ? start : end, isBack ? -1 : 1);
  }
}

/** Draws the calls from left to right, if the longest chain of them fits. */
function drawColumns({ part, isEntrance, elements, leastWidths, lines, room }) {
  const [NARROWEST_BOX, WIDEST_GAP] = [128, 110];
  const column = columnsOf(part, isEntrance);
  const count = Math.max(...column.values()) + 1;
  const narrowest = Math.max(NARROWEST_BOX, ...part.boxes.map((box) => leastWidths[box]));
  const width = Math.min(Math.max(WIDEST_BOX, narrowest), Math.floor((room - (count - 1) * LAYER_GAP) / count));
  if (width < narrowest) return null;

  const step = Math.min(width + WIDEST_GAP, (room - width) / (count - 1));
  const bands = Array.from({ length: count }, (_, at) => ({ start: at * step, end: at * step + width }));
  for (const box of part.boxes) setPixels(elements[box], { left: bands[column.get(box)].start, width });
  const { start, extent, stops } = inLayers(part, column, (box) => elements[box].offsetHeight);
  for (const box of part.boxes) setPixels(elements[box], { top: start(box) });
  traceThroughLayers(lines, stops, rightwards, bands, () => width);
  return extent;
}

/** Draws the calls from top to bottom, except on a phone, where a row would have too few boxes. */
function drawRows({ part, elements, leastWidths, lines, room }) {
  const [LEAST_ROOM, NARROWEST_BOX] = [560, 144];
  if (room < LEAST_ROOM) return null;
  const narrowest = (box) => Math.max(NARROWEST_BOX, leastWidths[box]);
  const rows = rowsOf(part, narrowest, room);
  if (!rows) return null;

  const rowOf = new Map(rows.flatMap((row, at) => row.boxes.map((box) => [box, at])));
  const widthOf = (box) => {
    const { boxes, spare } = rows[rowOf.get(box)];
    // The boxes take only half of the spare room, so that they can still move towards their callers.
    return clamp(narrowest(box) + Math.floor(spare / 2 / boxes.length), narrowest(box), WIDEST_BOX);
  };
  const { start, extent, stops } = inLayers(part, rowOf, widthOf, room);
  const margin = Math.floor((room - extent) / 2);
  for (const box of part.boxes) setPixels(elements[box], { left: margin + start(box), width: widthOf(box) });
  const heights = new Map(part.boxes.map((box) => [box, elements[box].offsetHeight]));
  const bands = bandsOfRows(rows, heights, stops);
  for (const box of part.boxes) setPixels(elements[box], { top: bands[rowOf.get(box)].start });
  traceThroughLayers(lines, stops, (along, across) => downwards(along, margin + across), bands, (box) => heights.get(box));
  return bands.at(-1).end;
}

/** Returns the `start` and the `end` of each row. Flat arrows are hard to tell apart, so those that go far sideways widen their gap. */
function bandsOfRows(rows, heights, stops) {
  const LEAST_SLOPE = 1 / 7;
  const gapsBelow = rows.map(() => LAYER_GAP);
  for (const { layer, center, after } of new Set([...stops.values()].flat())) {
    for (const next of after) gapsBelow[layer] = Math.max(gapsBelow[layer], Math.round(Math.abs(next.center - center) * LEAST_SLOPE));
  }
  let start = 0;
  return rows.map(({ boxes }, at) => {
    const band = { start, end: start + Math.max(...boxes.map((box) => heights.get(box))) };
    start = band.end + gapsBelow[at];
    return band;
  });
}

/** Draws the boxes below each other, with the arrows beside them. This always fits. */
function drawOneColumn({ part, isEntrance, elements, lines, room }) {
  const { order, lane, lanes } = inOneColumn(part, isEntrance);
  const step = Math.min(9, room / 3 / lanes);
  const left = Math.round(lanes * step + 12);
  for (const box of order) setPixels(elements[box], { left, width: Math.min(room - left, 520) });
  const heights = order.map((box) => elements[box].offsetHeight);
  const tops = new Map();
  const height = order.reduce((top, box, at) => { tops.set(box, top); return top + heights[at] + 8; }, 0) - 8;
  for (const box of order) setPixels(elements[box], { top: tops.get(box) });
  for (const arrow of part.arrows) {
    const [from, to] = [tops.get(arrow.from) + heights[order.indexOf(arrow.from)] - 11, tops.get(arrow.to) + 12];
    const [x, turn] = [left - 18 - lane.get(arrow.from) * step, to > from ? 6 : -6];
    const path = `M${left} ${from}H${x + 6}Q${x} ${from} ${x} ${from + turn}V${to - turn}Q${x} ${to} ${x + 6} ${to}H${left}`;
    traceArrow(lines.get(arrow), path, rightwards, [left, to], 1);
  }
  return height;
}
