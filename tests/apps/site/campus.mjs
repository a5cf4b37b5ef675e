// A host with several course sites, a lecturer who publishes them, and a student who returns to them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after } from "node:test";
import { launch, scratch, Visitor } from "./browser.mjs";

const browser = launch();
after(async () => (await browser).close());

/** @param {number} revision @returns {string} the folder of a File resource in Moodle */
export const moodleFolder = revision => `pluginfile.php/25/mod_resource/content/${revision}`;

/** @param {string} root Its files may be cached for a day, as Moodle's are. */
const cachingServer = root => createServer(({ url }, response) => {
  const file = join(root, url.replace(/\?.*/, ""));
  if (!existsSync(file)) return response.writeHead(404).end();
  const type = file.endsWith(".html") ? "text/html" : "application/octet-stream";
  response.writeHead(200, { "Content-Type": type, "Cache-Control": "max-age=86400" }).end(readFileSync(file));
}).listen(0, "127.0.0.1").unref();

/** @param {import("node:test").TestContext} t @param {object} [options] of the Visitor */
export async function openCampus(t, options) {
  const root = mkdtempSync(join(scratch, "host-")), sources = mkdtempSync(join(scratch, "course-"));
  cpSync("tests/apps/site/course", sources, { recursive: true });
  writeFileSync(join(root, "blank.html"), "<!DOCTYPE html><title>Another page</title>");
  const server = cachingServer(root);
  await once(server, "listening");
  const host = `http://127.0.0.1:${server.address().port}/`;
  const user = await Visitor.open(await browser, host + "blank.html", options);
  t.after(async () => {
    await user.context.close();
    rmSync(root, { recursive: true });
    assert.deepEqual(user.errors, []);
  });
  // Puppeteer loses track of Firefox's navigations after the back-forward cache, so this waits for a new document.
  const load = async address => {
    await user.page.evaluate(href => {
      window.isLeaving = true;
      setTimeout(() => href ? location.assign(href) : location.reload());
    }, address);
    await user.until("a page", () => user.page.evaluate(() => !window.isLeaving && document.readyState === "complete"));
    // Firefox drops a key that is pressed before the first frame.
    await user.until("a frame", () => user.page.evaluate(async () => {
      await new Promise(requestAnimationFrame);
      return new Promise(requestAnimationFrame);
    }));
  };
  return {
    reload: () => load(""),
    user,
    sources,
    /** @param {string} folder @param {string} [items] by default those of the last export, or of course.yaml */
    publish(folder, items, head = "title: A course") {
      const file = join(sources, "course.yaml");
      if (items) writeFileSync(file, `orrery-course: 1\n${head}\nunits: [{ title: A unit, items: [${items}] }]\n`);
      execFileSync(process.env.ORRERY_PROGRAM, ["export", file, "--to", "site", "-o", join(root, folder)],
        { stdio: "pipe" });
    },
    /** @param {string} name of a lecturer's file @param {string} old @param {string} replacement */
    edit(name, old, replacement) {
      const text = readFileSync(join(sources, name), "utf8");
      assert.ok(text.includes(old), old);
      writeFileSync(join(sources, name), text.replace(old, replacement));
    },
    /** @param {string} path is loaded as a new document */
    async visit(path) {
      for (const address of ["blank.html", path]) await load(host + address);
    },
    /** @param {string} text for the homework editor */
    async write(text) {
      await user.sees("#code", /class /);
      await user.page.focus("#code .cm-content");
      await user.page.keyboard.type(text);
    },
  };
}
