"""Peers that a single office might run: SQLite FTS5 with trigrams, PostgreSQL
with pg_trgm, Xapian with characters and pairs. Each indexes the records of a
file and then answers one question a line, as Lucene.java does: class, tab,
text. The answer is nanoseconds and hits."""

import glob
import os
import pwd
import re
import resource
import subprocess
import sys
import time

FACETS = ("kind", "type", "village", "year", "state")
COLUMNS = ("id", "number", "name") + FACETS + ("at", "text")


def records(path):
    with open(path, encoding="utf-8") as lines:
        for line in lines:
            yield line.rstrip("\n").split("\t")


class SQLite:
    """One table of texts and one of trigrams; words of fewer than three
    characters need a scan."""

    def __init__(self, dir, path):
        import sqlite3
        os.makedirs(dir, exist_ok=True)
        self.db = sqlite3.connect(dir + "/index.db")
        if self.db.execute("SELECT count(*) FROM sqlite_master").fetchone()[0]:
            return
        self.db.execute("PRAGMA journal_mode = off")
        self.db.execute("CREATE TABLE record (%s)" % ", ".join(COLUMNS))
        self.db.executemany("INSERT INTO record VALUES (%s)" % ", ".join("?" * len(COLUMNS)), records(path))
        self.db.execute("CREATE INDEX number ON record (number)")
        self.db.execute("CREATE INDEX name ON record (name)")
        self.db.execute("CREATE VIRTUAL TABLE words USING fts5 (text, content = 'record', tokenize = 'trigram')")
        self.db.execute("INSERT INTO words (words) VALUES ('rebuild')")
        self.db.commit()

    def ask(self, kind, text):
        if kind in ("number", "name"):
            found, given = "SELECT rowid AS id FROM record WHERE %s = ?" % kind, [text]
        elif kind == "question":
            grams = {text[i:i + 3] for i in range(len(text) - 2)}
            query = "SELECT rowid FROM words WHERE words MATCH ? ORDER BY bm25(words) LIMIT 10"
            return len(self.db.execute(query, [" OR ".join('"%s"' % g for g in grams)]).fetchall())
        elif min(map(len, text.split())) < 3:
            found = "SELECT rowid AS id FROM record WHERE " + " AND ".join("text LIKE ?" for _ in text.split())
            given = ["%%%s%%" % w for w in text.split()]
        else:
            found, given = "SELECT rowid AS id FROM words WHERE words MATCH ?", [" AND ".join('"%s"' % w for w in text.split())]
        self.db.execute("CREATE TEMP TABLE hit AS " + found, given)
        total = self.db.execute("SELECT count(*) FROM hit").fetchone()[0]
        for facet in FACETS:
            self.db.execute("SELECT %s, count(*) FROM hit JOIN record ON record.rowid = hit.id GROUP BY 1" % facet).fetchall()
        self.db.execute("SELECT text FROM hit JOIN record ON record.rowid = hit.id ORDER BY at DESC LIMIT 10").fetchall()
        self.db.execute("DROP TABLE hit")
        return total


class PostgreSQL:
    """pg_trgm in a cluster of its own; it finds and does not rank."""

    def __init__(self, dir, path):
        import psycopg2
        self.dir, self.tools = dir, max(glob.glob("/usr/lib/postgresql/*/bin"))
        fresh = not os.path.exists(dir)
        if fresh:
            os.makedirs(dir)
            if os.getuid() == 0:
                os.chown(dir, pwd.getpwnam("postgres").pw_uid, -1)
            self.run("initdb", "-D", dir, "--encoding=UTF8", "--locale=C.UTF-8", "--auth=trust")
        options = "-k %s -c listen_addresses= -c shared_buffers=512MB -c fsync=off -c maintenance_work_mem=512MB" % dir
        self.run("pg_ctl", "-D", dir, "-w", "-l", dir + "/log", "-o", options, "start")
        self.db = psycopg2.connect(host=dir, user="postgres" if os.getuid() == 0 else None, dbname="postgres")
        self.db.autocommit = True
        self.at = self.db.cursor()
        if fresh:
            self.at.execute("CREATE EXTENSION pg_trgm; CREATE UNLOGGED TABLE record (%s)" % ", ".join("%s text" % c for c in COLUMNS))
            with open(path, encoding="utf-8") as lines:
                self.at.copy_from(lines, "record")
            self.at.execute("CREATE INDEX ON record USING gin (text gin_trgm_ops)")
            self.at.execute("CREATE INDEX ON record (number); CREATE INDEX ON record (name)")
            self.at.execute("VACUUM ANALYZE record")

    def run(self, tool, *args):
        asked = ["runuser", "-u", "postgres", "--"] if os.getuid() == 0 else []
        subprocess.run(asked + [os.path.join(self.tools, tool), *args], check=True, stdout=subprocess.DEVNULL)

    def close(self):
        self.db.close()
        self.run("pg_ctl", "-D", self.dir, "-m", "fast", "stop")

    def ask(self, kind, text):
        if kind == "question":
            return 0  # nothing like it
        if kind in ("number", "name"):
            where, given = kind + " = %s", [text]
        else:
            where, given = " AND ".join("text LIKE %s" for _ in text.split()), ["%%%s%%" % w for w in text.split()]
        self.at.execute("CREATE TEMP TABLE hit AS SELECT * FROM record WHERE " + where, given)
        self.at.execute("SELECT count(*) FROM hit")
        total = self.at.fetchone()[0]
        for facet in FACETS:
            self.at.execute("SELECT %s, count(*) FROM hit GROUP BY 1" % facet)
        self.at.execute("SELECT text FROM hit ORDER BY at DESC LIMIT 10")
        self.at.execute("DROP TABLE hit")
        return total


class Xapian:
    """Characters and pairs as terms; its own parser would AND the pairs of a
    question."""

    han = re.compile("[\u4e00-\u9fff]+|[a-z0-9]+", re.I)

    def __init__(self, dir, path):
        import xapian
        self.x = xapian
        if not os.path.exists(dir):
            db = xapian.WritableDatabase(dir, xapian.DB_CREATE_OR_OPEN)
            for r in records(path):
                d = xapian.Document()
                for term in self.terms(r[-1], True):
                    d.add_term(term)
                d.add_boolean_term("Q" + r[1])
                d.add_boolean_term("N" + r[2])
                for i in range(len(FACETS)):
                    d.add_value(i, r[3 + i])
                d.set_data(r[-1])
                db.add_document(d)
            db.commit()
            db.close()
        self.db = xapian.Database(dir)

    def terms(self, text, single):
        for run in self.han.findall(text):
            if run.isascii():
                yield run.lower()
                continue
            if single or len(run) == 1:
                yield from run
            for i in range(len(run) - 1):
                yield run[i:i + 2]

    def ask(self, kind, text):
        x = self.x
        if kind in ("number", "name"):
            query = x.Query({"number": "Q", "name": "N"}[kind] + text)
        else:
            query = x.Query(x.Query.OP_OR if kind == "question" else x.Query.OP_AND, list(self.terms(text, False)))
        asked = x.Enquire(self.db)
        asked.set_query(query)
        spies = [x.ValueCountMatchSpy(i) for i in range(len(FACETS))] if kind != "question" else []
        for spy in spies:
            asked.add_matchspy(spy)
        found = asked.get_mset(0, 10, self.db.get_doccount() if spies else 10)
        for hit in found:
            found.snippet(hit.document.get_data().decode(), 200)
        for spy in spies:
            list(spy.values())
        return found.get_matches_estimated()


def main():
    peer = {"sqlite": SQLite, "postgresql": PostgreSQL, "xapian": Xapian}[sys.argv[1]](*sys.argv[2:4])
    used = resource.getrusage(resource.RUSAGE_SELF)
    print("ready", 0 if sys.argv[1] == "postgresql" else used.ru_utime + used.ru_stime, flush=True)  # its server is another process
    try:
        for line in sys.stdin:
            kind, text = line.rstrip("\n").split("\t", 1)
            start = time.perf_counter_ns()
            total = peer.ask(kind, text) if kind != "similar" else 0  # they have nothing like it
            print(time.perf_counter_ns() - start, total, flush=True)
    finally:
        if hasattr(peer, "close"):
            peer.close()


main()
