// Draws the terminal output, the comment and the HTML plan in Chromium. `make.sh` calls it.
//
//     node draw.mjs PROGRAM TOOLS NAME…

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const [program, tools, ...names] = process.argv.slice(2);
const load = createRequire(join(tools, "package.json"));
const { chromium } = load("playwright-core");
const here = import.meta.dirname;
const work = mkdtempSync(join(tmpdir(), "swarm-plan-pictures-"));

/** Copies a directory of fixtures, and returns the path of the copy. */
function copy(fixture, directory) {
  cpSync(join(here, "../../fixtures", fixture), directory, { recursive: true });
  return directory;
}

/** Writes the files of the tutorial as they are at its end. Returns their directory. */
function tutorial() {
  const directory = mkdtempSync(join(work, "tutorial-"));
  const page = readFileSync(join(here, "../tutorial.md"), "utf8");
  // `tests/manual/examples.rs` describes the blocks.
  for (const [, language, name, text] of page.matchAll(/^```(\w+) (\S+)\n([^]*?)^```$/gm)) {
    const file = join(directory, name);
    writeFileSync(file, language === "diff" ? text.split("@@\n").reduce(patch, readFileSync(file, "utf8")) : text);
  }
  return directory;
}

/** Applies one hunk of a diff to a text. */
function patch(text, hunk) {
  const lines = hunk.split(/(?<=\n)/);
  const without = (sign) => lines.filter((it) => it[0] !== sign).map((it) => it.slice(1)).join("");
  assert.ok(text.includes(without("+")), hunk);
  return text.replace(without("+"), () => without("-"));
}

function run(directory, ...args) {
  const env = { PATH: process.env.PATH, COLUMNS: "80", TERM: "xterm" };
  const done = spawnSync(program, args, { cwd: directory, env, encoding: "utf8" });
  assert.ok(done.status === 0 || done.status === 1, done.stderr);
  return done.stdout;
}

const COLORS = ["#484f58", "#ff7b72", "#3fb950", "#d29922", "#58a6ff", "#bc8cff", "#39c5cf", "#e6edf3"];
const STYLES = { 1: "font-weight:bold", 2: "opacity:.65", 3: "font-style:italic", 4: "text-decoration:underline" };

/** Converts text with ANSI colors to HTML. */
function ansiToHtml(text) {
  let style = "";
  const escaped = text.replace(/\x1b\]8;.*?(\x1b\\|\x07)/g, "").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const converted = escaped.replace(/\x1b\[([\d;]*)m/g, (_, list) => {
    const codes = list.split(";").map(Number);
    if (codes[0] === 38) codes.splice(0, 3, 30 + (codes[2] % 8));
    for (const code of codes) {
      style = code === 0 ? "" : `${style};${STYLES[code] ?? `color:${COLORS[code % 10]}`}`;
    }
    return `</span><span style="${style}">`;
  });
  return `<span>${converted}</span>`;
}

const switches = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: switches });
const page = await browser.newPage({ viewport: { width: 1100, height: 900 }, deviceScaleFactor: 1.5 });

/** Keeps the paragraphs of a report that match `wanted`, and puts one `…` in each gap. */
function shorten(report, wanted) {
  const paragraphs = report.split("\n\n").map((it) => (wanted.test(it) ? it : "…"));
  return paragraphs.filter((it, index) => it !== paragraphs[index - 1]).join("\n\n");
}

/** Returns a repository of a shop, in which PostgreSQL has a newer version than in `main`. */
function upgrade() {
  const shop = copy("readme/upgrade", mkdtempSync(join(work, "upgrade-")));
  const git = (...args) => execFileSync("git", ["-c", "user.name=test", "-c", "user.email=test@example.org", ...args], { cwd: shop });
  writeFileSync(join(shop, "deploy.sh"), "docker stack deploy -c stack.yml shop\n");
  renameSync(join(shop, "old.yml"), join(shop, "stack.yml"));
  git("init", "--quiet", "--initial-branch", "main");
  git("add", "deploy.sh", "nodes.yml", "stack.yml");
  git("commit", "--quiet", "--message", "first");
  renameSync(join(shop, "new.yml"), join(shop, "stack.yml"));
  return shop;
}

async function terminal(name, directory, command, wanted = /^/) {
  const report = shorten(run(directory, ...command.split(" "), "--color", "always"), wanted);
  const output = `\x1b[2m$\x1b[0m swarm-plan ${command}\n${report}`;
  const style = "display:inline-block;margin:0;padding:16px 20px;min-width:80ch;color:#e6edf3;font:14px/1.35 'DejaVu Sans Mono',monospace";
  // The screenshot is rounded up to whole pixels, so the page needs the same background.
  await page.setContent(`<body style="background:#0d1117"><pre style="${style}">${ansiToHtml(output.trimEnd())}</pre>`);
  await page.locator("pre").screenshot({ path: join(here, `${name}.png`) });
}

const pictures = {
  check: () => terminal("check", join(here, "../.."), "check fixtures/readme/first/stack.yml", /`front`|amd64|✗/),
  plan: () => terminal("plan", join(here, "../.."), "plan -c fixtures/readme/plan/stack.yml shop"),
  diff: () => terminal("diff", upgrade(), "diff main"),
  async comment() {
    const { marked } = await import(load.resolve("marked"));
    const style = `body { margin: 0 } main { width: 820px; padding: 1px 20px 8px; border: 1px solid #d1d9e0; font: 14px/1.5 sans-serif }
      table { border-collapse: collapse; margin: 1em 0 } td, th:not(:empty) { padding: 6px 13px; border: 1px solid #d1d9e0 }
      code { padding: .15em .4em; border-radius: 6px; background: #eff1f3; font: 12px 'DejaVu Sans Mono', monospace }
      pre { padding: 12px; border-radius: 6px; background: #f6f8fa } pre code { padding: 0; background: none }`;
    await page.goto("about:blank");
    await page.setContent(`<!doctype html><style>${style}</style><main>${marked.parse(run(upgrade(), "diff", "main", "--format", "markdown"))}</main>`);
    await page.locator("main").screenshot({ path: join(here, "comment.png") });
  },
  async map() {
    // The page of a terminal picture can still be open.
    await page.goto("about:blank");
    await page.setContent(run(tutorial(), "plan", "--format", "html"));
    const failure = page.locator("#map option", { hasText: /\bw1\b/ }).first();
    await page.locator("#map select").selectOption(await failure.getAttribute("value"));
    await page.addStyleTag({ content: "#map { padding: 12px 16px 16px }" });
    await page.locator("#map").screenshot({ path: join(here, "map.png") });
  },
};
for (const name of names) await pictures[name]?.();
await browser.close();
rmSync(work, { recursive: true });
