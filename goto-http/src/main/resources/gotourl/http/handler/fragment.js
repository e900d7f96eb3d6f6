// Passes the short URL's fragment on to the target, as browsers do in a redirect. The server never sees the fragment.
for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("main a:not(#report)"))) {
  if (location.hash && link.protocol.startsWith("http") && !link.href.includes("#")) {
    link.hash = location.hash;
    // This navigation cancels the one of the page's Refresh header.
    if (link.id === "onward") {
      location.replace(link.href);
    }
  }
}
