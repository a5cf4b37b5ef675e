// Passes one request to an instance of the module.

/** @param {import("./types.js").Instance} instance @param {object} request */
export function callInstance(instance, request) {
  const text = instance.stringToNewUTF8(JSON.stringify(request));
  const answer = JSON.parse(instance.UTF8ToString(instance._orrery_call(text)));
  instance._free(text);
  return answer;
}
