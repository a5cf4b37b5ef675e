// The files that a site's page adds to the module.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** @param {string} site @returns {Record<string, Uint8Array>} */
export function siteFiles(site = process.env.ORRERY_SITE) {
  const { files = {} } = JSON.parse(readFileSync(join(site, "index.html"), "utf8").match(/ id="course">([^<]*)/)[1]);
  return Object.fromEntries(Object.entries(files).map(([path, data]) => [path, typeof data === "string" ? Buffer.from(data) : Buffer.from(data.base64, "base64")]));
}
