// Turns this page's history entry into a GET. The response to a form is never stored, so the Back button would otherwise
// show the browser's error page, and offer to send the password again.
history.replaceState(null, "");
