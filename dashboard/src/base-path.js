/** The path before all of the server's URLs, such as "/s". It is empty unless -host has a path. */
export const BASE_PATH = location.pathname.replace(/\/[^/]+\/$/, '');
