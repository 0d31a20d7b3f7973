// Tests the HTML reports in Chromium: layout, clicks on nodes and the update timeline. Also renders the Mermaid diagrams.
//
//     node tests/browser/run.mjs PROGRAM TOOLS
//
// PROGRAM is swarm-plan. TOOLS is a directory in which the packages of package.json are installed.
// If SCREENSHOTS names a directory, screenshots of maps and narrow pages are saved there. If ONLY is a pattern, only the tests whose
// names match it run.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

const [program, tools] = process.argv.slice(2).map((it) => resolve(it));
const load = createRequire(join(tools, "package.json"));
const { chromium } = load("playwright-core");
const stories = join(import.meta.dirname, "../../fixtures/plan");
const names = readdirSync(stories, { withFileTypes: true }).filter((it) => it.isDirectory()).map((it) => it.name);
const work = mkdtempSync(join(tmpdir(), "swarm-plan-pages-"));

/** Returns the plan of a directory with `stack.yml`, `nodes.yml` and optionally `args`, with some `more` arguments. */
function plan(folder, format, ...more) {
  let args = "";
  try { args = readFileSync(join(folder, "args"), "utf8"); } catch { /* The file is optional. */ }
  const name = folder.endsWith("running") ? "running" : "shop";
  const options = ["plan", "-c", "stack.yml", "-n", "nodes.yml", "-s", name, "--format", format, ...args.split(/\s+/).filter(Boolean), ...more];
  const done = spawnSync(program, options, { cwd: folder, encoding: "utf8", maxBuffer: 1 << 28 });
  assert.ok(done.status === 0 || done.status === 1, `${folder}: ${done.stderr}`);
  return done.stdout;
}

/** Returns the last line of a plan as a page shows it: with its sign, but without backticks and the option for a section. */
const verdictOf = (report) => report.trimEnd().split("\n").at(-1).replaceAll("`", "").replace(" (--show updates)", "").replace(/^\?/, "!");
const headingOf = async (page) => (await page.locator(".verdict:has(h1)").locator(".sign, h1").allInnerTexts()).join(" ");

/** Returns a new directory with these `files`. An object is written as JSON, which is valid YAML. */
function folderWith(files) {
  const folder = mkdtempSync(join(work, "files-"));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), typeof content === "string" ? content : JSON.stringify(content));
  return folder;
}

/** Returns the page of the story `node-lost` without its `--down`, so that the reader chooses the scenario. */
const withScenarios = () => plan(folderWith(Object.fromEntries(["stack.yml", "nodes.yml"].map((it) => [it, readFileSync(join(stories, "node-lost", it), "utf8")]))), "html");

const THREE_NODES = "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n";
/** Returns a service that can only run on the nodes whose names fit a `condition`, such as `== w1`. */
const placed = (condition, image = "app:1") => ({ image, deploy: { placement: { constraints: [`node.hostname ${condition}`] } } });
const pageOf = (services, args = "") => plan(folderWith({ "nodes.yml": THREE_NODES, "stack.yml": { services }, args }), "html");
/** Returns the page of several `stacks`, each with its services. */
function pageOfStacks(stacks) {
  const files = Object.entries(stacks).map(([name, services]) => [`${name}.yml`, { services }]);
  const script = Object.keys(stacks).map((it) => `docker stack deploy -c ${it}.yml ${it}\n`).join("");
  const cwd = folderWith({ "nodes.yml": THREE_NODES, "deploy.sh": script, ...Object.fromEntries(files) });
  return spawnSync(program, ["plan", "--format", "html"], { cwd, encoding: "utf8" }).stdout;
}
const rowsOfServices = (page) => page.locator("#services tr").evaluateAll((them) => them.map((row) => [...row.cells].map((it) => it.textContent.trim())));

/** Returns the HTML diff of a directory with `old.yml` and `new.yml`, or with `args`. */
function diff(folder) {
  const args = existsSync(join(folder, "args")) ? readFileSync(join(folder, "args"), "utf8") : "old.yml new.yml";
  const options = ["diff", "-s", "shop", "--format", "html", ...args.split(/\s+/).filter(Boolean)];
  const done = spawnSync(program, options, { cwd: folder, encoding: "utf8", maxBuffer: 1 << 28 });
  assert.ok(done.stdout.startsWith("<!doctype html>"), `${folder}: ${done.stderr}`);
  return done.stdout;
}

const switches = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: switches });

/** Opens a page. The returned `done` closes it, and fails on any request, error, dialog or console message. */
async function open(name, text, options = {}, hash = "") {
  const file = join(work, `${name}.html`);
  writeFileSync(file, text);
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, colorScheme: "light", ...options });
  const page = await context.newPage();
  const wrong = [];
  page.on("pageerror", (it) => wrong.push(`error: ${it.message}`));
  page.on("console", (it) => wrong.push(`console: ${it.text()}`));
  page.on("dialog", (it) => { wrong.push(`dialog: ${it.message()}`); it.dismiss(); });
  page.on("request", (it) => { if (!it.url().startsWith(`file://${file}`) && it.url() !== "data:,") wrong.push(`request: ${it.url()}`); });
  await page.goto(`file://${file}${hash}`);
  const done = async () => {
    assert.deepEqual(wrong, [], name);
    await context.close();
  };
  return { page, done };
}

/** Changes the width of the window, and waits for the frames in which the map follows it. */
async function resize(page, width) {
  await page.setViewportSize({ width, height: 800 });
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(resolve)))));
}

/** Opens all sections, and what is folded inside them. */
const openAll = (page) => page.locator("details").evaluateAll((them) => them.forEach((it) => {
  it.open = true;
  it.dispatchEvent(new Event("toggle"));
}));

const openSections = (page) => page.locator(".section[open]").evaluateAll((them) => them.map((it) => it.id));

/** Returns the runs of letters and digits that are spread over two lines. */
const brokenWords = (page) => page.evaluate(() => {
  const [texts, range, found] = [document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT), new Range(), []];
  while (texts.nextNode()) {
    for (const { 0: word, index } of texts.currentNode.data.matchAll(/[a-z\d]+/gi)) {
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      if (range.getClientRects().length > 1) found.push(word);
    }
  }
  return found;
});

/** Returns the page of a proxy on m1 and 49 stacks behind it, whose databases are on w1. `app_1` calls `app`, `app_7` is pending, and `app_8` has a warning. */
function fiftyStacks() {
  const folder = mkdtempSync(join(work, "fifty-"));
  const on = (node) => ({ placement: { constraints: [`node.hostname == ${node}`] } });
  const traefik = { image: "traefik:v3.3", command: ["--providers.swarm", "--providers.swarm.exposedByDefault=false", "--entrypoints.web.address=:80"],
    ports: ["80:80"], volumes: ["/var/run/docker.sock:/var/run/docker.sock"], networks: ["public"], deploy: on("m1") };
  const stacks = { proxy: { traefik } };
  for (const name of ["app", "documentmanagement_internationalization", ...Array.from({ length: 47 }, (_, at) => `app_${at + 1}`)]) {
    const labels = ["traefik.enable=true", "traefik.swarm.network=public", `traefik.http.routers.${name}.rule=Host(\`${name.replace("_", ".")}.example.org\`)`,
      `traefik.http.services.${name}.loadbalancer.server.port=80`];
    stacks[name] = {
      web: { image: "web:1", environment: { DB_HOST: "db" }, networks: ["public", "default"], deploy: { labels, ...on("m1") } },
      db: { image: "db:1", deploy: on(name === "app_7" ? "none" : "w1") },
    };
  }
  stacks.app_1.web.environment.API_URL = "http://app_web:80";
  stacks.app_8.db.image = "postgres:16";
  for (const [name, services] of Object.entries(stacks)) writeFileSync(join(folder, `${name}.yml`), JSON.stringify({ services, networks: { public: { external: true } } }));
  writeFileSync(join(folder, "deploy.sh"), Object.keys(stacks).map((it) => `docker stack deploy -c ${it}.yml ${it}\n`).join(""));
  writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
  return spawnSync(program, ["plan", "--format", "html"], { cwd: folder, encoding: "utf8", maxBuffer: 1 << 28 }).stdout;
}
const fifty = fiftyStacks();

/** Returns the page of a stack. `calls` has the services that each one calls, and those in `routed` get a route. */
function pageOfCalls(calls, routed) {
  const folder = mkdtempSync(join(work, "calls-"));
  const services = [...new Set(Object.entries(calls).flat(2))].map((name) => [name, {
    image: "app:1",
    environment: (calls[name] ?? []).map((it, at) => `S${at}_URL=http://${it}:80`),
    deploy: { labels: routed.includes(name) ? { [`traefik.http.routers.${name}.rule`]: `Host(\`${name}.example.org\`)` } : {} },
  }]);
  writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
  writeFileSync(join(folder, "stack.yml"), JSON.stringify({ services: Object.fromEntries(services) }));
  return plan(folder, "html");
}

/** Returns the pages of 3, 6, 12 and 40 services. All but the first have a chain of calls that is too long for columns. */
function pagesBySize() {
  const chain = { web: ["gateway"], gateway: ["orders"], orders: ["billing"], billing: ["ledger"], ledger: ["db"] };
  const shop = { ...chain, admin: ["gateway", "db"], gateway: ["orders", "catalog", "auth"], orders: ["billing", "queue", "db"],
    billing: ["ledger", "orders"], catalog: ["cache", "db"], auth: ["cache", "db"], mailer: ["queue"] };
  const apps = Array.from({ length: 14 }, (_, at) => `app${at}`);
  const platform = { ...shop, ...Object.fromEntries(apps.map((it) => [it, ["auth", `${it}-store`]])) };
  return {
    3: pageOfCalls({ web: ["api"], api: ["db"] }, ["web"]),
    6: pageOfCalls(chain, ["web"]),
    12: pageOfCalls(shop, ["web", "admin"]),
    40: pageOfCalls(platform, ["web", "admin", ...apps]),
  };
}
const bySize = pagesBySize();

/** Returns a repository with a proxy on each manager and nine stacks behind it, whose `web` has an uncommitted new image. */
function tenStacks() {
  const apps = ["shop", "blog", "wiki", "chat", "mail", "photos", "tickets", "billing", "status"];
  const networks = { public: { external: true } };
  const traefik = { image: "traefik:v3.3", command: ["--providers.swarm", "--providers.swarm.exposedByDefault=false", "--entrypoints.web.address=:80"], networks: ["public"],
    ports: [{ target: 80, published: 80, mode: "host" }], volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: { mode: "global", placement: { constraints: ["node.role == manager"] } } };
  const stack = (name, at, tag) => ({ networks, services: {
    web: { image: `example/${name}:${tag}`, environment: { DB_HOST: "db" }, networks: ["public", "default"], deploy: { replicas: 2, labels: ["traefik.enable=true", "traefik.swarm.network=public",
      `traefik.http.routers.${name}.rule=Host(\`${name}.example.org\`)`, `traefik.http.services.${name}.loadbalancer.server.port=80`] } },
    db: { ...placed(`== w${1 + (at % 2)}`), ports: [`${5400 + at}:5432`] },
  } });
  const cwd = folderWith({
    "nodes.yml": "managers: {m1: {zone: a}, m2: {zone: b}, m3: {zone: c}}\nworkers: {w1: {zone: a}, w2: {zone: b}, w3: {zone: c}}\n",
    "deploy.sh": ["proxy", ...apps].map((it) => `docker stack deploy -c ${it}.yml ${it}\n`).join(""),
    "proxy.yml": { services: { traefik }, networks },
    ...Object.fromEntries(apps.map((name, at) => [`${name}.yml`, stack(name, at, "1.4")])),
  });
  spawnSync("sh", ["-c", "git init -q && git add . && git -c user.name=test -c user.email=test@example.org commit -qm first"], { cwd });
  apps.forEach((name, at) => writeFileSync(join(cwd, `${name}.yml`), JSON.stringify(stack(name, at, "1.5"))));
  return cwd;
}
const ten = tenStacks();
const inTenStacks = (...args) => spawnSync(program, args, { cwd: ten, encoding: "utf8", maxBuffer: 1 << 28 }).stdout;
const SCREENS = [{ width: 1280, height: 900 }, { width: 390, height: 800 }];

/** Waits until the page has reacted to a scroll or to a new focus. */
const settle = (page) => page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));

/** Whether the reader can see an element: its start and its middle are in the window, and nothing covers them. */
const canBeSeen = (locator) => locator.evaluate((element) => {
  const { left, top, width, height } = element.getBoundingClientRect();
  return [top + 5, top + Math.min(height / 2, 60)].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
});

/** Scrolls an element to the `start`, the `center` or the `end` of the window, and clicks it there. Returns where it was. */
async function clickAt(locator, block) {
  await locator.evaluate((element, at) => element.scrollIntoView({ block: at }), block);
  await settle(locator.page());
  const box = await locator.boundingBox();
  await locator.page().mouse.click(box.x + box.width / 2, box.y + Math.min(box.height / 2, 20));
  await settle(locator.page());
  return box;
}

const layouts = (page) => page.locator(".drawing").evaluateAll((them) => [...new Set(them.map((it) => it.dataset.layout))]);

/** Returns the boxes of the map that are cut off or covered, and the arrows that cross a box or miss their own. */
const flawsOfMap = (page) => page.locator(".drawing").evaluateAll((drawings) => drawings.flatMap((drawing) => {
  const frame = drawing.getBoundingClientRect();
  const boxes = [...drawing.querySelectorAll(".box")].map((it) => ({ it, name: it.dataset.name, area: it.getBoundingClientRect() }));
  const meet = (a, b, reach = 1) => a.left <= b.right + reach && b.left <= a.right + reach && a.top <= b.bottom + reach && b.top <= a.bottom + reach;
  const sticksOut = (area) => Math.max(frame.left - area.left, area.right - frame.right, frame.top - area.top, area.bottom - frame.bottom) > 1;
  const flaws = [];
  for (const { it, name, area } of boxes) {
    if (sticksOut(area) || it.scrollWidth > it.clientWidth) flaws.push(`${name} is cut off`);
    if (boxes.some((other) => other.it !== it && meet(area, other.area))) flaws.push(`${name} is covered`);
  }
  for (const { children: [shaft, head], dataset: { from, to } } of drawing.querySelectorAll("g")) {
    const length = shaft.getTotalLength();
    const steps = Math.ceil(length / 4);
    const points = Array.from({ length: steps + 1 }, (_, at) => shaft.getPointAtLength((length * at) / steps)).map(({ x, y }) => new DOMRect(frame.x + x, frame.y + y));
    const starts = boxes.some(({ name, area }) => name === from && (meet(area, points[0]) || meet(area, points.at(-1))));
    const ends = boxes.some(({ it, name, area }) => name === to && !it.matches(".route, .port") && meet(area, head.getBoundingClientRect()));
    if (!starts || !ends) flaws.push(`${from} → ${to} misses its box`);
    for (const { name, area } of boxes) if (points.some((it) => meet(area, it, -1))) flaws.push(`${from} → ${to} crosses ${name}`);
  }
  return flaws;
}));

const tests = {
  async "every page shows its plan, wide and narrow, light, dark and printed"() {
    for (const story of names) {
      const folder = join(stories, story);
      const [text, facts] = [plan(folder, "html"), JSON.parse(plan(folder, "json"))];
      const { page, done } = await open(story, text);
      await openAll(page);
      assert.equal(await headingOf(page), verdictOf(plan(folder, "human")));
      assert.doesNotMatch(await page.locator("main").innerText(), /`|\b(undefined|NaN)\b/, story);
      assert.equal(await page.locator(".node").count(), facts.nodes.length, story);
      if (!facts.what_if) assert.equal(await page.locator("[data-update]").count(), facts.quorum.kept ? facts.update.length : 0, story);
      const pending = await page.locator("[data-pending]").evaluateAll((them) => them.flatMap((it) => it.dataset.pending.split(" ")));
      assert.deepEqual(pending.sort(), facts.pending.map((it) => it.service).sort(), story);
      const chips = await page.locator(".nodes .task:not(.came)").allInnerTexts();
      const shown = chips.map((it) => Number((it.match(/×(\d+)$/) || [0, 1])[1])).reduce((sum, it) => sum + it, 0);
      assert.equal(shown, facts.placement.filter((it) => it.message === null && it.node !== null).length, story);
      assert.equal(await page.locator("#services tbody tr:not(.group)").count(), facts.services.filter((it) => it.key !== null).length, story);
      const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
      const light = await paper();
      await page.emulateMedia({ colorScheme: "dark" });
      assert.notEqual(await paper(), light);
      await page.emulateMedia({ media: "print" });
      assert.equal(await paper(), "rgb(255, 255, 255)");
      assert.equal(await page.locator("input[type=range]:visible").count(), 0);
      await page.emulateMedia({ media: "screen", colorScheme: "light" });
      await resize(page, 360);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, `${story} is wider than a telephone`);
      await done();
    }
  },

  async "the page of a diff has one banner, marked values, and a timeline for each stack"() {
    const cwd = mkdtempSync(join(work, "change-"));
    const write = (web, db) => {
      writeFileSync(join(cwd, "blog.yml"), `services: {web: {image: "example/web:\${TAG}", command: "<b>${web}"}}`);
      writeFileSync(join(cwd, "shop.yml"), `services: {web: {image: "nginx:${web}"}, same: {image: "nginx:1.27"},
        db: {image: "postgres:${db}", volumes: ["data:/var/lib/postgresql/data"]}}\nvolumes: {data: {}}`);
    };
    writeFileSync(join(cwd, "nodes.yml"), "nodes: {m1: manager}");
    writeFileSync(join(cwd, "deploy.sh"), "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n");
    write("1.28", 16);
    spawnSync("sh", ["-c", "git init -q && git add . && git -c user.name=test -c user.email=test@example.org commit -qm first"], { cwd });
    write("1.29", 17);
    for (const [stacks, drawn] of [[["shop"], ["shop_web"]], [[], ["blog_web", "shop_web"]]]) {
      const { page, done } = await open("change", spawnSync(program, ["diff", "HEAD", ...stacks, "--format", "html"], { cwd, encoding: "utf8" }).stdout);
      assert.match(await page.locator(".verdict").innerText(), /1 error will break shop/);
      assert.match(await page.locator(".problem").first().innerText(), /PostgreSQL 17[^]*dump the data/);
      assert.deepEqual(await page.locator(".change", { hasText: "postgres:16" }).locator("del, ins").allInnerTexts(), ["16", "17"]);
      assert.deepEqual(await page.locator("[data-update]:visible").evaluateAll((them) => them.map((it) => it.dataset.update)), drawn);
      assert.doesNotMatch(await page.locator("main").innerText(), /`/);
      assert.equal(await page.locator("ins b").count(), 0);
      await done();
    }
  },

  async "all columns of plan and diff are visible at 390 pixels"() {
    const diffs = join(stories, "../diff");
    const pages = names.map((it) => [`plan-${it}`, plan(join(stories, it), "html")]);
    for (const entry of readdirSync(diffs, { withFileTypes: true }).filter((it) => it.isDirectory())) {
      pages.push([`diff-${entry.name}`, diff(join(diffs, entry.name))]);
    }
    const long = "a-service-with-a-very-long-name-that-does-not-fit";
    writeFileSync(join(work, "nodes.yml"), `nodes: {m1: {role: manager}, ${long.replace("service", "worker")}: {}}\n`);
    for (const [file, volume] of [["old.yml", "old"], ["new.yml", "new"], ["stack.yml", "new"]]) {
      const service = `{image: "postgres:16", volumes: ["${volume}:/var/lib/postgresql/data"], deploy: {replicas: 2}}`;
      writeFileSync(join(work, file), `services: {${long.replaceAll("-", "_")}: ${service}}\nvolumes: {${volume}: {}}\n`);
    }
    pages.push(["plan-long-names", plan(work, "html")], ["diff-long-names", diff(work)]);
    for (const [name, text] of pages) {
      const { page, done } = await open(name, text, { viewport: { width: 390, height: 800 } });
      await openAll(page);
      if (await page.locator(".node").count()) await page.locator(".node").last().click();
      await openAll(page);
      const problems = await page.evaluate(() => [...document.querySelectorAll("tbody tr > *")].flatMap((cell) => {
        if (!cell.textContent) return [];
        const { left, right, width } = cell.getBoundingClientRect();
        if (width === 0 || left < 0 || right > 390 || cell.scrollWidth > cell.clientWidth) return [`cut off: ${cell.textContent}`];
        const head = cell.closest("table").tHead?.rows[0].cells[cell.cellIndex].textContent;
        const isLabelled = !head || cell.cellIndex === 0 || getComputedStyle(cell, "::before").content.includes(head);
        return isLabelled ? [] : [`no label: ${cell.textContent}`];
      }));
      assert.deepEqual(problems, [], name);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
      if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}.png`), fullPage: true });
      await done();
    }
  },

  async "clicking a node simulates its loss, and Escape restores it"() {
    const { page, done } = await open("click", withScenarios());
    const node = (name) => page.locator(`[data-node="${name}"]`);
    const chips = (name) => node(name).locator(".task").allInnerTexts();
    assert.deepEqual(await chips("w2"), ["api ×2", "db"]);
    await node("w1").click();
    assert.equal(await node("w1").getAttribute("aria-pressed"), "true");
    assert.deepEqual(await chips("w2"), ["api ×2", "db", "+ api"]);
    assert.deepEqual(await page.locator("#nowhere .task").allInnerTexts(), ["api", "batch"]);
    const told = await page.locator("[data-lost]").innerText();
    assert.match(told, /✗ Without w1/);
    assert.match(told, /shop_api\.3\s+✗ will stay pending: no suitable node \(/);
    assert.match(told, /shop_batch\.1\s+✗ will not be replaced: its restart policy/);
    assert.match(await node("w2").innerText(), /CPUs reserved\s+4 of 4/);
    assert.equal(await page.evaluate(() => location.hash), "#without=w1");
    await page.keyboard.press("Escape");
    assert.equal(await page.locator("[data-lost]").count(), 0);
    assert.deepEqual(await chips("w2"), ["api ×2", "db"]);
    await page.locator('[data-zone="b"]').click();
    assert.deepEqual(await page.locator('[data-node][aria-pressed="true"]').evaluateAll((them) => them.map((it) => it.dataset.node)), ["m2", "w2"]);
    await done();
  },

  async "the page can be used with only the keyboard"() {
    const { page, done } = await open("keyboard", withScenarios());
    for (let presses = 0; presses < 60 && !(await page.evaluate(() => document.activeElement.matches(".node"))); presses++) await page.keyboard.press("Tab");
    const focused = () => page.evaluate(() => document.activeElement.dataset.node);
    assert.equal(await focused(), "m1");
    await page.keyboard.press("ArrowRight");
    assert.equal(await focused(), "w1");
    await page.keyboard.press("Enter");
    assert.match(await page.locator("[data-lost]").innerText(), /Without w1/);
    assert.equal(await focused(), "w1");
    await page.locator("#updates > summary").press("Enter");
    await page.locator("[data-update] > summary").first().press("Enter");
    await page.locator("input[type=range]").first().focus();
    const said = () => page.locator("output").first().innerText();
    const before = await said();
    await page.keyboard.press("End");
    assert.notEqual(await said(), before);
    await done();
  },

  async "a replica that the deploy adds has no old version"() {
    const folder = mkdtempSync(join(work, "scaled-"));
    const stack = (tag, replicas) => `services: {web: {image: "example/web:${tag}", deploy: {replicas: ${replicas}}}}`;
    writeFileSync(join(folder, "old.yml"), stack("1.4", 3));
    writeFileSync(join(folder, "new.yml"), stack("1.5", 4));
    writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}");
    writeFileSync(join(folder, "args"), "old.yml new.yml -n nodes.yml");
    const { page, done } = await open("scaled", diff(folder));
    assert.equal(await page.locator(".lane:has(.new)").count(), 4);
    assert.equal(await page.locator(".lane:has(.old, .stopping)").count(), 3);
    await done();
  },

  async "the timeline of an update can be navigated"() {
    const folder = join(stories, "fits");
    const update = JSON.parse(plan(folder, "json")).update.find((it) => it.service === "shop_api");
    const { page, done } = await open("scrub", plan(folder, "html"));
    const card = page.locator('[data-update="shop_api"]');
    await page.locator("#updates > summary").click();
    assert.equal(await page.locator("[data-update][open]").count(), 0);
    await card.locator("summary").click();
    assert.match(await card.locator(".course").innerText(), /1st\s+2nd\s+3rd\s+4th/);
    const said = () => card.locator("output").innerText();
    assert.match(await said(), /^after 0s: 4 of 4 running/);
    // With the slider between two events, the page shows the task count of the earlier one.
    const steps = update.steps.filter((it, at, all) => at + 1 < all.length && all[at + 1].at_ms - it.at_ms > 2000);
    assert.ok(steps.length >= 4);
    for (const step of steps) {
      await card.locator("input").evaluate((it, at) => { it.step = 1; it.value = at; it.dispatchEvent(new Event("input")); }, step.at_ms + 500);
      assert.match(await said(), new RegExp(`: ${step.running} of 4 running · ${[...new Set(update.steps.map((it) => it.task))].indexOf(step.task) + 1}(st|nd|rd|th): `));
    }
    // Step through the events with the buttons, then drag across the chart.
    await card.locator("input").evaluate((it) => { it.value = 0; it.dispatchEvent(new Event("input")); });
    await card.getByText("event ▸").click();
    assert.match(await said(), /3 of 4 running · 1st: the old task has stopped/);
    await card.getByText("◂ event").click();
    assert.match(await said(), /^after 0s: 4 of 4 running/);
    await card.locator(".curve").scrollIntoViewIfNeeded();
    const curve = await card.locator(".curve").boundingBox();
    await page.mouse.move(curve.x + 5, curve.y + 20);
    await page.mouse.down();
    await page.mouse.move(curve.x + curve.width + 5, curve.y + 20);
    await page.mouse.up();
    assert.match(await said(), /^after 1m\d+s: 4 of 4 running/);
    await card.getByText("play").click();
    await page.waitForFunction(() => /^after [1-9]\d*s/.test(document.querySelector('[data-update="shop_api"] output').innerText));
    await done();
    const there = await open("address", plan(folder, "html"), {}, "#without=w2&update=shop_db&at=5000");
    assert.match(await there.page.locator('[data-update="shop_db"] output').innerText(), /^after 5s: 0 of 1 running/);
    assert.match(await there.page.locator("[data-lost]").innerText(), /Without w2/);
    await there.done();
  },

  async "a pending task shows the result of every filter on every node"() {
    const { page, done } = await open("pending", plan(join(stories, "pending-by-constraint"), "html"));
    const rows = await page.locator("[data-pending=shop_db] tr").evaluateAll((them) => them.map((row) => [...row.cells].map((it) => it.innerText.trim() + (it.className === "first" ? " (Swarm's)" : ""))));
    assert.deepEqual(rows[0], ["nodes", "ready", "resources", "constraints"]);
    assert.deepEqual(rows.find((it) => it[0] === "w2"), ["w2", "passes", "✗ has only 2 GiB of memory free (4 GiB needed) (Swarm's)", "✗ does not match node.labels.storage == ssd"]);
    assert.match(await page.locator("#problems").innerText(), /docker node update --availability active w3/);
    await done();
  },

  async "markup in node and zone names is shown as text"() {
    const names = ["</script><b>bold</b>", `it's "quoted" <!--`, "<img src=x onerror=alert(1)>", "{{text}} ${x}"];
    const nodes = names.map((it, at) => `  ${JSON.stringify(it)}: {zone: ${JSON.stringify(`"><i>${at}</i>`)}, role: ${at ? "worker" : "manager"}}`);
    writeFileSync(join(work, "nodes.yml"), `nodes:\n${nodes.join("\n")}\n`);
    writeFileSync(join(work, "stack.yml"), "services: {web: {image: nginx, deploy: {replicas: 4}}, db: {image: x, deploy: {placement: {constraints: [node.hostname == nowhere]}}}}\n");
    const { page, done } = await open("hostile", plan(work, "html"));
    assert.deepEqual(await page.locator(".node header b").allInnerTexts(), names);
    assert.deepEqual(await page.locator(".zone > header b").allInnerTexts(), names.map((_, at) => `zone "><i>${at}</i>`));
    assert.equal(await page.locator("img").count(), 0);
    assert.equal(await page.locator("script").count(), 4);
    await page.locator(".node").nth(2).click();
    assert.match(await page.locator("[data-lost]").innerText(), /Without <img src=x onerror=alert\(1\)>/);
    await done();
    await drawn(plan(work, "markdown"), "hostile");
  },

  async "the map marks the deploy and a failure, and lists the calls of a service"() {
    const { page, done } = await open("map", plan(join(stories, "connected"), "html"));
    const box = (name, kind = "service") => page.locator(`[data-box="${kind}"][data-name="shop_${name}"]`);
    const marks = () => page.locator(".box").evaluateAll((them) => Object.fromEntries(them.filter((it) => it.lastChild.innerText)
      .map((it) => [it.querySelector("b").innerText, it.lastChild.innerText])));
    const arrows = (kind) => page.locator(`#map g${kind}`).evaluateAll((them) => them.map((it) => `${it.dataset.from} ${it.dataset.to}`.replaceAll("shop_", "")).sort());
    assert.equal(await box("traefik", "port").innerText(), "ports 80, 443");
    assert.deepEqual(await box("api").locator(".networks > span").allInnerTexts(), ["app", "data", "edge"]);
    assert.deepEqual(await marks(), {
      "api": "↻ requests can fail for up to 26s\n! needs cache", "cache": "↻ down for 15s", "worker": "+ new", "api.example.com": "! needs cache", "shop.example.com": "! needs cache",
    });
    await page.locator("#map select").selectOption({ label: "without w1" });
    assert.equal((await marks()).db, "✗ stays down");
    assert.match((await marks()).worker, /! needs db$/);
    assert.equal((await marks())["grafana.example.com"], undefined);
    assert.equal(await page.locator('[data-node="w1"]').getAttribute("aria-pressed"), "true");
    await page.keyboard.press("Escape");
    assert.deepEqual(await arrows(".cut"), ["api cache"]);
    await box("db").focus();
    await page.keyboard.press("Enter");
    assert.deepEqual(await arrows(".chosen"), ["api db", "worker db"]);
    assert.match(await page.locator("#map .details").innerText(), /api calls it as db:5432 DATABASE_URL, stack\.yml:\d+[^]*affects shop_api and shop_worker/);
    // The page follows the arrows to the same callers and routes as the terminal.
    const terminal = spawnSync(program, ["plan", "-c", "stack.yml", "-n", "nodes.yml", "-s", "shop", "--down", "w1"], { cwd: join(stories, "connected"), encoding: "utf8" });
    const said = (await page.locator("#map .details p").innerText()).replace("If it is down: a", "A");
    assert.ok(said.includes("routes") && terminal.stdout.replace(/\s+/g, " ").includes(said), said);
    // A route goes through its proxy, and the proxy does not need the services behind it.
    await box("web", "route").click();
    assert.equal(await box("web", "route").locator("> .soft").innerText(), "to web");
    assert.deepEqual(await arrows(".chosen"), ["traefik web", "web traefik"]);
    await box("traefik").click();
    assert.match(await page.locator("#map .details p").innerText(), /routes api\.example\.com, grafana\.example\.com and shop\.example\.com/);
    await page.locator('[data-network="shop_edge"]').click();
    assert.deepEqual((await page.locator(".box.service:not(.faint) b").allInnerTexts()).sort(), ["api", "grafana", "traefik", "web"]);
    await done();
  },

  async "a map of 30 services with cycles has no overlap, and its arrows meet their boxes"() {
    const name = (at) => (at === 7 ? "a-service-with-a-very-long-name-that-does-not-fit" : `s${at}`);
    const services = Array.from({ length: 30 }, (_, at) => {
      const called = [...(at < 20 ? [at + 10, 10 * Math.floor(at / 10) + 10 + ((at * 3 + 1) % 10)] : []), ...(at % 9 === 2 && at > 9 ? [at - 10] : [])];
      const labels = at < 4 ? { "traefik.http.routers.r.rule": `Host(\`${name(at)}.example.org\`)` } : {};
      return [name(at), { image: "app:1", environment: called.map((it) => `S${it}_URL=http://${name(it)}:80`), deploy: { labels } }];
    });
    writeFileSync(join(work, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
    writeFileSync(join(work, "stack.yml"), JSON.stringify({ services: Object.fromEntries(services) }));
    const { page, done } = await open("thirty", plan(work, "html"));
    assert.equal(await page.locator(".box.service").count(), 30);
    assert.equal(await page.locator("#map g").count(), 4 + services.flatMap((it) => it[1].environment).length);
    for (const width of [1280, 390, 700, 1200]) {
      await resize(page, width);
      assert.equal((await layouts(page)).includes("one-column"), width === 390, `${width}`);
      assert.deepEqual(await flawsOfMap(page), [], `${width}`);
    }
    await done();
  },

  async "a long chain is drawn in rows except on a phone, and no arrow crosses a box"() {
    for (const [size, text] of Object.entries(bySize)) {
      const { page, done } = await open("rows", text);
      assert.equal(await page.locator(".drawing .box.service").count(), Number(size));
      for (const [width, layout] of [[1280, size === "3" ? "columns" : "rows"], [500, "one-column"], [680, "rows"]]) {
        await resize(page, width);
        // The marks of a failure give the boxes of a row different heights.
        for (const label of ["without w1", "this deploy"]) {
          await page.locator("#map select").selectOption({ label });
          assert.deepEqual([await layouts(page), await flawsOfMap(page)], [[layout], []], `${size} services at ${width} pixels, ${label}`);
        }
        const tops = await page.locator(".box.service").evaluateAll((them) => Object.fromEntries(them.map((it) => [it.dataset.name, it.offsetTop])));
        assert.equal(tops.shop_web < tops.shop_db, layout !== "columns");
        if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `map-${size}-${width}.png`), fullPage: true });
      }
      await done();
    }
  },

  async "the two tables are above a map that is taller than the window"() {
    const [mapFirst, tablesFirst] = [["map", "services", "nodes", "load"], ["services", "load", "map", "nodes"]];
    const order = (page) => page.locator("#map, #services, #nodes, #load").evaluateAll((them) => them.map((it) => it.id));
    for (const [size, height, expected] of [[3, 500, mapFirst], [12, 500, tablesFirst], [12, 1200, mapFirst], [40, 700, tablesFirst]]) {
      const { page, done } = await open("tall", bySize[size], { viewport: { width: 1280, height } });
      assert.deepEqual(await order(page), expected, `${size} services in ${height} pixels`);
      await done();
    }
    const { page, done } = await open("tall", plan(join(stories, "connected"), "html"));
    for (const [width, expected] of [[390, tablesFirst], [1280, mapFirst]]) {
      await resize(page, width);
      assert.deepEqual(await order(page), expected, `${width}`);
    }
    await done();
  },

  async "a large map can be searched"() {
    const services = Array.from({ length: 50 }, (_, at) => `  web${at}: {image: "web:1", ports: ["${8000 + at}:80"]}\n`);
    writeFileSync(join(work, "nodes.yml"), "nodes: {m1: {role: manager}}\n");
    writeFileSync(join(work, "stack.yml"), `services:\n${services.join("")}`);
    const { page, done } = await open("large", plan(work, "html"));
    assert.ok((await page.locator(".map").boundingBox()).height < 900);
    await page.locator("#map input").fill("web42");
    assert.deepEqual(await page.locator(".box:visible b").allInnerTexts(), ["port 8042", "web42"]);
    assert.equal(await page.locator("#services ~ #map input:focus").count(), 1, "the map stays below the tables");
    await done();
  },

  async "markup in routes and networks is shown as text"() {
    // A host with a slash matches no request, and would be no route.
    const [host, path, network] = ["<i>", "/</script><img src=x>", `<i>"net"</i>`];
    const web = { image: "web:1", networks: ["outer"], deploy: { labels: { "traefik.http.routers.r.rule": `Host(\`${host}\`) && PathPrefix(\`${path}\`)` } } };
    writeFileSync(join(work, "nodes.yml"), "nodes: {m1: {role: manager}}\n");
    writeFileSync(join(work, "stack.yml"), JSON.stringify({ services: { web }, networks: { outer: { external: true, name: network } } }));
    const { page, done } = await open("markup", plan(work, "html"));
    await page.locator(".box.route").click();
    assert.equal(await page.locator(".box.route").innerText(), host + path);
    assert.equal(await page.locator("#map .details code").innerText(), host + path);
    assert.equal(await page.locator("[data-network]").innerText(), network);
    assert.equal(await page.locator("#map img, #map i").count(), 0);
    await done();
  },

  async "with several stacks, services keep the names of their stacks"() {
    const folder = mkdtempSync(join(work, "stacks-"));
    writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
    writeFileSync(join(folder, "deploy.sh"), "docker stack deploy -c a.yml shop\ndocker stack deploy -c b.yml blog\n");
    for (const file of ["a.yml", "b.yml"]) writeFileSync(join(folder, file), "services: {db: {image: 'store:1', deploy: {placement: {constraints: [node.hostname == w1]}}}}\n");
    const { page, done } = await open("stacks", spawnSync(program, ["plan", "--down", "w1", "--format", "html"], { cwd: folder, encoding: "utf8" }).stdout);
    await openAll(page);
    assert.deepEqual(await page.locator("#nowhere .task").allInnerTexts(), ["shop_db", "blog_db"]);
    assert.doesNotMatch(await page.locator("main").innerText(), /`|(?<!_)\bdb\b/);
    await done();
  },

  async "the page opens with the verdict and the problems, followed by the tables and the map"() {
    const folder = mkdtempSync(join(work, "order-"));
    const db = { image: "postgres:16", environment: { POSTGRES_HOST_AUTH_METHOD: "trust" }, volumes: ["data:/var/lib/postgresql/data"], deploy: { update_config: { order: "start-first" } } };
    const others = Array.from({ length: 20 }, (_, at) => [`web${at}`, { image: "web:1", environment: { DB_HOST: "db" } }]);
    writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
    writeFileSync(join(folder, "stack.yml"), JSON.stringify({ services: { db, ...Object.fromEntries(others) }, volumes: { data: {} } }));
    const { page, done } = await open("order", plan(folder, "html"));
    const order = await page.locator("main > *").evaluateAll((them) => them.map((it) => it.id || it.localName));
    assert.deepEqual(order.slice(0, 7), ["result", "div", "contents", "problems", "services", "load", "map"]);
    assert.ok((await page.locator("#problems").boundingBox()).y < 400);
    assert.match(await page.locator("#services").innerText(), /shop_db\s+\S+\s+\w+\s+1\s[^]*shop_web0\s+\S+\s+\w+\s+2\s[^]*does not follow ORDER\.$/);
    assert.equal(await page.locator("#together .lane").count(), 21);
    assert.match(await page.locator('.box[data-name="shop_db"]').innerText(), /✗ two copies share the data/);
    await page.evaluate(() => { location.hash = "without=m1"; });
    await page.locator("h1", { hasText: "the managers will lose their quorum if m1 fails" }).waitFor();
    assert.match(await page.locator(".tiles").innerText(), /^1[01] of 21[^]*No quorum/);
    assert.match(await page.locator("#services").innerText(), /0\/1 ✗/);
    await page.keyboard.press("Escape");
    assert.doesNotMatch(await page.locator("h1").innerText(), /if m1 fails/);
    assert.match(await page.locator("#problems").innerText(), /2 copies of db[^]*stack\.yml:1:\d+.* single-writer-start-first[^]*stop-first/);
    await done();
  },

  async "assumed nodes cause no cross, also when one fails"() {
    const folder = mkdtempSync(join(work, "assumed-"));
    // Other tests leave an inventory in the directory above.
    rmSync(join(work, "nodes.yml"), { force: true });
    const ports = (published) => [{ target: 80, published, mode: "host" }];
    const web = { image: "web:1", ports: ports(80), deploy: { replicas: 2 } };
    const api = { image: "api:1", ports: ports(81), deploy: { update_config: { order: "start-first" } } };
    writeFileSync(join(folder, "stack.yml"), JSON.stringify({ services: { web, api } }));
    const { page, done } = await open("assumed", spawnSync(program, ["plan", "stack.yml", "--format", "html"], { cwd: folder, encoding: "utf8" }).stdout);
    await openAll(page);
    assert.match(await page.locator("#services").innerText(), /free port 81\s+! needs a spare node[^]*free port 80/);
    assert.doesNotMatch(await page.locator("body").innerText(), /✗|quorum|tasks have a node/);
    const down = ["--down", await page.locator(".node").getAttribute("data-node")];
    await done();
    const failed = await open("assumed", spawnSync(program, ["plan", "stack.yml", "--format", "html", ...down], { cwd: folder, encoding: "utf8" }).stdout);
    await openAll(failed.page);
    assert.match(await failed.page.locator("[data-lost]").innerText(), /^! If/);
    assert.doesNotMatch(await failed.page.locator("body").innerText(), /✗/);
    await failed.done();
  },

  async "on one assumed node, the page says how to get a failure scenario"() {
    const folder = mkdtempSync(join(work, "lone-"));
    rmSync(join(work, "nodes.yml"), { force: true });
    writeFileSync(join(folder, "stack.yml"), "services: {web: {image: 'web:1', ports: ['80:80']}}\n");
    const { page, done } = await open("lone", spawnSync(program, ["plan", "stack.yml", "--format", "html"], { cwd: folder, encoding: "utf8" }).stdout);
    assert.match(await page.locator("#map").innerText(), /No failure scenario/);
    assert.match(await page.locator("#nodes").innerText(), /no failure scenario: .* nodes are not known .*--live.*swarm-plan init/);
    assert.doesNotMatch(await page.locator("main").innerText(), /Choose a node|Scenario/);
    await done();
  },

  async "a small stack has no empty bar, one table of failures, and closed details that are printed"() {
    const folder = mkdtempSync(join(work, "small-"));
    writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {cpus: 2, memory: 4GiB}}\n");
    writeFileSync(join(folder, "stack.yml"), "services: {web: {image: 'web:1', ports: ['80:80'], deploy: {replicas: 2, resources: {reservations: {memory: 1G}}}}}\n");
    const { page, done } = await open("small", plan(folder, "html"));
    assert.deepEqual(await page.locator(".amount").allTextContents(), ["memory reserved1 GiB", "CPUs reserved0 of 2", "memory reserved1 GiB of 4 GiB"]);
    assert.equal(await page.locator(".meter").count(), 1);
    assert.equal(await page.locator("#losses table").count(), 1);
    assert.equal(await page.locator("#stack").count(), 0);
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    assert.equal(await page.locator("details:not([open])").count(), 0);
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
    assert.deepEqual(await openSections(page), ["map", "services", "nodes", "load"]);
    await done();
  },

  async "50 stacks open as a short list, the worst first"() {
    const { page, done } = await open("fifty", fifty);
    assert.deepEqual(await openSections(page), ["problems", "stacks", "nodes", "load"]);
    const stacks = await page.locator("[data-stack] b").allInnerTexts();
    assert.deepEqual([stacks.length, ...stacks.slice(0, 3)], [50, "✗\u00a0app_7", "!\u00a0app_8", "app"]);
    await page.locator('[data-node="w1"]').click();
    assert.match(await page.locator("[data-lost]").innerText(), /not replaced: app_db, .* and 44 more/);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight) < 3 * 900);
    await done();
  },

  async "50 stacks have no bundle of routes, and no name that breaks inside a word"() {
    const { page, done } = await open("fifty", fifty, {}, "#without=w1");
    await openAll(page);
    assert.equal(await page.locator(".box.route", { hasText: "through proxy_traefik" }).count(), 49);
    assert.equal(await page.locator('g[data-to="proxy_traefik"], g[data-from="proxy_traefik"]').count(), 1, "only its port");
    for (const width of [1280, 660, 390]) {
      await resize(page, width);
      assert.deepEqual(await brokenWords(page), [], `${width}`);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    }
    await done();
  },

  async "a chosen stack has its own services and its neighbors, and keeps the scenario"() {
    const { page, done } = await open("fifty", fifty, {}, "#without=w1");
    const texts = async (selector) => (await page.locator(selector).allTextContents()).map((it) => it.trim());
    await page.locator('[data-stack="app"]').press("Enter");
    assert.equal(await page.evaluate(() => location.hash), "#stack=app&without=w1");
    for (const id of ["services", "placement", "room"]) assert.deepEqual(await texts(`#${id} tbody th`), ["app_db", "app_web"]);
    assert.equal(await page.locator("[data-update], [data-pending]").count(), 2);
    assert.deepEqual([await texts(".box.service b"), await texts(".box.other b"), await texts(".box.route b")], [["web", "db"], ["app_1_web"], ["app.example.org"]]);
    assert.deepEqual(await texts('[data-node="m1"] .chips > *'), ["web", "49 tasks of other stacks"]);
    assert.match(await page.locator("[data-lost]").innerText(), /^✗ Without w1, for app[^]*not replaced: db\n/);
    assert.match(await page.locator("#losses").textContent(), /no quorum; not replaced: proxy_traefik, web/);
    assert.deepEqual(await texts(".folded > summary"), ["3 findings in other stacks"]);
    await page.goBack();
    await page.locator('[data-stack="app_8"]').click();
    // The findings of the chosen stack are shown, and the pending task of another is folded.
    assert.deepEqual((await texts(".finding:visible")).map((it) => it.match(/(app_\d+\.yml):\d+/)[1]), ["app_8.yml", "app_8.yml"]);
    assert.match(await page.locator("#problems .folded").textContent(), /app_7\.yml/);
    // The menu has the focus, and keeps it.
    // Typing the name would fail on a busy machine, because a pause between two keys starts a new search.
    await page.locator("#stack:focus").selectOption("app_47");
    assert.deepEqual(await texts("#services tbody th"), ["app_47_db", "app_47_web"]);
    await page.keyboard.press("End");
    await page.reload();
    assert.match(await page.locator("[data-lost]").innerText(), /^Without w1, for proxy[^]*no task is affected/);
    await page.getByText("Show all stacks").click();
    assert.equal(await page.locator("[data-stack]").count(), 50);
    await done();
  },

  async "the page has every swarm, and opens with the worst"() {
    const folder = mkdtempSync(join(work, "swarms-"));
    const stacks = { blog: "{image: 'web:1'}", shop: "{image: 'web:1', deploy: {placement: {constraints: [node.hostname == none]}}}", wiki: "{image: 'web:1', replica: 1}" };
    for (const [name, web] of Object.entries(stacks)) {
      writeFileSync(join(folder, `${name}.yml`), `services: {web: ${web}}\nnetworks: {default: {external: true, name: ${name}-net}}\n`);
      writeFileSync(join(folder, `${name}-nodes.yml`), `nodes: {${name}1: {role: manager}, ${name}2: {}}\n`);
    }
    writeFileSync(join(folder, "swarm-plan.toml"), Object.keys(stacks).map((it) => `[[stacks]]\nname = "${it}"\nfiles = ["${it}.yml"]\nnodes = "${it}-nodes.yml"\n`).join(""));
    const text = spawnSync(program, ["plan", "--format", "html"], { cwd: folder, encoding: "utf8" }).stdout;
    const { page, done } = await open("swarms", text);
    assert.deepEqual(await page.locator("nav button").allInnerTexts(), ["✓ blog", "✗ shop", "✗ wiki: cannot be deployed"]);
    assert.match(await page.locator("h1").innerText(), /^Docker will reject wiki: .*; in shop, /);
    assert.match(await page.locator("main > .finding").innerText(), /unknown key replica/);
    assert.match(await page.locator("#result h2").innerText(), /^shop: /);
    await page.locator("nav button").first().click();
    assert.match(await page.locator("#result h2").innerText(), /^blog: /);
    assert.match(await page.locator("main > footer").innerText(), /planned on \d{4}-\d\d-\d\d/);
    await openAll(page);
    assert.match(await page.locator("body").innerText(), /blog-net/);
    assert.doesNotMatch(await page.locator("body").innerText(), /shop-net/);
    await page.locator('[data-node="blog2"]').click();
    assert.equal(await page.evaluate(() => location.hash), "#swarm=1&without=blog2");
    await done();
    const there = await open("swarms", text, {}, "#swarm=1&without=blog2");
    assert.match(await there.page.locator("[data-lost]").innerText(), /Without blog2/);
    await there.done();
  },

  async "a failing scenario replaces the verdict of several swarms"() {
    const cwd = mkdtempSync(join(work, "environments-"));
    writeFileSync(join(cwd, "stack.yml"), "services: {db: {image: 'db:1', deploy: {placement: {constraints: [node.hostname == w1]}}}}\n");
    for (const name of ["staging", "production"]) {
      writeFileSync(join(cwd, `nodes.${name}.yml`), `nodes: {${name}1: {role: manager}, w1: {}, w2: {}}\n`);
      writeFileSync(join(cwd, `deploy-${name}.sh`), `docker --context ${name} stack deploy -c stack.yml shop\n`);
    }
    const plan = (...options) => spawnSync(program, ["plan", ...options], { cwd, encoding: "utf8" }).stdout;
    assert.match(plan("--down", "w2"), /✓ 2 swarms: no task will be affected if w2 fails\s*$/);
    const { page, done } = await open("environments", plan("--format", "html"));
    for (const [node, heading] of [["w1", /✗.*shop_db will stay down/s], ["w2", /✓.*2 swarms/s]]) {
      await page.locator(`[data-node="${node}"]`).click();
      assert.match(await page.locator("#verdict").innerText(), heading);
    }
    await done();
  },

  async "no card has a tick under a cross"() {
    const cwd = mkdtempSync(join(work, "signs-"));
    writeFileSync(join(cwd, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}}\n");
    writeFileSync(join(cwd, "deploy.sh"), "docker stack deploy -c blog.yml blog\ndocker stack deploy -c shop.yml shop\n");
    writeFileSync(join(cwd, "blog.yml"), "services: {web: {image: 'web:1', deploy: {replicas: 2}}}\n");
    const on = (node) => `deploy: {placement: {constraints: [node.hostname == ${node}]}}`;
    // In turn, shop works, is rejected, is pending, and stays down without w1. The tasks of blog always recover.
    for (const [setting, deployed, withoutNode] of [[on("m1"), "✓", "✓"], ["replica: 1", "✗", "✗"], [on("none"), "✗", "✗"], [on("w1"), "✓", "✗✗✗"]]) {
      writeFileSync(join(cwd, "shop.yml"), `services: {web: {image: 'web:1', ${setting}}}\n`);
      const { page, done } = await open("signs", spawnSync(program, ["plan", "--format", "html"], { cwd, encoding: "utf8" }).stdout);
      const signs = async () => (await page.locator(".verdict, .tile, [data-lost]").allInnerTexts()).join("").replace(/[^✓✗]/g, "");
      assert.equal(await signs(), deployed, setting);
      await page.locator('[data-node="w1"]').click();
      assert.match(await page.locator("[data-lost]").innerText(), /blog_web\.\d w1 → m1/);
      assert.equal(await signs(), withoutNode, setting);
      await openAll(page);
      assert.doesNotMatch((await page.locator(".section").allInnerTexts()).join(""), /✓/, setting);
      await done();
    }
  },

  async "the page has the facts and the single points of failure of the terminal"() {
    const folder = mkdtempSync(join(work, "points-"));
    const on = (node) => ({ image: "app:1", deploy: { placement: { constraints: [`node.hostname == ${node}`] } } });
    // Nothing needs notes, so its node is no single point of failure.
    const services = { db: on("w1"), notes: on("w2"), api: { ...on("m1"), environment: { DB_HOST: "db" } }, web: { image: "web:1" } };
    writeFileSync(join(folder, "nodes.yml"), "nodes: {m1: {role: manager}, w1: {}, w2: {}, w3: {}}\n");
    writeFileSync(join(folder, "stack.yml"), JSON.stringify({ services }));
    assert.match(plan(folder, "human"), /Single points of failure: m1, w1\./);
    const { page, done } = await open("points", plan(folder, "html"));
    assert.match(await page.locator(".tiles").innerText(), /2 of 4 nodes\s+are single points of failure: m1, w1\n/);
    assert.match(await page.locator("#load").innerText(), /stays down: db\nalso affects: api\n[^]*stays down: notes[^]*Swarm picks/);
    await page.locator('[data-node="w1"]').click();
    assert.match(await page.locator("h1").innerText(), /shop_db will stay down if w1 fails/);
    await done();
  },

  async "the heading is the verdict of the terminal, also after a scenario"() {
    const folder = folderWith({ "nodes.yml": THREE_NODES, "stack.yml": { services: { db: placed("== w1"), api: { image: "api:1", environment: { DB_HOST: "db" } } } } });
    const verdict = verdictOf(plan(folder, "human")).slice(2);
    assert.match(verdict, /updates interrupt db/);
    const { page, done } = await open("heading", plan(folder, "html"));
    assert.equal(await page.locator("h1").innerText(), verdict);
    await page.locator('[data-node="w1"]').click();
    assert.notEqual(await page.locator("h1").innerText(), verdict);
    await page.keyboard.press("Escape");
    assert.equal(await page.locator("h1").innerText(), verdict);
    await done();
  },

  async "in a scenario, the table has the nodes that remain, and nothing promises an update"() {
    const moving = { image: "app:1", deploy: { placement: { constraints: ["node.role == worker"] } } };
    const { page, done } = await open("after", pageOf({ moving, pinned: placed("== w1"), safe: placed("== m1") }));
    const before = await rowsOfServices(page);
    const node = before.find(([name]) => name === "shop_moving")[2];
    const other = node === "w1" ? "w2" : "w1";
    assert.match(await page.locator(".tiles").innerText(), /updates can finish/);
    await page.locator(`[data-node="${node}"]`).click();
    assert.deepEqual((await rowsOfServices(page)).slice(0, 2), [["service", "tasks before", `without ${node}`, "nodes after"], ["shop_moving", "1/1", "1/1", other]]);
    await page.keyboard.press("Escape");
    await page.locator('[data-node="w1"]').click();
    const [, , pinned, safe] = await rowsOfServices(page);
    assert.deepEqual([pinned.slice(0, 3), safe], [["shop_pinned", "1/1", "0/1 ✗"], ["shop_safe", "1/1", "1/1", "m1"]]);
    assert.doesNotMatch(pinned[3], /w1/);
    await page.locator('[data-node="m1"]').click();
    assert.match(await page.locator(".tiles").innerText(), /No quorum/);
    assert.doesNotMatch(await page.locator(".tiles").innerText(), /updates can finish/);
    assert.match(await page.locator("#updates > summary").innerText(), /with all nodes/);
    await page.keyboard.press("Escape");
    assert.deepEqual(await rowsOfServices(page), before);
    assert.equal(await page.locator(".scope").count(), 0);
    await done();
  },

  async "tasks that never ran are not said to recover"() {
    const web = { image: "web:1", deploy: { replicas: 3 } };
    for (const [services, expected] of [[{ web }, /^shop: all tasks will recover if w1 fails$/], [{ web, lost: placed("== none") }, /^shop: 1 of 4 tasks cannot run .*; apart from that, all tasks will recover if w1 fails$/]]) {
      const { page, done } = await open("never", pageOf(services), {}, "#without=w1");
      assert.match(await page.locator("h1").innerText(), expected);
      await done();
    }
  },

  async "a page of --down or --drain keeps its scenario, and offers no other"() {
    for (const [option, event] of [["--down", "w1 fails"], ["--drain", "w1 is drained"]]) {
      const { page, done } = await open("fixed", pageOf({ db: placed("== w1"), api: { ...placed("== m1"), environment: { DB_HOST: "db" } } }, `${option} w1`), {}, "#without=");
      await openAll(page);
      const before = await page.locator("main").innerText();
      assert.match(await page.locator("[data-lost]").innerText(), new RegExp(`✗ If ${event}`));
      assert.deepEqual((await rowsOfServices(page)).find(([name]) => name === "shop_db").slice(1, 3), ["1/1", "0/1 ✗"]);
      assert.equal(await page.locator('.box.down[data-name="shop_db"]').count(), 1);
      assert.equal(await page.locator("#nodes button, #losses button, #map select").count(), 0);
      await page.keyboard.press("Escape");
      await page.locator('[data-node="w2"]').click();
      assert.equal(await page.locator("main").innerText(), before);
      await done();
    }
  },

  async "in a diff, a lost node names its scope, changes the table, and returns with Escape"() {
    const stack = (image) => ({ services: { web: placed("== w1", image) } });
    const folder = folderWith({ "nodes.yml": THREE_NODES, "old.yml": stack("web:1"), "new.yml": stack("web:2"), args: "old.yml new.yml -n nodes.yml" });
    const { page, done } = await open("scope", diff(folder));
    await page.locator("#outcome > summary").click();
    const before = await rowsOfServices(page);
    await page.locator('[data-node="w2"]').click();
    const told = await page.locator("[data-lost]").innerText();
    assert.match(told, /^Without w2, for the tasks of shop[^]*can miss what they need from other stacks/);
    assert.doesNotMatch(told, /no outage/);
    await page.locator('[data-node="w1"]').click();
    assert.equal((await rowsOfServices(page))[1][2], "0/1 ✗");
    await page.keyboard.press("Escape");
    assert.equal(await page.locator("[data-lost]").count(), 0);
    assert.deepEqual(await rowsOfServices(page), before);
    await done();
  },

  async "the map marks a proxy without tasks, and its routes"() {
    const labels = ["traefik.http.routers.web.rule=Host(`shop.example.org`)", "traefik.http.services.web.loadbalancer.server.port=80"];
    const on = (node) => ({ constraints: [`node.hostname == ${node}`] });
    for (const [deploy, mark] of [[{ placement: on("m1") }, null], [{ replicas: 0, placement: on("m1") }, /has no tasks/], [{ mode: "global", placement: on("none") }, /has no tasks/], [{ placement: on("none") }, /cannot run/]]) {
      const traefik = { image: "traefik:v3.3", command: ["--providers.swarm", "--entrypoints.web.address=:80"], ports: ["80:80"], volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy };
      for (const hash of ["", "#without=w2"]) {
        const { page, done } = await open("idle", pageOf({ traefik, web: { ...placed("== w1"), deploy: { labels, placement: on("w1") } } }), {}, hash);
        assert.match(await page.locator('.box.service[data-name="shop_traefik"] .mark').innerText(), mark ?? /^$/, JSON.stringify(deploy));
        assert.equal(await page.locator(".box.route .mark").innerText(), mark ? "! needs traefik" : "", JSON.stringify(deploy));
        await done();
      }
    }
  },

  async "play ends, and can replay"() {
    const { page, done } = await open("play", plan(join(stories, "fits"), "html"));
    await page.clock.install();
    await openAll(page);
    for (const card of await page.locator("[data-update]").all()) {
      const [button, said] = [card.locator(".controls button").first(), card.locator("output")];
      const duration = (await card.locator("summary").innerText()).match(/takes about (\S+)/)[1];
      for (const label of ["play", "replay"]) {
        assert.equal(await button.innerText(), label);
        await button.dispatchEvent("click");
        assert.equal(await button.innerText(), "pause");
        assert.doesNotMatch(await said.innerText(), new RegExp(`^after ${duration}:`));
        await page.clock.runFor(9000);
        assert.match(await said.innerText(), new RegExp(`^after ${duration}:`));
      }
    }
    await done();
  },

  async "a button that disappears passes on the focus"() {
    const { page, done } = await open("focus", withScenarios());
    const focused = (key) => page.evaluate((name) => document.activeElement.dataset[name], key);
    for (const key of ["Enter", "Escape"]) {
      await page.locator('[data-node="w1"]').click();
      await page.locator("[data-lost] button").press(key);
      assert.equal(await focused("node"), "w1", key);
    }
    await page.locator('[data-zone="b"]').press("Enter");
    assert.equal(await focused("zone"), "b");
    await done();
    const map = await open("focus", bySize[3]);
    await map.page.locator('.box.service[data-name="shop_api"]').click();
    await map.page.locator("#map .details button").press("Enter");
    assert.equal(await map.page.evaluate(() => document.activeElement.dataset.name), "shop_api");
    await map.done();
  },

  async "a long plan has links to its sections, and a short one has none"() {
    const { page, done } = await open("links", bySize[40], {}, "#without=w1");
    assert.deepEqual(await page.locator("#contents a").allInnerTexts(), await page.locator("main > .section > summary h2").allInnerTexts());
    const link = page.locator("#contents a", { hasText: "Capacity" });
    const isShown = (it) => it.locator("#room[open]").evaluate((section) => section.getBoundingClientRect().top < innerHeight);
    await link.press("Enter");
    assert.ok(await isShown(page));
    assert.equal(await page.locator("#room > summary:focus, [data-lost]").count(), 2);
    const copied = await open("links", bySize[40], {}, await link.getAttribute("href"));
    assert.ok(await isShown(copied.page));
    assert.equal(await copied.page.locator("[data-lost]").count(), 1);
    await Promise.all([done(), copied.done()]);
    const short = await open("links", bySize[3]);
    assert.equal(await short.page.locator("#contents").count(), 0);
    await short.done();
  },

  async "pending tasks with one cause share a card"() {
    const services = { a: placed("== gone"), b: placed("== gone"), c: placed("== other"), d: placed("== gone") };
    const { page, done } = await open("causes", pageOf(services));
    const titles = await page.locator("[data-pending] h3").allInnerTexts();
    assert.deepEqual(titles.map((it) => it.trim().replace(/\s+/g, " ")), ["shop_a, shop_b, shop_d 3 tasks pending", "shop_c 1 task pending"]);
    await done();
  },

  async "a service that a template names is shown as it is written"() {
    const cwd = folderWith({
      "nodes.yml": THREE_NODES,
      "site.yml": "- hosts: all\n  tasks:\n    - template: {src: stack.yml.j2, dest: /srv/stack.yml}\n    - shell: docker stack deploy -c /srv/stack.yml shop\n",
      "stack.yml.j2": "services:\n  db: {image: 'db:1'}\n  web-{{ zone }}: {image: 'web:1', environment: {DB_HOST: db}, ports: ['80:80'], deploy: {replicas: 3}}\n",
    });
    const { page, done } = await open("template", spawnSync(program, ["plan", "--format", "html"], { cwd, encoding: "utf8" }).stdout);
    for (const step of [() => page.locator('.box[data-name="shop_db"]').click(), () => page.locator('[data-node="w1"]').click()]) {
      await step();
      await openAll(page);
      assert.match(await page.locator("#services").innerText(), /shop_web-\{\{ zone \}\}/);
      assert.doesNotMatch(await page.locator("main").innerText(), /ZONE/);
    }
    await done();
  },

  async "the heading of a scenario is the verdict of --down, for every node of the fixtures"() {
    // Without w1, the order of the scheduler decides whether d still fits.
    const reserving = (memory) => ({ image: "app:1", deploy: { resources: { reservations: { memory } } } });
    const crowded = folderWith({ "nodes.yml": "nodes: {m1: {role: manager, memory: 2GiB}, w1: {memory: 3GiB}, w2: {memory: 3GiB}}\n",
      "stack.yml": { services: { a: reserving("1G"), b: reserving("1G"), c: reserving("1G"), d: reserving("2G") } } });
    assert.match(plan(crowded, "human", "--down", "w1"), /depends on chance/);
    // A story that has its own `--down` or `--drain` lets the reader choose once that is left out.
    const folders = names.map((story) => {
      const folder = join(mkdtempSync(join(work, "story-")), story);
      cpSync(join(stories, story), folder, { recursive: true });
      if (existsSync(join(folder, "args"))) writeFileSync(join(folder, "args"), readFileSync(join(folder, "args"), "utf8").replace(/--(down|drain)[ =]\S+/g, ""));
      return folder;
    });
    let count = 0;
    for (const folder of [...folders, crowded]) {
      const { page, done } = await open("losses", plan(folder, "html"));
      for (const name of await page.locator('[data-node][title^="Show"]').evaluateAll((them) => them.map((it) => it.dataset.node))) {
        await page.locator(`[data-node="${name}"]`).dispatchEvent("click");
        assert.equal(await headingOf(page), verdictOf(plan(folder, "human", "--down", name)), `${basename(folder)} without ${name}`);
        count += 1;
      }
      await done();
    }
    assert.ok(count > 40, `${count} nodes`);
  },

  async "a scenario has the sentences of --down, and its figures agree with its heading"() {
    const { page, done } = await open("sentences", inTenStacks("plan", "--format", "html"));
    for (const name of ["m1", "w1"]) {
      await page.locator(`[data-node="${name}"]`).dispatchEvent("click");
      await openAll(page);
      const terminal = inTenStacks("plan", "--down", name).replaceAll("`", "");
      const card = (await page.locator("[data-lost]").innerText()).replace(/\s+/g, " ");
      const sentences = terminal.match(/(?<=^ +\S* {2,})\S.*|^\d of 3 managers.*|^If the leader.*/gm);
      assert.ok(sentences.length > 5, terminal);
      assert.deepEqual(sentences.filter((it) => !card.includes(it)), [], name);
      assert.equal(await headingOf(page), verdictOf(terminal));
    }
    await page.locator('[data-node="m1"]').dispatchEvent("click");
    assert.match(await page.locator("h1").innerText(), /except those of global services/);
    assert.match(await page.locator(".tiles").innerText(), /^29 of 29\s+tasks have a node/);
    await done();
  },

  async "the heading follows a scenario although Docker rejects another stack, or a stack might not be deployed"() {
    const files = { "nodes.yml": THREE_NODES, "blog.yml": { services: { web: placed("== w1") } } };
    const rejected = folderWith({ ...files, "shop.yml": { services: { web: { image: "app:1", replica: 1 } } }, "deploy.sh": "docker stack deploy -c blog.yml blog\ndocker stack deploy -c shop.yml shop\n" });
    const doubtful = folderWith({ ...files, "shop-stack.yml": { services: { web: placed("== w2") } }, "deploy.sh": "docker stack deploy -c blog.yml blog\n" });
    for (const cwd of [rejected, doubtful]) {
      const run = (...args) => spawnSync(program, ["plan", ...args], { cwd, encoding: "utf8" }).stdout;
      const { page, done } = await open("others", run("--format", "html"));
      for (const name of ["w1", "w2"]) {
        await page.locator(`[data-node="${name}"]`).click();
        assert.equal(await headingOf(page), verdictOf(run("--down", name)));
      }
      await page.keyboard.press("Escape");
      assert.equal(await headingOf(page), verdictOf(run()));
      await done();
    }
  },

  async "the page of a rejected stack has its verdict and its errors"() {
    const folder = folderWith({ "nodes.yml": THREE_NODES, "stack.yml": { services: { web: { image: "app:1", enviroment: {} }, api: { image: "app:1", depends_on: { web: {} } } } } });
    const { page, done } = await open("rejected", plan(folder, "html"));
    assert.equal(await headingOf(page), verdictOf(plan(folder, "human")));
    assert.equal(await page.locator(".finding").filter({ hasText: /enviroment|depends_on/ }).count(), 2);
    await done();
  },

  async "the card of a lost node names routes, callers and ports, also for one stack and in a diff"() {
    const pages = [[inTenStacks("plan", "--format", "html"), "#stack=shop"], [inTenStacks("plan", "shop", "--format", "html"), ""], [inTenStacks("diff", "HEAD", "shop", "--format", "html"), ""]];
    for (const [text, hash] of pages) {
      const { page, done } = await open("affected", text, {}, hash);
      await openAll(page);
      await page.locator('[data-node="w1"]').click();
      const card = await page.locator("[data-lost]").innerText();
      assert.match(card, /routes affected: shop\.example\.org\n[^]*Affects shop_web, which calls it[^]*port 5400 will not answer/);
      assert.doesNotMatch(card, /wiki/);
      await page.locator('[data-node="m2"]').click();
      assert.match(await page.locator("[data-lost]").innerText(), /m2 will stop answering on port 80/);
      assert.doesNotMatch(await page.locator("[data-lost]").innerText(), /routes affected/);
      await done();
    }
  },

  async "with --down or --drain, capacity and updates are those of the remaining nodes"() {
    const web = { image: "web:1", deploy: { replicas: 2, update_config: { order: "start-first" }, resources: { reservations: { memory: "1G" } }, placement: { constraints: ["node.role == worker"] } } };
    const migrate = { image: "web:1", deploy: { mode: "replicated-job", placement: { constraints: ["node.hostname == w1"] } } };
    const folder = folderWith({ "nodes.yml": "nodes: {m1: {role: manager}, w1: {memory: 2GiB}, w2: {memory: 2GiB}}\n", "stack.yml": { services: { web, migrate } } });
    for (const [args, more, update, badge] of [[[], "2", /takes about/, []], [["--down", "w1"], "0", /cannot finish/, ["lost"]], [["--drain", "w1"], "0", /cannot finish/, ["drained"]]]) {
      const { page, done } = await open("remaining", plan(folder, "html", ...args));
      await openAll(page);
      assert.equal(await page.locator("#room td").first().innerText(), more);
      assert.match(await page.locator('[data-update="shop_web"] > summary').innerText(), update);
      assert.deepEqual(await page.locator('[data-node="w1"] .badge').allInnerTexts(), badge);
      assert.equal(await page.locator('[data-task="shop_migrate"]').count(), args.length ? 0 : 1);
      assert.equal((await rowsOfServices(page)).find(([name]) => name === "shop_migrate").includes("w1"), !args.length);
      assert.equal(/Swarm notices a failure/.test(await page.locator("main").innerText()), args[0] === "--down");
      await done();
    }
    const { page, done } = await open("remaining", plan(folder, "html", "--down", "m1"));
    assert.match((await page.locator("#updates, #room").allTextContents()).join(), /Without a quorum, no update.*Without a quorum, no more tasks/);
    await done();
  },

  async "nothing that fails is green"() {
    const green = (page, selector) => page.locator(`${selector}, ${selector} *`).evaluateAll((them) => them.filter((it) => getComputedStyle(it).color === "rgb(20, 115, 58)").map((it) => it.textContent));
    for (const [story, selector, isGreen] of [["fits", "#updates", true], ["update-stuck", '[data-update]:has(summary:has-text("cannot finish"))', false], ["pending-by-constraint", "#pending", false]]) {
      const { page, done } = await open("green", plan(join(stories, story), "html"));
      await openAll(page);
      assert.ok(await page.locator(selector).count());
      assert.equal((await green(page, selector)).length > 0, isGreen, story);
      await done();
    }
    const db = { image: "app:1", volumes: ["data:/data"], deploy: { placement: { constraints: ["node.role == worker"] } } };
    const moved = await open("green", plan(folderWith({ "nodes.yml": THREE_NODES, "stack.yml": { services: { db }, volumes: { data: {} } } }), "html"));
    await moved.page.locator(".node:has(.task)").click();
    assert.match(await moved.page.locator("[data-lost]").innerText(), /empty volume/);
    assert.deepEqual(await green(moved.page, "[data-lost]"), []);
    await moved.done();
    const rejected = await open("green", diff(folderWith({ "old.yml": { services: { a: { image: "app:1" } } }, "new.yml": { services: { a: { image: "app:1" }, b: { image: "app:1", replica: 1 } } } })));
    assert.deepEqual(await green(rejected.page, ".change > p"), []);
    assert.match(await rejected.page.locator(".change").innerText(), /is new/);
    await rejected.done();
  },

  async "a link to a section has the current scenario"() {
    const { page, done } = await open("current", bySize[40], {}, "#without=m1");
    const link = () => page.locator("#contents a", { hasText: "Capacity" }).getAttribute("href");
    await page.locator('[data-node="w1"]').click();
    assert.equal(await link(), "#without=w1&section=room");
    await page.keyboard.press("Escape");
    assert.equal(await link(), "#section=room");
    await done();
  },

  async "a link to an unknown node or stack says so"() {
    const text = inTenStacks("plan", "--format", "html");
    for (const [hash, expected] of [["#without=w9&section=room", /no node w9/], ["#stack=gone&without=w1", /no stack gone, so the page shows all stacks\.$/], ["#swarm=7", /no plan of a swarm 7/], ["#stack=shop&without=zone+a", null]]) {
      const { page, done } = await open("unknown", text, {}, hash);
      const notice = page.locator("#unknown-link");
      if (expected) {
        assert.match(await notice.innerText(), expected);
        assert.ok(await canBeSeen(notice), hash);
        await page.locator('[data-node="w2"]').click();
      }
      assert.equal(await notice.count(), 0, hash);
      await done();
    }
  },

  async "a link to a rejected stack says why it has no plan"() {
    const text = pageOfStacks({ shop: { web: { image: "web:1" } }, wiki: { web: { image: "wiki:1" } }, blog: { web: { image: "blog:1", cpus: 2 } } });
    for (const [hash, expected] of [["#stack=blog", /^Docker rejects the stack blog, so it has no plan/], ["#update=blog_web", /because Docker rejects the stack blog\.$/], ["#stack=gone", /^This plan has no stack gone/]]) {
      const { page, done } = await open("rejected-link", text, {}, hash);
      assert.match(await page.locator("#unknown-link").innerText(), expected);
      await done();
    }
  },

  async "the table of services groups by stack"() {
    const text = pageOfStacks({ shop: { api: { image: "api:1" }, web: { image: "web:1" } }, wiki: { web: { image: "wiki:1" } } });
    const grouped = ["service", "shop", "shop_api", "shop_web", "wiki", "wiki_web"];
    for (const [hash, expected] of [["", grouped], ["#without=w1", grouped], ["#stack=wiki", ["service", "wiki_web"]]]) {
      const { page, done } = await open("grouped", text, {}, hash);
      assert.deepEqual((await rowsOfServices(page)).map(([name]) => name), expected, hash);
      await done();
    }
  },

  async "the timelines agree with the table of services"() {
    const update_config = { delay: "25s", monitor: "40s" };
    const { page, done } = await open("agreeing", pageOf({ db: { image: "db:1" }, web: { image: "web:1", deploy: { replicas: 3, update_config } } }));
    await openAll(page);
    const [table, db, web] = await Promise.all(["#services", '[data-update="shop_db"]', '[data-update="shop_web"]'].map((it) => page.locator(it).innerText()));
    const [, minutes, seconds] = web.match(/takes about (\d+)m(\d+)s/);
    assert.ok(table.includes(`${minutes}m${seconds}s`), table);
    assert.match(web, /Swarm waits 25s after each task\. A new task must keep running for 40s.* The duration includes the last \w+, in which Swarm only waits/);
    assert.match(db, /The duration includes the last 5s/);

    const [outage, length] = table.match(/down for (\d+)s/);
    assert.ok(db.includes(outage), db);
    const [, from, until] = await page.locator("#together .lane").first().locator("i").evaluateAll((them) => them.map((it) => parseFloat(it.style.left)));
    assert.equal(Math.round(((until - from) / 100) * (60 * minutes + Number(seconds))), Number(length));
    await done();
  },

  async "a clicked node doesn't move, and its result is in view"() {
    const pages = { plan: inTenStacks("plan", "--format", "html"), diff: inTenStacks("diff", "HEAD", "--format", "html"), small: pageOf({ db: placed("== w1") }) };
    for (const viewport of SCREENS) {
      for (const [kind, text] of Object.entries(pages)) {
        const { page, done } = await open("still", text, { viewport });
        if (kind === "diff") await page.locator("#outcome > summary").nth(3).click();
        for (const [name, block] of [["w1", "center"], ["m1", "start"], ["w2", "end"]]) {
          const node = page.locator(`[data-node="${name}"]:visible`);
          const where = `${kind} at ${viewport.width} pixels, ${name} at the ${block}`;
          const before = await clickAt(node, block);
          const isInPlace = async () => { const { x, y } = await node.boundingBox(); return Math.abs(x - before.x) <= 1 && Math.abs(y - before.y) <= 1; };
          assert.ok(await isInPlace() && await canBeSeen(node), where);
          const titles = await page.locator("h3:visible", { hasText: `Without ${name}` }).all();
          assert.ok((await Promise.all(titles.map(canBeSeen))).includes(true), where);
          if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `click-${kind}-${viewport.width}-${name}.png`) });
          await page.keyboard.press("Escape");
          assert.ok(await isInPlace(), `${where}, after Escape`);
        }
        await done();
      }
    }
  },

  async "the keyboard's focus stays in view"() {
    for (const viewport of SCREENS) {
      const { page, done } = await open("seen", inTenStacks("plan", "--format", "html"), { viewport });
      const isFocusSeen = async (step) => {
        await settle(page);
        assert.ok(await canBeSeen(page.locator(":focus")), `${step} at ${viewport.width} pixels`);
      };
      await page.locator('[data-node="m1"]').press("Enter");
      for (let presses = 0; presses < 5; presses++) {
        await page.keyboard.press("ArrowDown");
        await isFocusSeen("the next node");
      }
      await page.locator("[data-lost] button").press("Enter");
      await isFocusSeen("the node that is brought back");
      await page.locator("#losses > summary").press("Enter");
      await page.locator("#losses button", { hasText: /^w1$/ }).press("Enter");
      await isFocusSeen("the result of a row of the failures");
      assert.equal(await page.locator('[data-lost="w1"]:focus').count(), 1);
      await done();
    }
  },

  async "the map's panel doesn't cover the selected service, and Escape closes it"() {
    for (const viewport of SCREENS) {
      const { page, done } = await open("panel", bySize[40], { viewport }, "#without=w1");
      const [box, panel] = [page.locator('.box.service[data-name="shop_auth"]'), page.locator("#map .details")];
      for (const block of ["end", "center", "start"]) {
        await clickAt(box, block);
        const [own, other] = [await box.boundingBox(), await panel.boundingBox()];
        assert.ok(await canBeSeen(panel) && (other.y >= own.y + own.height || other.y + other.height <= own.y), `${block} at ${viewport.width} pixels`);
        await page.keyboard.press("Escape");
        assert.deepEqual([await panel.isVisible(), await box.getAttribute("aria-pressed"), await page.locator("[data-lost]").count()], [false, "false", 1]);
      }
      await page.keyboard.press("Escape");
      assert.equal(await page.locator("[data-lost]").count(), 0);
      await done();
    }
  },

  async "in a diff of several stacks, each stack has its own unchanged services"() {
    const { page, done } = await open("unchanged", inTenStacks("diff", "HEAD", "-v", "--format", "html"));
    const parts = await page.locator("main > h2, .listing pre").evaluateAll((them) => them.map((it) => (it.matches("h2") ? it.textContent.split(" ")[0] : it.textContent.match(/^service (\S+)/)[1])));
    const stacks = ["billing", "blog", "chat", "mail", "photos", "shop", "status", "tickets", "wiki"];
    assert.deepEqual(parts.filter((it) => !it.startsWith("proxy")), stacks.flatMap((it) => [it, `${it}_db`]));
    const outcome = page.locator("#outcome", { hasText: "After the deploy: shop" });
    for (const id of ["services", "placement"]) assert.deepEqual((await outcome.locator(`#${id} tbody th`).allTextContents()).map((it) => it.trim()).sort(), ["shop_db", "shop_web"]);
    await done();
  },

  async "the manual says that --maintenance has no page"() {
    const cwd = folderWith({ "nodes.yml": THREE_NODES, "stack.yml": { services: { web: placed("== w1") } } });
    const { status, stdout } = spawnSync(program, ["plan", "stack.yml", "--maintenance", "--format", "html"], { cwd, encoding: "utf8" });
    assert.deepEqual([status, stdout], [2, ""]);
    assert.match(readFileSync(join(stories, "../../docs/plan.md"), "utf8"), /`--maintenance` has no page/);
  },

  async "Mermaid renders every diagram in the Markdown reports"() {
    let count = 0;
    for (const story of names) count += await drawn(plan(join(stories, story), "markdown"), story);
    assert.ok(count > 15, `${count} pictures`);
  },
};

let canvas = null;
/** Renders and checks the Mermaid diagrams in a Markdown report, and returns their number. */
async function drawn(markdown, story) {
  if (!canvas) {
    // A time zone with a half-hour offset checks that charts show elapsed time, not local time.
    canvas = await browser.newPage({ timezoneId: "Asia/Kolkata" });
    await canvas.addScriptTag({ path: join(dirname(load.resolve("mermaid/package.json")), "dist/mermaid.min.js") });
    await canvas.evaluate(() => window.mermaid.initialize({ startOnLoad: false, securityLevel: "strict" }));
  }
  const pictures = [...markdown.matchAll(/```mermaid\n([^]*?)```/g)].map((it) => it[1]);
  for (const picture of pictures) {
    const svg = await canvas.evaluate(async (text) => {
      try { return (await window.mermaid.render("picture", text)).svg; } catch (error) { return `failed: ${error.message}`; }
    }, picture);
    assert.ok(svg.startsWith("<svg"), `${story}: ${svg}\n${picture}`);
    assert.ok(!svg.includes("Syntax error"), `${story}: ${picture}`);
    if (picture.startsWith("gantt")) assert.match(svg, />00:00</, story);
    const nodes = [...picture.matchAll(/^\s+(N\d+)\[/gm)].map((it) => it[1]);
    for (const node of nodes) assert.ok(svg.includes(`data-id="${node}"`), `${story}: ${node} is not drawn\n${picture}`);
  }
  return pictures.length;
}

const began = Date.now();
let failed = 0;
const chosen = Object.entries(tests).filter(([name]) => name.match(process.env.ONLY));
for (const [name, test] of chosen) {
  try {
    await test();
    console.log(`ok      ${name}`);
  } catch (error) {
    failed += 1;
    console.log(`FAILED  ${name}\n${error.stack}`);
  }
}
await browser.close();
rmSync(work, { recursive: true, force: true });
console.log(`${chosen.length} tests, ${failed} failed, ${((Date.now() - began) / 1000).toFixed(1)} s`);
process.exit(failed ? 1 : 0);
