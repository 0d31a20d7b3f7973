// Keeps the page where the reader is: what they use stays in place, and no panel covers it.

/** Whether a part of an element is in the window. */
function isInView(element) {
  const { top, bottom, height } = element.getBoundingClientRect();
  return height > 0 && bottom > 0 && top < innerHeight;
}

/** The section above which `keepInPlace` has added space. */
let paddedSection = null;

/**
 * Makes a `change` that alters the height of other parts, and scrolls so that the focused control doesn't move. A button that is
 * drawn again has the same `data-node` or `data-zone`. If the focus passes to another control, that is brought into view.
 */
function keepInPlace(change) {
  const before = document.activeElement;
  const top = before !== document.body && isInView(before) ? before.getBoundingClientRect().top : null;
  paddedSection?.style.removeProperty("padding-top");
  document.body.style.removeProperty("padding-bottom");
  change();

  const after = document.activeElement;
  const isSame = after === before || ["node", "zone"].some((key) => key in after.dataset && after.dataset[key] === before.dataset[key]);
  if (top !== null && isSame) scrollTo(after, top);
  else if (top !== null) after.scrollIntoView({ block: "nearest" });
  placePanels();

  /** The page cannot scroll beyond its ends, so it gets the missing space. */
  function scrollTo(element, wanted) {
    const offset = () => element.getBoundingClientRect().top - wanted;
    scrollBy(0, offset());
    if (offset() <= -1) {
      paddedSection = element.closest(".section");
      paddedSection?.style.setProperty("padding-top", `${-offset()}px`);
    } else if (offset() >= 1) {
      document.body.style.paddingBottom = `${offset() + Math.max(0, innerHeight - document.body.offsetHeight)}px`;
      scrollBy(0, offset());
    }
  }
}

/** The function that places each floating panel. */
const panelPlacers = new WeakMap();

/**
 * Lets a `panel` float at the bottom of the window while it `isWanted`, or at the top if it would cover its `subject` or the focus.
 * Both are functions. Returns the panel.
 */
function floating(panel, isWanted, subject) {
  const [GAP, LARGEST_SHARE, LEAST_HEIGHT] = [12, 0.35, 60];
  panel.classList.add("floating");
  panel.hidden = true;
  panelPlacers.set(panel, () => {
    panel.hidden = !isWanted();
    if (panel.hidden) return;

    const largest = LARGEST_SHARE * innerHeight;
    const needed = Math.min(panel.scrollHeight, largest) + GAP;
    /** Returns the space between an edge of the window and an element. */
    const room = (edge, element) => {
      if (!element || element === document.body || panel.contains(element) || !isInView(element)) return Infinity;
      const { top, bottom } = element.getBoundingClientRect();
      return edge === "top" ? top : innerHeight - bottom;
    };
    const freeEdge = (...elements) => ["bottom", "top"].find((edge) => elements.every((it) => room(edge, it) >= needed));
    const edge = freeEdge(subject(), document.activeElement) ?? freeEdge(subject()) ?? (room("top", subject()) > room("bottom", subject()) ? "top" : "bottom");
    panel.dataset.edge = edge;
    panel.style.maxHeight = `${Math.max(LEAST_HEIGHT, Math.min(largest, room(edge, subject()) - GAP))}px`;
  });
  return panel;
}

function placePanels() {
  for (const panel of document.querySelectorAll(".floating")) panelPlacers.get(panel)();
}

/** Scrolls the keyboard's focus out from under a panel that has no other place. */
function uncoverFocus() {
  placePanels();
  const focused = document.querySelector(":focus-visible");
  const own = focused?.getBoundingClientRect();
  const covers = (panel) => {
    const { top, bottom } = panel.getBoundingClientRect();
    return !panel.contains(focused) && top < own.bottom && own.top < bottom;
  };
  if (focused && [...document.querySelectorAll(".floating:not([hidden])")].some(covers)) focused.scrollIntoView({ block: "center" });
}

// Neither `scroll` nor `toggle` bubbles. The browser scrolls to the focus only after `focusin`.
for (const event of ["scroll", "toggle"]) document.addEventListener(event, placePanels, { capture: true });
window.addEventListener("resize", placePanels);
document.addEventListener("focusin", () => requestAnimationFrame(uncoverFocus));
