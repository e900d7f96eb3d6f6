// The design of QR codes. The browser remembers it, so that all codes of a user look alike.

export const STORAGE_KEY = 'goto-qr-design';

export const SIZES = ['512', '1024', '2048', '4096'];
export const MARGINS = /** @type {const} */ (['0', '2', '4', '8']);
export const LEVELS = /** @type {const} */ (['L', 'M', 'Q', 'H']);
const LOGOS = /** @type {const} */ (['none', 'operator', 'custom']);

export const DEFAULTS = {
  size: '1024',
  margin: '4',
  color: '#000000',
  background: '#ffffff',
  errorCorrection: 'M',
  track: 'true',
  logo: 'none',
};

/** @typedef {typeof DEFAULTS} Design */

const isColour = (/** @type {string} */ value) => /^#[0-9a-f]{6}$/.test(value);
const oneOf = (/** @type {readonly string[]} */ values) => (/** @type {string} */ value) => values.includes(value);

/** @type {Record<keyof Design, (value: string) => boolean>} */
const VALIDATORS = {
  size: oneOf(SIZES),
  margin: oneOf(MARGINS),
  color: isColour,
  background: isColour,
  errorCorrection: oneOf(LEVELS),
  track: oneOf(['true', 'false']),
  logo: oneOf(LOGOS),
};

/** Reads the stored design. Another version of the dashboard may have written it, so invalid values are ignored. */
export function storedDesign() {
  const stored = [...new URLSearchParams(localStorage.getItem(STORAGE_KEY) ?? '')];
  const valid = stored.filter(
    ([name, value]) => Object.hasOwn(VALIDATORS, name) && VALIDATORS[/** @type {keyof Design} */ (name)](value),
  );
  return { ...DEFAULTS, ...Object.fromEntries(valid) };
}

/** Returns the API parameters that draw a design, apart from its size and logo. */
export const styleOf = (/** @type {Design} */ { margin, color, background, errorCorrection, track }) => ({
  margin,
  color: color.slice(1),
  background: background.slice(1),
  errorCorrection,
  track,
});
