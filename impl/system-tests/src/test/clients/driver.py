"""Drives python-etcd3 or etcd3gw with the commands of README.md: `driver.py etcd3|etcd3gw`."""
import base64
import importlib
import os
import sys
import threading
import time

TIMEOUT_SECONDS = 20
library = importlib.import_module(sys.argv[1])
sessions = {}


def report(task, kind, detail=""):
    os.write(1, f"{task}\t{kind}\t{' '.join(str(detail).split())[:1000]}\n".encode())


def describe(error):
    return f"{error!r} {getattr(error, 'detail_text', '')} {error.__context__ or ''}"


class Session:
    """Neither library renews a lease by itself, or logs in a second time."""

    def __init__(self):
        self.is_closed = False
        self.cancellations = {}

    def cancel(self, task, watch):
        self.cancellations.pop(watch)()
        report(task, "ok")

    def get(self, task, key):
        self.client.get(key)
        report(task, "ok")

    def put(self, task, key):
        self.client.put(key, "v")
        report(task, "ok")

    def lease(self, task, key, seconds):
        lease = self.client.lease(int(seconds))
        self.client.put(key, "v", lease=lease)
        while not self.is_closed:
            try:
                if self.renew(lease) <= 0:
                    return report(task, "error", "the lease has expired")
                report(task, "renewed")
                time.sleep(int(seconds) / 3)
            except Exception as error:
                report(task, "error", describe(error))
                time.sleep(0.5)

    def close(self, task):
        self.is_closed = True
        self.disconnect()
        report(task, "ok")


class Etcd3(Session):
    def __init__(self, host, port, user, password):
        super().__init__()
        self.client = library.client(
            host, port, user=user or None, password=password or None, timeout=TIMEOUT_SECONDS,
            grpc_options=[("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0)])
        # The library sends its token twice, and gRPC refuses this second way without TLS.
        self.client.call_credentials = self.client.watcher._credentials = None

    def watch(self, task, key, revision, _needs_leader):
        responses, self.cancellations[task] = self.client.watch_response(key, start_revision=int(revision))
        for response in responses:
            for event in response.events:
                report(task, "event", event.mod_revision)

    def renew(self, lease):
        return lease.refresh()[0].TTL

    def call(self, task, method, encoded, _path, _json):
        send = self.client.channel.unary_unary("/" + method)
        with_errors_of_library = sys.modules["etcd3.client"]._handle_errors
        with_errors_of_library(lambda: send(base64.b64decode(encoded), TIMEOUT_SECONDS, self.client.metadata))()
        report(task, "ok")

    def disconnect(self):
        self.client.close()


class Etcd3gw(Session):
    def __init__(self, host, port, user, password):
        super().__init__()
        self.client = library.client(host, port, timeout=TIMEOUT_SECONDS, api_path="/v3/")
        self.client.session.trust_env = False
        if user:
            login = self.client.post(self.client.get_url("/auth/authenticate"), json={"name": user, "password": password})
            self.client.session.headers["Authorization"] = login["token"]

    def watch(self, task, key, revision, _needs_leader):
        events, self.cancellations[task] = self.client.watch(key, start_revision=int(revision))
        for event in events:
            report(task, "event", event["kv"]["mod_revision"])

    def renew(self, lease):
        return lease.refresh()

    def call(self, task, _method, _encoded, path, json):
        self.client.post(self.client.get_url(path), data=json)
        report(task, "ok")

    def disconnect(self):
        for cancel in self.cancellations.values():
            cancel()
        self.client.session.close()


def execute(task, command, session, *args):
    try:
        if command == "open":
            host, port = args[0].split(":")
            sessions[session] = (Etcd3 if sys.argv[1] == "etcd3" else Etcd3gw)(host, int(port), *args[1:])
            report(task, "ok")
        else:
            getattr(sessions[session], command)(task, *args)
    except Exception as error:
        report(task, "error", describe(error))


for line in sys.stdin:
    threading.Thread(target=execute, args=line.rstrip("\n").split("\t"), daemon=True).start()
os._exit(0)
