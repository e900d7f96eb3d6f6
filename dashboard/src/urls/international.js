// Shows domains and URLs as people type them. Never decode another site's host, which could then pass for a familiar
// one.

/** Decodes the part of a label after "xn--", as in RFC 3492, section 6.2. */
function decodePunycode(/** @type {string} */ label) {
  const dash = label.lastIndexOf('-');
  const output = [...label.slice(0, Math.max(dash, 0))];
  let [code, index, bias] = [128, 0, 72];
  for (let at = dash + 1; at < label.length; index++) {
    const before = index;
    for (let weight = 1, step = 36; ; step += 36) {
      const digit = (parseInt(label[at++] ?? '', 36) + 26) % 36;
      const threshold = Math.min(Math.max(step - bias, 1), 26);
      index += digit * weight;
      if (!(digit >= threshold)) {
        break;
      }
      weight *= 36 - threshold;
    }
    const length = output.length + 1;
    let delta = Math.floor((index - before) / (before === 0 ? 700 : 2));
    delta += Math.floor(delta / length);
    for (bias = 0; delta > 455; bias += 36) {
      delta = Math.floor(delta / 35);
    }
    bias += Math.floor((36 * delta) / (delta + 38));
    code += Math.floor(index / length);
    index %= length;
    output.splice(index, 0, String.fromCodePoint(code));
  }
  return output.join('');
}

/** Returns a host in Unicode. It stays in Punycode if the result would not lead to the same host. */
export function readableHost(/** @type {string} */ host) {
  try {
    const decoded = host.replace(/(?<=^|\.)xn--([a-z\d-]+)/g, (_, label) => decodePunycode(label));
    return decoded === host || new URL(`http://${decoded}`).host === new URL(`http://${host}`).host ? decoded : host;
  } catch {
    return host;
  }
}

/** Decodes escapes, unless they are malformed or stand for whitespace, control or bidirectional characters. */
function decodeVisible(/** @type {string} */ escapes) {
  try {
    const text = decodeURIComponent(escapes);
    return /[\s\p{Cc}\p{Bidi_Control}]/u.test(text) ? escapes : text;
  } catch {
    return escapes;
  }
}

/** Returns any URL with its path, query and fragment in Unicode. Escaped ASCII characters stay escaped. */
export const readablePath = (/** @type {string} */ url) =>
  url.replace(/^([^/]*\/\/[^/?#]*)|(%[89a-f][\da-f])+/gi, (part, origin) => origin ?? decodeVisible(part));

/** Returns a short URL with its host and code in Unicode. */
export const readableUrl = (/** @type {string} */ url) =>
  readablePath(url.replace(/(?<=^(?:https?:\/\/)?)[^/]+(?=\/[^/]|\/?$)/, readableHost));
