// Ignores a repeated submission. The browser would discard the first response, which may have used a link's only visit.
// The page loads this script before its form, and not as a module, so that the button never appears without it.

/** After this time, the visitor can repeat a request that got no response. */
const RESUBMIT_MILLIS = 10_000;

let submittedAt = -Infinity;

addEventListener("submit", (event) => {
  if (event.timeStamp - submittedAt < RESUBMIT_MILLIS) {
    event.preventDefault();
  } else {
    submittedAt = event.timeStamp;
  }
});

// The Back button can restore the page with its variables.
addEventListener("pageshow", (event) => {
  if (event.persisted) {
    submittedAt = -Infinity;
  }
});
