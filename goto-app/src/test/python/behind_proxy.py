#!/usr/bin/env python3
"""Checks that Goto gives the same responses through a proxy as it does directly.

    behind_proxy.py URL SECRET_FILE [limits | crowd]

URL is where the proxy listens; any certificate will do. The server behind it runs with
-host https://go.example and trusts the proxy's address (-trust-proxy). Requests come from
127.0.0.2, which the server must not trust, so that the checks can tell the client from the proxy.

"limits" checks only the largest requests and responses. "crowd" only follows a link many times, each
time on a new connection.

Prints a line for each check that fails, and then the number of checks that passed and the total.
The exit code is 0 if all checks passed.
"""

import gzip
import http.client
import json
import secrets
import socket
import ssl
import sys
import urllib.parse
from typing import NamedTuple

HOST = "go.example"
CLIENT = "127.0.0.2"
PROXY = "127.0.0.1"
STRANGER = "203.0.113.7"
TIMEOUT_SECONDS = 60

API = "/-/api/v1/"
TARGET = "https://example.org/target"

JSON = {"Content-Type": "application/json"}
PATCH = {"Content-Type": "application/merge-patch+json"}
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
ROWS = {"Content-Type": "application/x-ndjson"}

ROW_COUNT = 2_500
IMPORT_COUNT = 1_500
CROWD_COUNT = 40

MAX_TARGET = 8_192
MAX_REQUEST_LINE = 8 * 1024
# Goto accepts 16 KiB in 100 fields, which include those that the proxy adds.
MAX_HEADER_BYTES = 16 * 1024 - 512
MAX_HEADER_FIELDS = 100 - 10


class Answer(NamedTuple):
    """A response with lowercase header names. Status 0 means that the request failed."""

    status: int
    fields: dict[str, str]
    body: bytes

    @property
    def location(self):
        return self.fields.get("location")

    def json(self):
        """Returns the parsed body, or an empty object if it is not JSON."""
        try:
            return json.loads(self.body)
        except ValueError:
            return {}


class Site:
    """A client with the admin secret for a Goto server behind a proxy."""

    def __init__(self, url, secret):
        parts = urllib.parse.urlsplit(url)
        self.address = (parts.hostname, parts.port)
        self.is_encrypted = parts.scheme == "https"
        self.secret = secret

    def socket(self):
        """Opens a connection from the address CLIENT, with TLS for an https URL."""
        plain = socket.create_connection(self.address, TIMEOUT_SECONDS, (CLIENT, 0))
        if not self.is_encrypted:
            return plain
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        return context.wrap_socket(plain, server_hostname=HOST)

    def connect(self):
        connection = http.client.HTTPConnection(HOST)
        connection.sock = self.socket()
        return connection

    def ask(self, method, path, body=None, fields=None, *, connection=None, secret=True, chunked=False):
        """Sends a request on the given connection or a new one, and returns the response."""
        own = None
        try:
            own = None if connection else self.connect()
            return self._ask(connection or own, method, path, body, fields or {}, secret, chunked)
        except (OSError, http.client.HTTPException) as e:
            return Answer(0, {}, repr(e).encode())
        finally:
            if own:
                own.close()

    def _ask(self, connection, method, path, body, fields, secret, chunked):
        connection.putrequest(method, path, skip_accept_encoding=True)
        if secret:
            connection.putheader("Authorization", "Bearer " + self.secret)
        for name, value in fields.items():
            connection.putheader(name, value)
        if chunked:
            connection.putheader("Transfer-Encoding", "chunked")
        elif body is not None:
            connection.putheader("Content-Length", str(len(body)))
        connection.endheaders(body, encode_chunked=chunked)
        response = connection.getresponse()
        read = response.read()
        return Answer(response.status, {name.lower(): value for name, value in response.getheaders()}, read)

    def visit(self, path, fields=None, **more):
        """Sends a GET request without an API key."""
        return self.ask("GET", path, fields=fields, secret=False, **more)

    def post(self, path, body, **more):
        return self.ask("POST", API + path, dump(body), JSON, **more)

    def make(self, code, url=TARGET, **fields):
        return self.post("links", {"shortCode": code, "longUrl": url, **fields})

    def patch(self, path, body, **fields):
        return self.ask("PATCH", API + path, dump(body), {**PATCH, **fields})


class Checks:
    """Counts the checks, and prints those that fail."""

    def __init__(self):
        self.passed = 0
        self.failed = 0

    def that(self, what, is_so, *seen):
        if is_so:
            self.passed += 1
        else:
            self.failed += 1
            print("NOT:", what, *(ascii(value)[:300] for value in seen))


def dump(value):
    return json.dumps(value).encode()


def redirects(site, check, mark):
    code = "r" + mark
    target = "https://example.org/a%20b/%C3%BC?q=%26x&y=a+b#frag"
    answer = site.make(code, target)
    check.that("a link is made", answer.status == 201 and answer.location == API + "links/" + code, answer)
    answer = site.visit("/" + code)
    check.that("it is followed", answer.status == 302 and answer.location == target and not answer.body, answer)
    check.that("caching is forbidden", answer.fields.get("cache-control") == "no-store" and "expires" not in answer.fields, answer)
    answer = site.ask("HEAD", "/" + code, secret=False)
    check.that("HEAD of it", answer.status == 302 and answer.location == target and not answer.body, answer)
    answer = site.visit("/" + code + "?utm=1&x=%2F")
    check.that("with a query", answer.status == 302 and answer.location == target, answer)
    answer = site.visit("/" + code + "+")
    check.that("its preview", answer.status == 200 and answer.body.decode() == target, answer)
    answer = site.visit("/none" + mark)
    check.that("an unknown code", answer.status == 404 and answer.body == b"Link not found.", answer)
    answer = site.visit("/")
    form = urllib.parse.urljoin(f"https://{HOST}/", answer.location or "")
    check.that("/ leads to the form", answer.status == 302 and form == f"https://{HOST}/add", answer)


def spellings(site, check, mark):
    """Checks paths that proxies tend to decode, encode or merge."""
    umlauts = "größe-" + mark
    for name, code, paths in (
        ("a slash", f"s{mark}/b", [f"/s{mark}/b", f"/s{mark}%2Fb", f"/s{mark}%2fb"]),
        ("letters beyond ASCII", umlauts, [f"/gr%C3%B6%C3%9Fe-{mark}"]),
        ("another script", "東京" + mark, [f"/%E6%9D%B1%E4%BA%AC{mark}"]),
        ("a letter that need not be encoded", "q" + mark, [f"/%71{mark}"]),
    ):
        answer = site.make(code)
        check.that(f"a code with {name} is made", answer.status == 201, answer)
        for path in paths:
            answer = site.visit(path)
            check.that(f"{path} is followed", answer.status == 302 and answer.location == TARGET, answer)
        answer = site.ask("GET", API + "links/" + urllib.parse.quote(code, safe=""))
        check.that(f"the API knows the code with {name}", answer.json().get("shortCode") == code, answer)
    status = raw_status(site, f"GET /{umlauts} HTTP/1.1\r\nHost: {HOST}\r\nConnection: close\r\n\r\n")
    # A path with unencoded UTF-8 is not a valid URL, so a proxy may reject it with 400 instead of passing it on.
    check.that("UTF-8 that is not encoded", status in (302, 400), status)


def raw_status(site, request):
    with site.socket() as connection:
        connection.sendall(request.encode())
        return int(connection.makefile("rb").readline().split()[1])


def adding(site, check):
    answer = site.ask("POST", "/add", b"url=https%3A%2F%2Fexample.org%2Fadd", FORM)
    short_url = f"https://{HOST}/".encode()
    check.that("/add for scripts", answer.status == 200 and answer.body.startswith(short_url), answer)
    answer = site.ask("GET", "/add?url=https%3A%2F%2Fexample.org%2Fadd%3Fa%3D1%26b%3D2")
    check.that("/add by GET", answer.status == 200 and answer.body.startswith(short_url), answer)
    older = {**FORM, "Accept": "text/html", "Origin": f"https://{HOST}"}
    body = b"url=https%3A%2F%2Fexample.org%2Fform&secret=" + site.secret.encode()
    for name, fields in (("a browser", {**older, "Sec-Fetch-Site": "same-origin"}), ("an older browser", older)):
        answer = site.ask("POST", "/add", body, fields, secret=False)
        check.that(f"the form in {name}", answer.status == 200 and short_url in answer.body, answer)
    answer = site.ask("POST", "/add", b"url=https%3A%2F%2Fexample.org%2Fform", FORM, secret=False)
    wanted = answer.fields.get("www-authenticate", "")
    check.that("/add without a secret", answer.status == 401 and wanted.startswith("Bearer"), answer)


def api(site, check, mark):
    link = "links/r" + mark
    answer = site.ask("GET", API + link)
    check.that("the entity tag of a link", answer.status == 200 and answer.fields.get("etag") == '"1"', answer)
    site.make("unclicked" + mark)
    answer = site.ask("GET", API + "links/unclicked" + mark, fields={"If-None-Match": '"1"'})
    check.that("a link that has not changed", answer.status == 304 and not answer.body, answer)
    answer = site.patch(link, {"title": "x"}, **{"If-Match": '"1"'})
    check.that("a change of this version", answer.status == 200 and answer.fields.get("etag") == '"2"', answer)
    answer = site.patch(link, {"title": "y"}, **{"If-Match": '"1"'})
    outdated = "urn:goto:problem:outdated"
    check.that("a change of an older one", answer.status == 412 and answer.json().get("type") == outdated, answer)
    answer = site.post("links", {"longUrl": "https://example.org/c"}, chunked=True)
    check.that("a body in chunks", answer.status == 201, answer)
    answer = site.ask("POST", API + "links", b"{", JSON)
    problem = "application/problem+json"
    check.that("a problem", answer.status == 400 and answer.fields.get("content-type") == problem, answer)
    answer = site.ask("DELETE", API + link)
    check.that("a link is removed", answer.status == 204 and not answer.body, answer)
    answer = site.ask("OPTIONS", API + link)
    check.that("the methods of a link", answer.status in (200, 204) and "allow" in answer.fields, answer)


def large_bodies(site, check, mark):
    urls = [f"https://example.org/rows/{i}?{'x' * 900}" for i in range(ROW_COUNT)]
    rows = b"".join(dump({"longUrl": url}) + b"\n" for url in urls)
    for name, chunked in (("with a length", False), ("in chunks", True)):
        answer = site.ask("POST", API + "links", rows, ROWS, chunked=chunked)
        check.that(f"many rows {name}", are_theirs(site, answer, urls), answer)
    links = b"".join(
        dump({"shortCode": f"i{mark}-{i}", "longUrl": "https://example.org/" + "x" * 900}) + b"\n"
        for i in range(IMPORT_COUNT)
    )
    answer = site.ask("POST", API + "import", links, ROWS)
    check.that("an import", answer.status == 200 and answer.json().get("state") == "done", answer)
    answer = site.ask("POST", API + "import", gzip.compress(links), {"Content-Type": "application/gzip"})
    same = answer.json().get("rows", {}).get("same")
    check.that("the same import, packed", answer.status == 200 and same == IMPORT_COUNT, answer)
    answer = site.ask("GET", API + "export")
    # The check looks for the last imported link, because some proxies end a truncated response as if it were complete.
    last = f'"i{mark}-{IMPORT_COUNT - 1}"'.encode()
    check.that("an export is whole", answer.status == 200 and last in answer.body, answer.status, answer.body[-200:])


def are_theirs(site, answer, urls):
    """Returns whether every row created a link, and a sample of them redirect to the right targets."""
    results = [json.loads(line) for line in answer.body.splitlines()] if answer.status == 200 else []
    if [(result["row"], result["status"]) for result in results] != [(i + 1, 201) for i in range(len(urls))]:
        return False
    return all(site.visit("/" + results[i]["shortCode"]).location == urls[i] for i in range(-1, len(urls), 250))


def one_connection(site, check, mark):
    connection = site.connect()
    used = connection.sock
    answers = [site.visit(f"/i{mark}-{i}", connection=connection) for i in range(30)]
    is_kept = connection.sock is used
    connection.close()
    check.that("30 redirects on one connection", is_kept and {answer.status for answer in answers} == {302}, answers)


def who_asks(site, check, mark):
    rules = [
        {"longUrl": "https://example.org/" + name, "conditions": [{"type": "address", "value": block}]}
        for name, block in (("client", CLIENT + "/32"), ("proxy", PROXY + "/32"), ("made-up", STRANGER + "/32"))
    ]
    answer = site.make("w" + mark, "https://example.org/nobody", rules=rules)
    check.that("a link with rules is made", answer.status == 201, answer)
    for fields in (
        {},
        {"X-Forwarded-For": STRANGER},
        {"X-Forwarded-For": f"{STRANGER}, {PROXY}"},
        {"Forwarded": "for=" + STRANGER},
        {"X-Real-IP": STRANGER},
        {"x-forwarded-for": STRANGER + "\t"},
    ):
        answer = site.visit("/w" + mark, fields)
        check.that(f"the client is known, whatever it says: {fields}", answer.location == rules[0]["longUrl"], answer)


def freshness(site, check, mark):
    """Checks the responses that a caching proxy would get wrong."""
    site.make("m" + mark, maxVisits=1)
    site.ask("HEAD", "/m" + mark, secret=False)
    answer = site.visit("/m" + mark)
    check.that("HEAD costs no visit", answer.status == 302, answer)
    answer = site.visit("/m" + mark)
    check.that("the last visit is the last", answer.status == 404, answer)
    site.make("e" + mark, "https://example.org/old")
    site.visit("/e" + mark)
    site.patch("links/e" + mark, {"longUrl": "https://example.org/new"})
    answer = site.visit("/e" + mark)
    check.that("an edit is seen at once", answer.location == "https://example.org/new", answer)
    site.visit("/late" + mark)
    site.make("late" + mark)
    answer = site.visit("/late" + mark)
    check.that("a link is seen whose code was unknown a moment ago", answer.status == 302, answer)


def padded(start, length):
    return start + "x" * (length - len(start))


def limits(site, check, mark):
    """Checks the largest requests and responses, which exceed the default buffers of most proxies."""
    longest = padded(TARGET + "?", MAX_TARGET)
    site.make("l" + mark, longest)
    answer = site.visit("/l" + mark)
    check.that("the longest destination", answer.location == longest, answer)
    answer = site.ask("POST", "/add", urllib.parse.urlencode({"url": longest}).encode(), FORM)
    check.that("the longest destination at /add", answer.fields.get("long-url") == longest, answer)

    site.make("f" + mark, extraPath="append", forwardQuery=True)
    rest = padded("/" + "p" * 200 + "?q=", MAX_TARGET - len(TARGET))
    answer = site.visit("/f" + mark + rest)
    check.that("the longest forwarded path and query", answer.location == TARGET + rest, answer)

    path = padded(f"/l{mark}?", MAX_REQUEST_LINE - len("GET  HTTP/1.1"))
    many = {f"X-{i}": "x" * (MAX_HEADER_BYTES // MAX_HEADER_FIELDS - 8) for i in range(MAX_HEADER_FIELDS)}
    for name, fields in (
        ("no other headers", {}),
        ("the largest header", {"Cookie": padded("a=", MAX_HEADER_BYTES)}),
        ("the most headers", many),
    ):
        answer = site.visit(path, fields)
        check.that(f"the longest request line with {name}", answer.location == longest, answer)


def crowd(site, check, mark):
    site.make("c" + mark)
    statuses = [site.visit("/c" + mark).status for _ in range(CROWD_COUNT)]
    check.that("every visitor is redirected", set(statuses) == {302}, statuses)


def everyday_use(site, check, mark):
    redirects(site, check, mark)
    spellings(site, check, mark)
    adding(site, check)
    api(site, check, mark)
    large_bodies(site, check, mark)
    one_connection(site, check, mark)
    who_asks(site, check, mark)
    freshness(site, check, mark)


GROUPS = {None: everyday_use, "limits": limits, "crowd": crowd}


def main(url, secret_file, group=None):
    with open(secret_file, encoding="ascii") as file:
        site = Site(url, file.read().strip())
    answer = site.visit("/-/health/ready")
    if answer.status != 200:
        sys.exit(f"{url} leads to no running server: {answer}")
    check = Checks()
    GROUPS[group](site, check, secrets.token_hex(4))
    print(f"{check.passed} of {check.passed + check.failed}")
    return 1 if check.failed else 0


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    sys.exit(main(*sys.argv[1:]))
