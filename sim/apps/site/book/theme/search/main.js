// The search page. It replaces the script of MkDocs, which does not work from a disk. build.py writes sections.js.

/** @typedef {{ location: string, title: string, text: string }} Section */

(() => {
  const { lunr, sections } = /** @type {{ lunr: any, sections: Section[] }} */ (/** @type {unknown} */ (window));
  const MOST_RESULTS = 30, EXCERPT_LENGTH = 240, TITLE_BOOST = 10;
  const input = /** @type {HTMLInputElement} */ (document.querySelector("input[type=search]"));

  // Names such as min.insync.replicas and --vary count as their words. "why" is a command, so there are no stop words.
  lunr.tokenizer.separator = /[^\p{L}\p{N}]+/u;
  const builder = new lunr.Builder();
  builder.pipeline.add(lunr.stemmer);
  builder.searchPipeline.add(lunr.stemmer);
  builder.field("title", { boost: TITLE_BOOST });
  builder.field("text");
  sections.forEach(({ title, text }, id) => builder.add({ id, title, text }));
  const index = builder.build();

  /** @param {string} text @returns {string[]} */
  const wordsOf = text => lunr.tokenizer(text).map(String);

  /**
   * The sections with all the words, or else with some, or else with words that begin so. The exact phrase ranks first.
   * @param {string} phrase
   */
  function find(phrase) {
    const { presence, wildcard } = lunr.Query;
    for (const options of [{ presence: presence.REQUIRED }, {}, { wildcard: wildcard.TRAILING, usePipeline: false }]) {
      /** @type {{ ref: string }[]} */
      const hits = index.query((/** @type {any} */ query) => query.term(wordsOf(phrase), options));
      const found = hits.map(({ ref }) => sections[Number(ref)]);
      const hasPhrase = (/** @type {Section} */ { title, text }) => Number(`${title} ${text}`.toLowerCase().includes(phrase));
      if (found.length) return found.sort((one, other) => hasPhrase(other) - hasPhrase(one));
    }
    return [];
  }

  /** @param {string} tag @param {(Node | string)[]} children */
  function make(tag, ...children) {
    const element = document.createElement(tag);
    element.append(...children);
    return element;
  }

  /**
   * The text around the first match.
   * @param {string} text @param {string} phrase
   */
  function excerpt(text, phrase) {
    const match = [phrase, ...wordsOf(phrase)].find(word => text.toLowerCase().includes(word)) ?? "";
    const start = text.toLowerCase().indexOf(match), end = start + match.length;
    const from = text.lastIndexOf(" ", start - EXCERPT_LENGTH / 3) + 1, to = from + EXCERPT_LENGTH;
    return make("p", from ? "… " : "", text.slice(from, start), make("mark", text.slice(start, end)),
      text.slice(end, to), to < text.length ? " …" : "");
  }

  /** @param {Section} section @param {string} phrase */
  function resultOf(section, phrase) {
    const page = sections.find(({ location }) => location.startsWith(section.location.split("#")[0] + "#")) ?? section;
    const link = make("a", page === section ? page.title : `${page.title} › ${section.title}`);
    link.setAttribute("href", section.location);
    return make("li", link, excerpt(section.text, phrase));
  }

  function show() {
    const phrase = input.value.trim().toLowerCase(), found = wordsOf(phrase).length ? find(phrase) : [];
    const count = found.length === 1 ? "1 section matches" : `${found.length || "No"} sections match`;
    const omitted = found.length > MOST_RESULTS ? ` The first ${MOST_RESULTS} are shown.` : "";
    document.getElementById("status")?.replaceChildren(phrase ? `${count} “${input.value.trim()}”.${omitted}` : "Type into the box above.");
    document.getElementById("results")?.replaceChildren(...found.slice(0, MOST_RESULTS).map(section => resultOf(section, phrase)));
  }

  input.value = new URLSearchParams(location.search).get("q") ?? "";
  input.oninput = () => {
    history.replaceState(null, "", "?q=" + encodeURIComponent(input.value));
    show();
  };
  input.focus();
  show();
})();
