// Usage: node tests/apps/site/picture.mjs FRAGMENT FILE. Takes the manual's picture of the live page, after a click on the leader.
import { launch, offlinePage, Visitor } from "./browser.mjs";

launch().then(async browser => {
  const user = await Visitor.open(browser, offlinePage + process.argv[2]);
  await user.ran();
  await user.pressInScene(/^leader/);
  await user.sees("#card", /Crash/);
  await user.page.screenshot({ path: process.argv[3] });
  await browser.close();
});
