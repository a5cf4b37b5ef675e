// Reloads a page of a site that was republished. A static server sends no Cache-Control, so a browser may reuse a page
// for a tenth of its age (RFC 9111, section 4.2.2).

/** @param {Document} root @returns {string} what the export wrote; empty for another page, such as a login form */
const publishedContent = root =>
  Array.from(root.querySelectorAll("script#data, script#course, script#engine"), script => script.outerHTML).join("");

/**
 * Checks now, and whenever the page returns from the back-forward cache.
 * @param {() => boolean} canReload false if a reload would lose something
 * @returns {() => Promise<void>} checks again
 */
export function followRepublishing(canReload) {
  const check = async () => {
    if (location.protocol === "file:") return;
    // Without a connection, the cached page stays in use.
    const html = await fetch(location.href, { cache: "no-cache" }).then(response => response.ok ? response.text() : "")
      .catch(() => "");
    const latest = publishedContent(new DOMParser().parseFromString(html, "text/html"));
    if (latest && latest !== publishedContent(document) && canReload()) location.reload();
  };
  // A reload has already asked the server. Skipping the check also rules out a loop of reloads.
  if (Object(performance.getEntriesByType("navigation")[0]).type !== "reload") check();
  addEventListener("pageshow", ({ persisted }) => persisted && check());
  return check;
}
