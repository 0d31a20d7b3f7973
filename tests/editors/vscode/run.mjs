// End-to-end test for VS Code: installing swarm-plan with a click, findings, completion, fixes, rename, code
// lenses, the plan, a wrong path setting, and the extension package that includes the binary.
//
//     node run.mjs TOOLS PACKAGES PICTURES
//
// TOOLS is a directory in which the packages of package.json are installed. PACKAGES contains the .vsix files
// and swarm-plan's npm packages, which are the only ones that npm can find. Screenshots are saved in PICTURES.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const [tools, packages, pictures] = process.argv.slice(2).map((it) => resolve(it));
const { chromium } = createRequire(join(tools, "package.json"))("playwright-core");
const here = import.meta.dirname;
const work = mkdtempSync(join(tmpdir(), "swarm-plan-vscode-"));
const shop = join(work, "shop");
const stack = join(shop, "stack.yml");
const original = readFileSync(join(here, "../shop/stack.yml"), "utf8");
const sound = original.replace("db: {condition: service_started}", "- db");
cpSync(join(here, "../shop"), shop, { recursive: true });
writeFileSync(stack, sound);
const git = (...args) => assert.equal(spawnSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.org", ...args], { cwd: shop }).status, 0);
git("init", "--quiet");
git("add", ".");
git("commit", "--quiet", "--message", "first");
writeFileSync(stack, original);

/** Writes the user and machine settings. `path` is the value of `swarm-plan.path`. */
const writeSettings = (path = "", more = {}) => {
  const write = (folder, it) => {
    mkdirSync(join(work, "user", folder), { recursive: true });
    writeFileSync(join(work, "user", folder, "settings.json"), JSON.stringify(it));
  };
  write("Machine", { "swarm-plan.path": path, ...more });
  write("User", {
    "security.workspace.trust.enabled": false,
    "workbench.startupEditor": "none",
    "workbench.colorTheme": "Default Dark Modern",
    "workbench.secondarySideBar.defaultVisibility": "hidden",
    "chat.disableAIFeatures": true,
    "editor.accessibilitySupport": "off",
    "editor.hover.above": false,
    "files.autoSave": "off",
  });
};
writeSettings();

const registry = spawn("python3", [join(here, "../../../.ci/registry.py"), packages], { stdio: ["ignore", "pipe", "inherit"] });
const npm = await new Promise((done) => registry.stdout.once("data", (it) => done(String(it).trim())));
const node = join(tools, "node_modules/node/bin/node");
const server = join(tools, "node_modules/code-server/out/node/entry.js");
const folders = ["--user-data-dir", join(work, "user"), "--extensions-dir", join(work, "extensions")];
const environment = { ...process.env, HOME: work, XDG_CONFIG_HOME: work, XDG_DATA_HOME: work, npm_config_registry: npm, PIP_NO_INDEX: "1", EXTENSIONS_GALLERY: "{}" };
const install = (name) => {
  const it = spawnSync(node, [server, ...folders, "--install-extension", join(packages, name)], { env: environment, encoding: "utf8" });
  assert.match(it.stdout, /successfully installed/, it.stderr);
};
install("swarm-plan.vsix");

const port = await new Promise((done) => {
  const it = createServer().listen(0, "127.0.0.1", () => {
    const { port } = it.address();
    it.close(() => done(port));
  });
});
const options = ["--auth", "none", "--bind-addr", `127.0.0.1:${port}`, "--disable-telemetry", "--disable-update-check", "--disable-workspace-trust"];
const code = spawn(node, [server, ...folders, ...options], { env: environment, stdio: ["ignore", "pipe", "pipe"], detached: true });
let log = "";
code.stdout.on("data", (it) => { log += it; });
code.stderr.on("data", (it) => { log += it; });
const address = `http://127.0.0.1:${port}/?folder=${encodeURIComponent(shop)}`;

const switches = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: switches });
const page = await (await browser.newContext({ viewport: { width: 1500, height: 950 } })).newPage();
page.setDefaultTimeout(60_000);

/** Takes a screenshot after animations have finished. */
const picture = async (name) => {
  await page.waitForTimeout(300);
  await page.screenshot({ path: join(pictures, `${name}.png`) });
};
const press = async (...keys) => { for (const it of keys) await page.keyboard.press(it); };
const pick = async (text) => {
  const input = page.locator(".quick-input-widget input[type=text]");
  await input.waitFor();
  await input.fill(text);
  return input;
};
const command = async (text) => {
  await press("F1");
  await pick(`>${text}`);
  await page.locator(".quick-input-list .monaco-list-row", { hasText: text }).first().click();
};
const go = async (line, column) => {
  await page.locator(".editor-instance .view-lines").first().click();
  await press("Control+g");
  await pick(`:${line}:${column}`);
  await press("Enter");
  await page.locator(".quick-input-widget").waitFor({ state: "hidden" });
};
const until = async (what, condition) => {
  for (const end = Date.now() + 60_000; Date.now() < end; ) {
    const it = await condition();
    if (it) return it;
    await page.waitForTimeout(100);
  }
  assert.fail(what);
};
const save = async () => { await press("Control+s"); await page.waitForTimeout(500); return readFileSync(stack, "utf8"); };
const problems = () => page.locator(".markers-panel .monaco-list-row");
/** Waits for a report whose heading matches `title`, and returns its frame and heading. */
const shown = (title) => until(`a panel shows a page with ${title}`, async () => {
  for (const frame of page.frames()) {
    const text = await frame.evaluate(() => document.querySelector("h1")?.innerText).catch(() => "");
    if (text && title.test(text)) return { frame, text };
  }
  return undefined;
});

const status = (icon) => page.locator(".statusbar-item", { hasText: "Swarm Plan" }).locator(`.codicon-${icon}`).waitFor();
const note = (text) => page.locator(".notification-list-item", { hasText: text });

const tests = {
  async "a click installs the missing program, and the server runs"() {
    await until("code-server answers", () => fetch(address).then(() => true, () => false));
    await page.goto(address);
    await page.locator(".monaco-workbench").waitFor();
    await press("Control+p");
    await pick("stack.yml");
    await page.locator(".quick-input-list .monaco-list-row", { hasText: "stack.yml" }).first().click();
    await status("error");
    await picture("missing");
    await note("swarm-plan is not installed").getByRole("button", { name: "Install" }).click();
    await status("check");
    await note("swarm-plan").waitFor({ state: "detached" });
  },
  async "a stack that Docker will reject shows located problems instead of a plan"() {
    await page.locator(".squiggly-error").first().waitFor();
    await command("Swarm Plan: Show plan");
    const refusal = note("Docker will reject the stack shop: `depends_on` must be a list in a stack file, not a mapping (stack.yml:5)");
    await refusal.waitFor();
    await picture("refused");
    await refusal.getByRole("button", { name: "Show problems" }).click();
    const row = problems().filter({ hasText: "depends-on-long-form" });
    await row.waitFor();
    assert.match(await row.innerText(), /Ln 5, Col 7/);
    await picture("problems");
    // Findings about nodes are reported in nodes.yml.
    await problems().filter({ hasText: "nodes.yml" }).waitFor();
  },
  async "keys are completed"() {
    await go(8, 18);
    await press("End", "Enter");
    await page.keyboard.type("upd", { delay: 40 });
    await press("Control+Space");
    const row = page.locator(".suggest-widget .monaco-list-row", { hasText: "update_config" });
    await row.waitFor();
    await picture("completion");
    await press("Escape");
    await command("File: Revert File");
    await page.locator(".editor-instance .view-lines", { hasText: "upd" }).waitFor({ state: "detached" });
  },
  async "hovering over a key shows its documentation"() {
    await go(8, 8);
    await press("Control+k", "Control+i");
    await page.locator(".monaco-hover", { hasText: "replicas" }).first().waitFor();
    await picture("hover");
    await press("Escape");
  },
  async "renaming a network updates all references"() {
    await go(13, 4);
    await press("F2");
    await page.locator(".rename-box input").fill("inner");
    await press("Enter");
    await until("three places are renamed", async () => {
      const text = await save();
      return text.split("inner").length === 4 && !text.includes("backend");
    });
  },
  async "a quick fix converts depends_on to a list and clears the finding"() {
    const action = page.locator(".action-widget .monaco-list-row.action").filter({ hasText: /list/ }).first();
    // Retry, because VS Code cancels the request for fixes if the findings change, as they do after the last save.
    await until("the fix is offered", async () => {
      await press("Escape");
      await go(5, 8);
      await press("Control+.");
      return action.waitFor({ timeout: 5000 }).then(() => true, () => false);
    });
    await picture("fix");
    await action.click();
    await until("depends_on is a list", async () => /depends_on:(?: \[ ?db ?\]|\n +- db)\n/.test(await save()));
    await problems().filter({ hasText: "depends-on-long-form" }).waitFor({ state: "detached" });
  },
  async "warnings and lenses stay in place while a line is typed"() {
    const lens = page.locator(".codelens-decoration", { hasText: "will restart" });
    await lens.first().waitFor();
    /** Returns the state outside the incomplete line: the warning and lens counts, and the last service's position. */
    const rest = async () => ({
      warnings: await page.locator(".squiggly-warning").count(),
      lenses: await lens.count(),
      height: (await page.locator(".view-line", { hasText: "postgres:16" }).boundingBox()).y,
    });
    await go(3, 1);
    await press("End", "Enter");
    await page.waitForTimeout(500);
    const before = await rest();
    assert.ok(before.warnings > 0 && before.lenses === 2, JSON.stringify(before));
    for (const key of 'command: "run x') {
      await page.keyboard.type(key);
      await page.waitForTimeout(250);
      assert.deepEqual(await rest(), before, `after ${key}`);
    }
    await picture("typing");
    await press("Escape");
    await command("File: Revert File");
  },
  async "a feature is turned off and on while the server runs"() {
    const lens = page.locator(".codelens-decoration");
    await lens.first().waitFor();
    writeSettings("", { "swarm-plan.codeLens": false });
    await lens.first().waitFor({ state: "detached" });
    writeSettings();
    await lens.first().waitFor();
  },
  async "clicking a service's lens opens the diff"() {
    const lens = page.locator(".codelens-decoration a", { hasText: /^will restart 2 tasks[^:]*\d+(s| min)[^:]*: / });
    await lens.waitFor();
    await picture("lens");
    await lens.click();
    await shown(/will restart/);
  },
  async "the plan is interactive, and updates on save and on a theme change"() {
    await command("Swarm Plan: Show plan");
    const { frame } = await shown(/^shop: 1 warning; all 3 tasks can run/);
    const paper = () => frame.evaluate(() => getComputedStyle(document.body).backgroundColor);
    assert.equal(await paper(), "rgb(14, 19, 25)", "dark as the editor is");
    await picture("plan");
    // The policy allows the page's own content, including style attributes, but blocks other scripts.
    assert.match(await frame.locator(".node .task").first().evaluate((it) => getComputedStyle(it).getPropertyValue("--h")), /\d/);
    assert.equal(await frame.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "window.ran = true";
      document.body.append(script);
      return window.ran;
    }), undefined);
    await frame.locator("[data-node]").first().click();
    await frame.locator("[data-lost]").waitFor();
    await picture("plan-without-a-node");
    await go(8, 17);
    await press("Delete");
    await page.keyboard.type("5");
    await save();
    await shown(/6 tasks/);
    await command("Preferences: Color Theme");
    await pick("Light Modern");
    await press("Enter");
    await until("the page is light as the editor is", async () => {
      const { frame } = await shown(/6 tasks/);
      return "rgb(244, 246, 248)" === await frame.evaluate(() => getComputedStyle(document.body).backgroundColor).catch(() => "");
    });
    await picture("plan-light");
  },
  async "the diff with the last commit is shown"() {
    writeFileSync(stack, sound.replace("nginx:1.27", "nginx:1.28"));
    await page.locator(".editor-instance .view-lines", { hasText: "nginx:1.28" }).waitFor();
    await page.locator(".editor-instance .view-lines").first().click();
    await command("Swarm Plan: Show diff");
    await page.locator(".quick-input-list .monaco-list-row", { hasText: "The last commit" }).click();
    const { frame } = await shown(/^1 service will restart/);
    await frame.getByText("nginx:1.27 → 1.28").waitFor();
    await picture("diff");
  },
  async "lenses follow a change of the file"() {
    await command("View: Close All Editors");
    writeFileSync(stack, sound.replace("nginx:1.27", "nginx:1.29"));
    await press("Control+p");
    await pick("stack.yml");
    await page.locator(".quick-input-list .monaco-list-row", { hasText: "stack.yml" }).first().click();
    await page.locator(".codelens-decoration a", { hasText: /^will restart 2 tasks.*image/ }).waitFor();
    // The screenshot for the documentation has a lens and a finding. That is on the last line, so that its popup hides nothing.
    const [services, networks] = sound.replace("nginx:1.27", "nginx:1.29").split(/^(?=networks:)/m);
    writeFileSync(stack, `${networks}${services}    privileged: true`);
    await page.locator(".view-line", { hasText: "privileged" }).waitFor();
    await go(14, 6);
    await command("Show or Focus Hover");
    await page.locator(".monaco-hover", { hasText: "Swarm ignores" }).first().waitFor();
    await page.waitForTimeout(1000);
    const { x, y } = await page.locator(".editor-group-container").first().boundingBox();
    await page.screenshot({ path: join(pictures, "editor.png"), clip: { x, y, width: 880, height: 520 } });
  },
  async "a missing configured executable is reported until it appears"() {
    const later = join(work, "later");
    writeSettings(later);
    await note(later).getByRole("button", { name: "Open settings" }).waitFor();
    await status("error");
    await picture("wrong-setting");
    symlinkSync(join(packages, "swarm-plan"), later);
    await status("check");
    await note(later).waitFor({ state: "detached" });
    writeSettings();
  },
  async "the package for this platform includes the binary"() {
    const installed = join(work, "user/User/globalStorage/swarm-plan.swarm-plan");
    assert.ok(existsSync(installed), "the first test installed one");
    rmSync(installed, { recursive: true });
    install(`swarm-plan-${process.platform}-${process.arch}.vsix`);
    await page.reload();
    await status("check");
    assert.ok(!existsSync(installed), "nothing is installed");
  },
};

const only = process.env.ONLY;
const failed = [];
for (const [name, run] of Object.entries(tests)) {
  if (only && !name.includes("click installs") && !new RegExp(only).test(name)) continue;
  const begin = Date.now();
  try {
    await run();
    console.log(`ok   ${name} (${((Date.now() - begin) / 1000).toFixed(1)} s)`);
  } catch (error) {
        failed.push(`FAIL ${name}\n${error.stack}`);
    console.log(`FAIL ${name}`);
    await picture(`failed-${failed.length}`).catch(() => {});
    // Reset the editor and the file for the next test.
    await press("Escape", "Escape").catch(() => {});
    await command("File: Revert File").catch(() => {});
    writeFileSync(stack, original);
  }
}
await browser.close();
process.kill(-code.pid);
registry.kill();
if (failed.length) console.log([log.slice(-3000), ...failed].join("\n"));
rmSync(work, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
process.exit(failed.length ? 1 : 0);
