// The elements and the number formats that all parts of the page use.

const SIGNS = { good: "✓", doubtful: "!", bad: "✗" };

/** Creates an element with attributes and children. Strings are never parsed as HTML. */
function make(name, attributes, ...children) {
  const drawn = ["svg", "g", "path", "line"].includes(name);
  const it = drawn ? document.createElementNS(document.querySelector("svg").namespaceURI, name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (key.startsWith("on")) it.addEventListener(key.slice(2), value);
    else if (value !== null && value !== undefined && value !== false) it.setAttribute(key, value);
  }
  it.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined));
  return it;
}

/** A name of up to this many characters fits on one line of a phone, and of a box in the map. */
const SHORT_NAME = 28;
/** Lets a long name break after its separators, but not inside a variable or a number. */
const breakableName = (name) => name.split(/(?<=[._/])(?=[a-z$])(?!\w*\})/i).map((it, at) => [at ? make("wbr") : null, it]);
/** Keeps the short names in a text whole, such as `api.example-shop.io`, and lets the long ones break. */
const breakable = (text) => text.split(/(\s+)/).map((word) => {
  if (word.length > SHORT_NAME) return breakableName(word);
  return /\w-\w/.test(word) ? make("span", { class: "unbroken" }, word) : word;
});
/** Like `breakable`, but a name breaks only if it is longer than a line. */
const prose = (text) => text.split(/(\s+)/).map((it) => (/[-._/]\w/.test(it) ? make("span", { class: "word" }, breakable(it)) : it));
/** Returns the parts of a message, with the text between backticks as code. */
const withCode = (text) => text.split(/`([^`]*)`/).map((part, at) => (at % 2 ? make("code", null, breakable(part)) : prose(part)));
const andMore = (count) => (count > 0 ? make("p", { class: "soft" }, `and ${count} more`) : null);
const card = (...children) => make("div", { class: "card" }, children);

/** A table without its empty columns. On a narrow screen, the style shows each row as a block, with `data-label` before each cell. */
const table = (heads, rows) => groupedTable(heads, [[null, rows]]);

/** Like `table`, for `groups` of rows. Each is a heading, which can be `null`, and its rows. */
function groupedTable(heads, groups) {
  const rows = groups.flatMap(([, own]) => own);
  const cell = (content, column) => {
    const element = content instanceof HTMLTableCellElement ? content : make(column === 0 ? "th" : "td", column === 0 ? { scope: "row" } : null, content);
    if (heads[column]) element.dataset.label = heads[column];
    return element;
  };
  const columns = [...heads.keys()].filter((at) => rows.some((row) => row[at]));
  return make("div", { class: "scroll" }, make("table", null,
    make("thead", null, make("tr", null, columns.map((at) => make("th", { scope: "col" }, heads[at])))),
    groups.map(([heading, own]) => make("tbody", null,
      heading === null ? null : make("tr", { class: "group" }, make("th", { scope: "rowgroup", colspan: columns.length }, breakable(heading))),
      own.map((row) => make("tr", null, columns.map((at) => cell(row[at], at))))))));
}

/** A section that can be closed. The `hint` stands beside the title, and says what is inside. */
function section({ id, title, hint, isOpen = false }, ...children) {
  return make("details", { id, class: "section", open: isOpen && "" },
    make("summary", null, make("h2", null, title), " ", hint ? make("span", { class: "soft" }, hint) : null), children);
}

/** Opens the sections around an element, and scrolls to it. */
function reveal(element) {
  for (let it = element.closest("details"); it; it = it.parentNode.closest("details")) it.open = true;
  element.scrollIntoView({ block: "start" });
}

const plural = (count, what) => `${count} ${what}${count === 1 ? "" : "s"}`;
const few = (names, most = 8) => {
  const whole = names.join(", ");
  const short = `${names.slice(0, most).join(", ")} and ${names.length - most} more`;
  return short.length < whole.length ? short : whole;
};
// The amounts are formatted as in `src/core/amount.rs`.
function memory(bytes, other = bytes) {
  for (const [unit, size] of [["TiB", 2 ** 40], ["GiB", 2 ** 30], ["MiB", 2 ** 20], ["KiB", 2 ** 10]]) {
    const shown = (amount) => Math.sign(amount) * Math.floor((Math.abs(amount) * 10 + 9) / size) / 10;
    const looksEqual = bytes !== other && shown(bytes) === shown(other);
    if (Math.abs(bytes) >= size && !looksEqual) return `${shown(bytes)} ${unit}`;
  }
  return plural(bytes, "byte");
}
const cpus = (nano) => String(nano / 1e9);
function time(ms) {
  const seconds = Math.round(ms / 1000);
  if (seconds < 10) return `${Math.floor(ms / 100) / 10}s`;
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)}m${seconds % 60 ? `${seconds % 60}s` : ""}`;
  return `${Math.floor(seconds / 3600)}h${Math.floor((seconds % 3600) / 60) ? `${Math.floor((seconds % 3600) / 60)}m` : ""}`;
}
