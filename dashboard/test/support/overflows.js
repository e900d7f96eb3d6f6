// Finds what does not fit on the screen.

/** @typedef {import('playwright-core').Page} Page */

/** Returns a description of each horizontal overflow, such as an off-screen control or a page that is too wide. */
export const overflows = (/** @type {Page} */ page) =>
  page.evaluate(async () => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const { clientWidth, scrollWidth } = document.documentElement;
    const outside = [...document.querySelectorAll('button, input, select, textarea, summary, nav a, dialog')].filter(
      (each) => {
        const { left, right } = each.getBoundingClientRect();
        return each.checkVisibility() && (left < 0 || right > clientWidth + 0.5);
      },
    );
    const scrolling = [...document.querySelectorAll('dialog, :popover-open')].filter(
      (each) => each.scrollWidth > each.clientWidth,
    );
    return [
      ...(scrollWidth > clientWidth ? [`the page is ${scrollWidth} px wide`] : []),
      ...[...outside, ...scrolling].map((each) => /** @type {Element} */ (each.cloneNode()).outerHTML.slice(0, 100)),
    ];
  });
