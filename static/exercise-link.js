// Links that share code and a run: `#exercise:NAME:DATA`, where DATA is JSON, compressed with zlib, in URL-safe Base64.
// zlib's checksum detects a link that was cut short or altered.
/* global CODE_LENGTH_MAX */
/* eslint no-unused-vars: ["error", { "varsIgnorePattern": "^(linkPrefix|encodeLink|decodeLink)$" }] -- used by the other parts */

/** @typedef {{ code: string, run: string }} SharedCode */

/** A short link can expand a thousandfold, so reading stops here. */
const LINK_BYTES_MAX = 1_000_000;

/** @param {string} name */
function linkPrefix(name) {
  return `#exercise:${name}:`;
}

/**
 * @param {string} name
 * @param {SharedCode} shared
 * @returns {Promise<string | null>} `null` if the code is too long
 */
async function encodeLink(name, shared) {
  const json = new Blob([JSON.stringify(shared)]);
  if (shared.code.length > CODE_LENGTH_MAX || json.size > LINK_BYTES_MAX) return null;
  const compressed = new Response(json.stream().pipeThrough(new CompressionStream("deflate")));
  const binary = Array.from(new Uint8Array(await compressed.arrayBuffer()), (byte) => String.fromCharCode(byte)).join("");
  const data = btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  // Chat programs drop a trailing `-` or `_` from a link, so it ends with a letter.
  return `${location.href.split("#")[0]}${linkPrefix(name)}${data}z`;
}

/**
 * @param {string} data the part of a link after its prefix
 * @returns {Promise<SharedCode | null>} `null` if the link is damaged
 */
async function decodeLink(data) {
  try {
    const binary = atob(data.slice(0, -1).replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
    const chunks = [];
    let size = 0;
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      size += next.value.length;
      if (size > LINK_BYTES_MAX) return reader.cancel().then(() => null);
      chunks.push(next.value);
    }
    const { code, run } = JSON.parse(await new Blob(chunks).text());
    return typeof code === "string" && typeof run === "string" && code.length <= CODE_LENGTH_MAX ? { code, run } : null;
  } catch {
    return null;
  }
}
