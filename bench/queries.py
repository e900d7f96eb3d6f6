"""Loads the same data into a running Goto server and into SQLite, and times the same requests. bench/queries runs this."""
import copy
import csv
import functools
import http.client
import json
import pathlib
import random
import sqlite3
import statistics
import sys
import time
import unicodedata
import urllib.parse

DAY = 86_400
TODAY = int(time.time()) // DAY * DAY
DOMAINS = {"DEFAULT": 70, "go.shop.example": 18, "news.example": 10, "client.example": 2}  # in percent of the links
LIMITED_DOMAIN = "news.example"
SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]

rng = random.Random(1)
WORDS = list(dict.fromkeys("".join(rng.choices(SYLLABLES, k=rng.randint(2, 4))) for _ in range(20_000)))
TAGS, HOSTS = WORDS[1000:4000], WORDS[4000:6000]

TABLES = """
    PRAGMA cache_size = -1000000;
    PRAGMA temp_store = MEMORY;
    PRAGMA synchronous = OFF;
    CREATE TABLE links (id INTEGER PRIMARY KEY, code, domain, url, title, note, owner, imported, visits, trashed);
    CREATE TABLE texts (link INTEGER PRIMARY KEY, text);
    CREATE TABLE tags (tag, link INTEGER, PRIMARY KEY (tag, link)) WITHOUT ROWID;
    CREATE TABLE clicks (time INTEGER, link INTEGER, bot, referrer, country, device, visitor);
"""
INDEXES = """
    CREATE INDEX clicks_by_time ON clicks (bot, time, link, referrer, country, device, visitor);
    CREATE INDEX clicks_by_link ON clicks (link, bot, time, referrer, country, device, visitor);
    UPDATE links SET visits = imported + (SELECT count(*) FROM clicks WHERE link = id AND bot = 0);
    CREATE INDEX links_by_visits ON links (trashed, visits);
    CREATE INDEX links_by_domain ON links (domain, trashed, visits);
    CREATE INDEX links_by_owner ON links (owner, trashed);
    CREATE INDEX links_by_imported ON links (imported) WHERE imported > 0;
    CREATE INDEX tags_by_link ON tags (link);
    ANALYZE;
"""


class Goto:
    """A server on loopback, and one connection to its API."""

    def __init__(self, port, pid, key):
        self.connection, self.pid, self.key = http.client.HTTPConnection("127.0.0.1", port), pid, key

    def send(self, method, path, body=None, content_type="application/json"):
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": content_type, "Prefer": "wait=60"}
        self.connection.request(method, "/-/api/v1/" + path, body, headers)
        response = self.connection.getresponse()
        content = response.read()
        if response.status >= 400:
            sys.exit(f"bench: {method} {path} returned {response.status}: {content.decode()}")
        return content

    def get(self, path, **query):
        return json.loads(self.send("GET", f"{path}?{urllib.parse.urlencode(query)}"))

    def upload(self, path, body, content_type="application/octet-stream"):
        self.connection.close()  # The server has closed it if the body took long to generate.
        return self.send("POST", path, body, content_type)

    def change(self, links, fields):
        rows = ({**name(link), **fields(link)} for link in links)
        for result in self.upload("changes", ndjson(rows), "application/x-ndjson").splitlines():
            if json.loads(result)["status"] >= 400:
                sys.exit(f"bench: a change failed: {result.decode()}")

    def cpu(self):
        """Returns the CPU seconds of all threads. The pause lets the kernel account for those that were running."""
        time.sleep(0.005)
        return time.clock_gettime(~self.pid << 3 | 2)  # This is the clock of clock_getcpuclockid(pid).

    @functools.cached_property
    def limited(self):
        """The same connection, with an API key that sees only one domain."""
        limited = copy.copy(self)
        key = {"name": "limited", "scopes": ["read"], "domains": [LIMITED_DOMAIN]}
        limited.key = json.loads(self.send("POST", "secrets", json.dumps(key)))["secret"]
        return limited

    def wait_until_idle(self):
        for _ in range(300):
            before = self.cpu()
            time.sleep(1)
            if self.cpu() - before < 0.03:
                break
        self.connection.close()


# The data

def zipf(items):
    return items[int((len(items) + 1) ** rng.random()) - 1]


def phrase(count, separator=" "):
    return separator.join(zipf(WORDS) for _ in range(count))


def timestamp(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def fold(text):
    return unicodedata.normalize("NFD", text).encode("ascii", "ignore").decode().lower()


def ndjson(rows):
    return "".join(json.dumps(row) + "\n" for row in rows).encode()


def name(link):
    return {key: link[key] for key in ("shortCode", "domain") if key in link}


def new_link(number, count):
    """Returns one of the links of two years. Those of the first year came from another service."""
    domain, = rng.choices(list(DOMAINS), DOMAINS.values())
    return {
        "shortCode": f"{zipf(WORDS)}-{number}",
        **({} if domain == "DEFAULT" else {"domain": domain}),
        "longUrl": f"https://www.{zipf(HOSTS)}.example/{phrase(2, '/')}/{phrase(5, '-')}"
                   + rng.choice(["", f"?utm_source=newsletter&utm_medium=email&utm_campaign={zipf(WORDS)}"]),
        "title": phrase(6).capitalize() + rng.choice(["", "", " – Übersicht", " | Café"]),
        "tags": sorted({zipf(TAGS) for _ in range(rng.randint(0, 4))}),
        "owner": f"group:team{zipf(range(20))}",
        "createdAt": timestamp(TODAY - 730 * DAY + 729 * DAY * number // count),
        "importedVisits": zipf(range(1000)) if number < count // 2 else 0,
    }


def new_clicks(count):
    """Yields ten clicks per link over one year. Half of them go to recent links, and half follow Zipf's law."""
    popular = rng.sample(range(count // 2), count // 2)
    countries, devices = "US DE GB FR IN BR JP CA ES IT NL AU PL SE MX".split(), ["mobile", "desktop", "tablet"]
    visitors = [(rng.random() < 0.1, f"{zipf(HOSTS)}.example", zipf(countries), zipf(devices), number + 1)
                for number in range(count // 10)]
    for number in range(10 * count):
        newest = count // 2 + number // 20
        link = newest - int(count / 50 * rng.random() ** 2) if rng.random() < 0.5 else zipf(popular)
        yield TODAY - 365 * DAY + 365 * DAY * number // (10 * count), link, *rng.choice(visitors)


def load(goto, db, count, clicks_file):
    goto.change(goto.get("links")["links"], lambda _: {"remove": "release"})
    for domain in list(DOMAINS)[1:]:
        goto.send("POST", "domains", json.dumps({"name": domain}))
    links = [new_link(number, count) for number in range(count)]
    rows = [{"type": "export", "format": 1, "caseSensitive": True}, *({"type": "link", **link} for link in links)]
    goto.upload("import?domain=own", ndjson([*rows, {"type": "end", "links": count}]))

    db.executescript(TABLES)
    edited, trashed = rng.sample(links, count // 30), set(rng.sample(range(count), count // 100))
    for link in edited:
        link.update(note=phrase(10), aliases=[link["shortCode"] + "-alias"])
    for number, link in enumerate(links):
        code, url, title, note = link["shortCode"], link["longUrl"], link["title"], link.get("note", "")
        db.execute("INSERT INTO links VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, ?)", (
            number, code, link.get("domain", "DEFAULT"), url, title, note, link["owner"], link["importedVisits"], number in trashed))
        text = " ".join([code, url, title, note, *link["tags"], *link.get("aliases", [])])
        db.execute("INSERT INTO texts VALUES (?, ?)", (number, fold(text)))
        db.executemany("INSERT INTO tags VALUES (?, ?)", [(tag, number) for tag in link["tags"]])
    db.executemany("INSERT INTO clicks VALUES (?, ?, ?, ?, ?, ?, ?)", new_clicks(count))
    with clicks_file.open("w") as file:
        print("time,shortCode,domain,bot,referrer,country,device,visitor", file=file)
        csv.writer(file).writerows(db.execute("""
            SELECT strftime('%Y-%m-%dT%H:%M:%SZ', time, 'unixepoch'), code, nullif(domain, 'DEFAULT'),
                iif(bot, 'true', 'false'), referrer, country, device, visitor
            FROM clicks CROSS JOIN links ON id = link"""))
    db.executescript(INDEXES)

    goto.upload("import", clicks_file.read_bytes())
    goto.change(edited, lambda link: {"note": link["note"], "aliases": link["aliases"]})
    goto.change((links[number] for number in sorted(trashed)), lambda _: {"remove": "bin"})


# The requests. Each is a pair of functions, for Goto and for SQLite, that must return the same answer.

CONDITIONS = {
    "domain": "domain = :domain",
    "owner": "owner = :owner",
    "tag": "id IN (SELECT link FROM tags WHERE tag = :tag)",
    "search": "id IN (SELECT link FROM texts WHERE text LIKE '%' || :search || '%')",
    "state": "trashed = (:state = 'binned')",
}


def select(db, sql, filters):
    """Runs a query in which {} stands for the conditions of the filters."""
    where = " AND ".join(CONDITIONS[key] for key in filters) or "true"
    return db.execute(sql.format(where), {key: fold(value) if key == "search" else value for key, value in filters.items()})


def page(order, **filters):
    def of_goto(goto):
        codes, query = [], {"order": order, "limit": 100, **filters}
        while len(codes) < 100 and query.get("cursor", "") is not None:  # A slow page ends early.
            response = goto.get("links", **query)
            codes += [link["shortCode"] for link in response["links"]]
            query["cursor"] = response["next"]
        return codes[:100]

    sql = f"""SELECT code, *, (SELECT group_concat(tag) FROM tags WHERE link = id) FROM links WHERE {{}}
        ORDER BY {"visits DESC, " if order == "visits" else ""} id DESC LIMIT 100"""
    return of_goto, lambda db: [row[0] for row in select(db, sql, {"state": "", **filters})]


def total(**filters):
    return (lambda goto: goto.get("links", total="true", limit=1, **filters)["total"],
            lambda db: select(db, "SELECT count(*) FROM links WHERE {}", {"state": "", **filters}).fetchone()[0])


def tags(**query):
    sql = """SELECT tag, sum(link NOT IN (SELECT id FROM links WHERE trashed = 1)) FROM tags WHERE instr(tag, ?)
        GROUP BY tag ORDER BY tag LIMIT 1000"""
    return (lambda goto: [(tag["name"], tag["links"]) for tag in goto.get("tags", limit=1000, **query)["tags"]],
            lambda db: db.execute(sql, [query.get("search", "")]).fetchall())


def imported_visits():
    return (lambda goto: goto.get("stats/imported")["importedVisits"],
            lambda db: db.execute("SELECT sum(imported) FROM links WHERE imported > 0").fetchone()[0])


def report(**filters):
    """Compares the clicks and visitors of each day, and the ten highest counts of each breakdown."""
    start, breakdowns = TODAY - 30 * DAY, ["link", "referrer", "country", "device"]

    def of_goto(goto):
        period = {"from": timestamp(start), "to": timestamp(TODAY)}
        stats = goto.get("stats", by=",".join(breakdowns), top=10, **period, **filters)
        return ([(day["clicks"], day["visitors"]) for day in stats["periods"] if day["clicks"]]
                + [(value["clicks"], by) for by in breakdowns for value in stats["by"][by]["values"]])

    sql = f"""
        WITH selected AS MATERIALIZED (
            SELECT * FROM clicks WHERE bot = 0 AND time >= {start} AND link IN (SELECT id FROM links WHERE {{}}))
        SELECT count(*), count(DISTINCT visitor) FROM selected GROUP BY time / {DAY}""" + "".join(f"""
        UNION ALL SELECT * FROM (SELECT count(*), '{by}' FROM selected GROUP BY {by} ORDER BY 1 DESC LIMIT 10)""" for by in breakdowns)
    return of_goto, lambda db: select(db, sql, filters).fetchall()


def as_limited(request, *arguments):
    of_goto, _ = request(*arguments)
    _, of_sqlite = request(*arguments, domain=LIMITED_DOMAIN)
    return lambda goto: of_goto(goto.limited), of_sqlite


REQUESTS = [
    ("First page by clicks", *page("visits")),
    ("– with a rare tag", *page("visits", tag=TAGS[500])),
    ("– with a limited key", *as_limited(page, "visits")),
    ("Total of all links", *total()),
    ("– with a common tag", *total(tag=TAGS[0])),
    ("– of a small domain", *total(domain="client.example")),
    ("– of an owner", *total(owner="group:team9")),
    ("– in the trash", *total(state="binned")),
    ("– with a limited key", *as_limited(total)),
    ("First 1,000 tags with their counts", *tags()),
    ("Tag suggestions for two letters", *tags(search="ka")),
    ("Sum of imported visits", *imported_visits()),
    ("Report of 30 days for the default domain", *report(domain="DEFAULT")),
    ("– for a small domain", *report(domain="client.example")),
    ("– for a common tag", *report(tag=TAGS[0])),
    ("– for a rare tag", *report(tag=TAGS[500])),
    ("– with a limited key", *as_limited(report)),
    ("Search without a match", *page("created", search="unfindable")),
    ("– its total", *total(search="unfindable")),
    ("Total of a search with an accent", *total(search="café")),
]


def timed(clock, request, engine):
    before = clock()
    answer = request(engine)
    return answer, (clock() - before) * 1000


def main(port, pid, directory, links, rounds, warmup_seconds):
    directory = pathlib.Path(directory)
    goto = Goto(int(port), int(pid), (directory / "links/admin-secret").read_text().strip())
    db = sqlite3.connect(directory / "sqlite.db")
    load(goto, db, int(links), directory / "clicks.csv")
    goto.wait_until_idle()
    for _, of_goto, _ in REQUESTS:
        end = time.monotonic() + float(warmup_seconds) / len(REQUESTS)
        while time.monotonic() < end:
            of_goto(goto)
    goto.wait_until_idle()

    print(f"{int(links):,} links, {10 * int(links):,} clicks, SQLite {sqlite3.sqlite_version}; medians of {rounds} rounds\n")
    print("| Request | Goto, CPU ms | SQLite |\n|---|--:|--:|")
    for label, of_goto, of_sqlite in REQUESTS:
        costs = []
        for _ in range(int(rounds)):
            ours, our_cost = timed(goto.cpu, of_goto, goto)
            theirs, their_cost = timed(time.process_time, of_sqlite, db)
            if ours != theirs:
                sys.exit(f"bench: the answers for \"{label}\" differ\nGoto:   {ours}\nSQLite: {theirs}")
            costs.append((our_cost, their_cost))
        print("| {} | {:,.1f} | {:,.1f} |".format(label, *map(statistics.median, zip(*costs))), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
