// A student on a course site. Files are opened and downloaded inside the page, because WebKit's driver can do neither.
import { isWebKit } from "./browser.mjs";
import { openCampus } from "./campus.mjs";

export const HEAD = "title: A course\nid: spring";
export const ITEMS = "exercise: one/echo, challenge: two/rush.yaml, lesson: one/queues.yaml, scenario: one/service.yaml";

function catchDownloads() {
  const { click } = HTMLAnchorElement.prototype;
  window.downloaded = [];
  URL.createObjectURL = (create => blob => create(window.latestBlob = blob))(URL.createObjectURL);
  HTMLAnchorElement.prototype.click = function () {
    if (this.download) window.downloaded.push(window.latestBlob.text());
    else click.call(this);
  };
}

/** @param {import("node:test").TestContext} t */
export async function openStudent(t) {
  const campus = await openCampus(t, { prepare: catchDownloads }), { user } = campus, { page } = user;
  const takeDownloads = () => page.evaluate(() => Promise.all(window.downloaded.splice(0)));
  const student = {
    ...campus,
    takeDownloads,
    follow: fragment => page.evaluate(hash => void (location.hash = hash), fragment),
    // WebKit can lose a command while a script navigates. In Firefox, goBack() hangs.
    goBack: () => isWebKit ? page.goBack() : page.evaluate(() => void setTimeout(() => history.back())),
    storage: () => page.evaluate(() => Object.entries(localStorage).filter(([key]) => !key.includes(":seen:")).sort()),
    async download(label) {
      await user.press(label);
      return user.until("a download", async () => (await takeDownloads())[0]);
    },
    openFile: (name, text) => page.$eval("#file", (input, ...file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file[1]], file[0]));
      input.files = transfer.files;
      input.dispatchEvent(new Event("change"));
    }, name, text),
    /** Replaces what the field or editor has, and does not press Enter. */
    async overtype(selector, text) {
      await user.until(selector, () => page.$eval("body", (body, query) => body.querySelector(query)?.checkVisibility(), selector));
      await page.focus(selector);
      await user.withControl("a");
      await page.keyboard.type(text);
    },
    /** @returns {Promise<string>} the text of "Your work" */
    async cards(pattern = /^/) {
      await student.follow("shelf=work");
      await user.sees("#shelf-title", /Your work/);
      return (await user.sees("#saved-work", pattern)).input;
    },
    /** @returns {Promise<string[]>} every file and every set of answers that "Your work" offers */
    async offeredTexts() {
      await student.cards();
      const previews = await page.evaluate(async () => {
        const all = query => [...document.querySelectorAll("#saved-work " + query)];
        for (const button of all("button")) if (button.textContent === "Download") button.click();
        await new Promise(requestAnimationFrame);
        for (const preview of all("details")) preview.open = true;
        while (all("pre").length < all("details").length) await new Promise(requestAnimationFrame);
        return all("pre").map(text => text.textContent);
      });
      return [...await takeDownloads(), ...previews];
    },
  };
  return student;
}
