"""Uses gRPC as etcd-cpp-apiv3 does: `etcd_cpp_apiv3.py PORT`. Python's gRPC has the same core as that of C++.

The library sets keys by transactions, and has one stream for each watch. It stops a watch by cancelling the id 0 and
closing its side. It stops a renewal by closing its side, and then waits for the status without a deadline.
"""
import queue

import grpc

import election_pb2 as election
import election_pb2_grpc
import lock_pb2 as lock
import lock_pb2_grpc
import rpc_pb2 as rpc
import rpc_pb2_grpc
from habits import PATIENCE_SECONDS, PORT, require, run, test

channel = grpc.insecure_channel(f"ipv4:127.0.0.1:{PORT}", [
    ("grpc.lb_policy_name", "round_robin"), ("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0)])
kv, leases, auth = rpc_pb2_grpc.KVStub(channel), rpc_pb2_grpc.LeaseStub(channel), rpc_pb2_grpc.AuthStub(channel)


class Stream:
    def __init__(self, method, metadata=()):
        self.requests = queue.SimpleQueue()
        self.call = method(iter(self.requests.get, None), timeout=PATIENCE_SECONDS, metadata=metadata)

    def ask(self, request):
        self.requests.put(request)
        return next(self.call)

    def close_own_side(self):
        self.requests.put(None)


def put(key, value=b"v", metadata=()):
    return kv.Put(rpc.PutRequest(key=key.encode(), value=value, prev_kv=True), metadata=metadata).header.revision


def grant():
    return leases.LeaseGrant(rpc.LeaseGrantRequest(TTL=300)).ID


def watch(key, revision=0, metadata=()):
    stream = Stream(rpc_pb2_grpc.WatchStub(channel).Watch, metadata)
    create = rpc.WatchCreateRequest(key=key.encode(), prev_kv=True, start_revision=revision)
    created = stream.ask(rpc.WatchRequest(create_request=create))
    require((created.created, created.canceled, created.watch_id), (True, False, 0))
    return stream


def revisions(response):
    return [event.kv.mod_revision for event in response.events]


def error_of(method, request, **options):
    try:
        return method(request, **options)
    except grpc.RpcError as error:
        return error.code(), error.details()


@test
def a_transaction_reads_before_and_after_its_write(key):
    read = rpc.RequestOp(request_range=rpc.RangeRequest(key=key.encode()))
    write = rpc.RequestOp(request_put=rpc.PutRequest(key=key.encode(), value=b"v", prev_kv=True))
    is_absent = rpc.Compare(key=key.encode(), target=rpc.Compare.VERSION, version=0)
    request = rpc.TxnRequest(compare=[is_absent], success=[write, read], failure=[read, write, read])
    created, replaced = kv.Txn(request), kv.Txn(request)
    require((created.succeeded, replaced.succeeded), (True, False))
    require(created.responses[1].response_range.kvs[0].mod_revision, created.header.revision)
    require([each.response_range.kvs[0].version for each in replaced.responses[::2]], [1, 2])
    require(replaced.responses[1].response_put.prev_kv.version, 1)


@test
def a_watch_is_cancelled_after_its_side_is_closed(key):
    for _ in range(20):
        stream = watch(key)
        revision = put(key)
        require(revisions(next(stream.call)), [revision])
        stream.requests.put(rpc.WatchRequest(cancel_request=rpc.WatchCancelRequest(watch_id=0)))
        stream.close_own_side()
        require(next(stream.call).canceled, True)
        stream.call.cancel()


@test
def one_response_has_all_small_events_since_a_revision(key):
    written = [put(key) for _ in range(50)]
    require(revisions(next(watch(key, written[0]).call)), written)


@test
def the_creation_shows_that_a_revision_is_in_the_future(key):
    revision = put(key)
    request = rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=key.encode(), start_revision=revision + 9))
    require(Stream(rpc_pb2_grpc.WatchStub(channel).Watch).ask(request).header.revision, revision)


@test
def a_compacted_watch_names_its_revision(key):
    first, last = put(key), put(key)
    kv.Compact(rpc.CompactionRequest(revision=last))
    response = next(watch(key, first).call)
    require((response.canceled, response.compact_revision), (True, last))


@test
def a_renewal_ends_when_its_side_is_closed(_):
    lease = grant()
    for ttls in ([], [300, 300], [0]):
        stream = Stream(leases.LeaseKeepAlive)
        require([stream.ask(rpc.LeaseKeepAliveRequest(ID=lease if ttl else 1)).TTL for ttl in ttls], ttls)
        stream.close_own_side()
        require(stream.call.code(), grpc.StatusCode.OK)


@test
def a_lock_that_has_timed_out_does_not_hold_up_the_next(name):
    locks = lock_pb2_grpc.LockStub(channel)
    held = locks.Lock(lock.LockRequest(name=name.encode(), lease=grant()))
    error = error_of(locks.Lock, lock.LockRequest(name=name.encode(), lease=grant()), timeout=1)
    require(isinstance(error, tuple), True)
    locks.Unlock(lock.UnlockRequest(key=held.key))
    locks.Lock(lock.LockRequest(name=name.encode(), lease=grant()), timeout=PATIENCE_SECONDS)


@test
def an_observer_follows_a_leader_whose_key_is_rebuilt_from_its_fields(name):
    elections = election_pb2_grpc.ElectionStub(channel)
    request = election.LeaderRequest(name=name.encode())
    require(error_of(elections.Leader, request), (grpc.StatusCode.UNKNOWN, "election: no leader"))
    won = elections.Campaign(election.CampaignRequest(name=request.name, lease=grant(), value=b"first")).leader
    observer = elections.Observe(request, timeout=PATIENCE_SECONDS)
    seen = next(observer).kv
    leader = election.LeaderKey(name=request.name, key=seen.key, rev=seen.create_revision, lease=seen.lease)
    require(leader, won)
    elections.Proclaim(election.ProclaimRequest(leader=leader, value=b"second"))
    require(next(observer).kv.value, b"second")


@test
def a_watch_outlasts_the_token_with_which_it_began(key):
    auth.UserAdd(rpc.AuthUserAddRequest(name="root", password="root"))
    auth.UserGrantRole(rpc.AuthUserGrantRoleRequest(user="root", role="root"))
    auth.AuthEnable(rpc.AuthEnableRequest())

    def login():
        return [("token", auth.Authenticate(rpc.AuthenticateRequest(name="root", password="root")).token)]

    try:
        stream = watch(key, metadata=login())
        auth.UserChangePassword(rpc.AuthUserChangePasswordRequest(name="root", password="root"), metadata=login())
        revision = put(key, metadata=login())
        require(revisions(next(stream.call)), [revision])
    finally:
        auth.AuthDisable(rpc.AuthDisableRequest(), metadata=login())


run()
