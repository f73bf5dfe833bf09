"""Uses the JSON API as lua-resty-etcd and APISIX do: `lua_resty_etcd.py PORT`.

The library sends HTTP/1.1 without a content type, with numbers as numbers and with field names in both spellings.
It reads a watch chunk by chunk. Early releases decode each chunk alone; later ones read until a chunk ends a line.
"""
import base64
import json
import socket
from concurrent.futures import ThreadPoolExecutor

from habits import PATIENCE_SECONDS, PORT, require, run, test


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def prefix(key):
    return {"key": encoded(key), "range_end": encoded(key + "~")}


class Connection:
    def __init__(self, token=None):
        self.socket = socket.create_connection(("127.0.0.1", PORT), PATIENCE_SECONDS)
        self.source = self.socket.makefile("rb")
        self.login = f"Authorization: {token}\r\n" if token else ""
        self.headers = {}

    def send(self, path, fields, method="POST"):
        """Returns the status. The body is still to be read."""
        body = "" if fields is None else json.dumps(fields)
        self.socket.sendall(f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{PORT}\r\n{self.login}"
                            f"Content-Length: {len(body)}\r\n\r\n{body}".encode())
        status = int(self.source.readline().split()[1])
        lines = iter(lambda: self.source.readline().decode().strip(), "")
        self.headers = {name.lower(): value.strip() for name, value in (line.split(":", 1) for line in lines)}
        return status

    def chunk(self):
        data = self.source.read(int(self.source.readline(), 16))
        while self.source.readline().strip():
            pass  # trailers
        return data

    def call(self, path, fields=None, status=200, method="POST"):
        require(self.send(path, fields, method), status)
        if "content-length" in self.headers:
            return json.loads(self.source.read(int(self.headers["content-length"])))
        return json.loads(b"".join(iter(self.chunk, b"")))

    def put(self, key, value="v"):
        return int(self.call("/v3/kv/put", {"key": encoded(key), "value": encoded(value)})["header"]["revision"])

    def watch(self, **fields):
        require(self.send("/v3/watch", {"create_request": fields}), 200)
        require(self.result_of_chunk()["created"], True)
        return self

    def result_of_chunk(self):
        return json.loads(self.chunk())["result"]

    def results_of_lines(self):
        text = b""
        while not text.endswith(b"\n"):
            part = self.chunk()
            require(bool(part), True)
            text += part
        return [json.loads(line)["result"] for line in text.splitlines()]


def revisions(result):
    return [int(event["kv"]["mod_revision"]) for event in result["events"]]


@test
def a_key_is_created_only_once_and_updated_only_if_it_exists(key):
    client = Connection()
    is_absent = [{"target": "CREATE", "key": encoded(key), "createRevision": 0}]
    put = [{"requestPut": {"key": encoded(key), "value": encoded("v")}}]
    require(client.call("/v3/kv/txn", {"compare": is_absent, "failure": put}).get("responses"), None)
    require(client.call("/v3/kv/txn", {"compare": is_absent, "success": put}).get("succeeded"), True)
    require(client.call("/v3/kv/txn", {"compare": is_absent, "success": put}).get("succeeded"), None)
    require(client.call("/v3/kv/deleterange", {**prefix(key), "prev_kv": True})["deleted"], "1")


@test
def a_list_takes_its_options_as_numbers_and_leaves_out_what_is_empty(key):
    client = Connection()
    require(sorted(client.call("/v3/kv/range", prefix(key))), ["header"])
    for name in "abc":
        client.put(key + name)
    found = client.call("/v3/kv/range", {
        **prefix(key), "limit": 2, "revision": 0, "sort_order": 2, "sort_target": 0, "keys_only": False})
    require([each["key"] for each in found["kvs"]], [encoded(key + "c"), encoded(key + "b")])
    require((found["count"], found["more"]), ("3", True))


@test
def leases_work_at_the_former_paths_and_on_one_connection(key):
    client = Connection()
    lease = client.call("/v3/lease/grant", {"TTL": 300, "ID": 0})["ID"]
    client.call("/v3/kv/put", {"key": encoded(key), "lease": lease, "ignore_value": False})
    require(client.call("/v3/lease/keepalive", {"ID": lease})["result"]["TTL"], "300")
    require(client.call("/v3/kv/lease/timetolive", {"ID": lease, "keys": True})["keys"], [encoded(key)])
    require({"ID": lease} in client.call("/v3/lease/leases")["leases"], True)
    client.call("/v3/kv/lease/revoke", {"ID": lease})
    require(client.call("/v3/kv/lease/timetolive", {"ID": lease})["TTL"], "-1")
    refusal = client.call("/v3/kv/lease/revoke", {"ID": lease}, status=404)
    require(refusal["message"], "etcdserver: requested lease not found")


@test
def the_version_is_json(_):
    require(Connection().call("/version", method="GET")["etcdserver"][:2], "3.")


@test
def each_chunk_of_a_busy_watch_is_one_response(key):
    watch = Connection().watch(key=encoded(key), prev_kv=True)
    with ThreadPoolExecutor(8) as writers:
        written = sorted(writers.map(lambda _: Connection().put(key), range(200)))
    received = []
    while len(received) < len(written):
        received += revisions(watch.result_of_chunk())
    require(received, written)


@test
def a_watch_that_resumes_from_each_header_misses_nothing(key):
    client = Connection()
    written = [client.put(key, "v" * 50_000) for _ in range(40)]
    received, start = [], written[0]
    while start <= written[-1]:
        result = Connection().watch(**prefix(key), start_revision=start).results_of_lines()[0]
        received += revisions(result)
        start = int(result["header"]["revision"]) + 1
    require(received, written)


@test
def a_compacted_watch_names_the_revision_to_read_again(key):
    client = Connection()
    first, last = client.put(key), client.put(key)
    client.call("/v3/kv/compaction", {"revision": last})
    result = Connection().watch(key=encoded(key), start_revision=first).result_of_chunk()
    require((result["canceled"], result["compact_revision"]), (True, str(last)))


@test
def a_watch_with_a_token_outlasts_the_same_password(key):
    user = {"name": "root", "password": "root"}
    client = Connection()
    client.call("/v3/auth/user/add", user)
    client.call("/v3/auth/user/grant", {"user": "root", "role": "root"})
    client.call("/v3/auth/enable", {})

    def logged_in():
        return Connection(client.call("/v3/auth/authenticate", user)["token"])

    try:
        former = logged_in()
        watch = logged_in().watch(key=encoded(key))
        former.call("/v3/auth/user/changepw", user)
        require(former.call("/v3/kv/range", prefix(key), status=401)["message"], "etcdserver: invalid auth token")
        revision = logged_in().put(key)
        require(revisions(watch.result_of_chunk()), [revision])
    finally:
        logged_in().call("/v3/auth/disable", {})


run()
