// Replaces the 404 page with the version for signed-in users. Unlike the request for the short link, this one carries
// the session cookie even after a link from another site, and its path is one that a sign-in proxy protects.
const root = new URL("..", import.meta.url).pathname;
const personal = `${root}-/missing/`;
const url = location.pathname.startsWith(personal) ? location.href : personal + location.pathname.slice(root.length);

// A proxy redirects anonymous visitors to its sign-in page.
const response = await fetch(url, { redirect: "manual" });
if (response.ok) {
  const main = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("main");
  if (main?.querySelector("#offer")) {
    document.querySelector("main")?.replaceWith(main);
  }
}
