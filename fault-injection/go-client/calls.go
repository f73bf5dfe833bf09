package main

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
)

// A call is what a worker repeats.
type call func(ctx context.Context, w *worker) error

// calls has every name of the table in CallExperiments.java.
var calls = map[string]call{
	"get":              get(),
	"get-serializable": get(etcd.WithSerializable()),
	"get-1mb":          getLarge,
	"list-100":         list(100),
	"list-10000":       list(10_000),
	"list-all":         listAll(),
	"list-keys":        listAll(etcd.WithKeysOnly()),
	"count":            listAll(etcd.WithCountOnly()),
	"list-first":       listAll(etcd.WithLimit(500)),
	"list-last":        listAll(etcd.WithLastKey()...),
	"list-newest":      listAll(etcd.WithSort(etcd.SortByModRevision, etcd.SortDescend), etcd.WithLimit(10)),
	"list-by-value":    list(10_000, etcd.WithSort(etcd.SortByValue, etcd.SortAscend)),
	"list-changed":     listChanged,
	"list-old":         listOld,
	"txn-gets":         transactionOfGets,
	"txn-compare":      compareRange,
	"txn-puts":         transactionOfPuts,
	"watch-all":        watchAllFromStart,
	"watch-one":        watchOneFromStart,
	"watch-open":       putToWatches(1, 0),
	"watch-event":      putToWatches(1, 10),
	"watch-fan-out":    putToWatches(500, 100),
	"websocket-open":   putToWebsocket(0),
	"websocket-event":  putToWebsocket(10),
	"json-get":         jsonList(1),
	"json-list":        jsonList(1000),
	"json-put":         jsonPut,
	"health":           page("/health"),
	"metrics":          page("/metrics"),
	"connect":          connectAndClose,
	"login":            login,
	"status":           status,
	"member-list":      memberList,
	"hashkv":           hash,
	"snapshot":         snapshot,
	"lease-keys":       leaseWithKeys,
	"lease-renewal":    renew,
	"lease-life":       grantAndRevoke,
	"put":              put(storedBytes),
	"put-100kb":        put(100 << 10),
	"put-1mb":          put(largeBytes),
	"delete":           putAndDelete,
	"mutex":            lockInClient,
	"lock-service":     lockInMember,
	"election-service": campaignAndResign,
}

func errorOf[T any](_ T, err error) error { return err }

// expect lets a store fail that is quick only because its answer is short.
func expect(what string, actual, expected int) error {
	if actual != expected {
		return fmt.Errorf("the answer has %d %s instead of %d", actual, what, expected)
	}
	return nil
}

func (w *worker) read(ctx context.Context, keyCount int, key string, options ...etcd.OpOption) error {
	response, err := w.Get(ctx, key, options...)
	if err != nil {
		return err
	}
	return expect("keys", len(response.Kvs), keyCount)
}

func get(options ...etcd.OpOption) call {
	return func(ctx context.Context, w *worker) error {
		return w.read(ctx, 1, storedKey(rand.IntN(*objectCount)), options...)
	}
}

func getLarge(ctx context.Context, w *worker) error { return w.read(ctx, 1, largeKey) }

func randomRange(count int) (from, to string) {
	first := rand.IntN(*objectCount - count + 1)
	return storedKey(first), storedKey(first + count)
}

func list(count int, options ...etcd.OpOption) call {
	return func(ctx context.Context, w *worker) error {
		from, to := randomRange(count)
		return w.read(ctx, count, from, append([]etcd.OpOption{etcd.WithRange(to)}, options...)...)
	}
}

func listAll(options ...etcd.OpOption) call {
	return func(ctx context.Context, w *worker) error {
		response, err := w.Get(ctx, storedFolder(), append([]etcd.OpOption{etcd.WithPrefix()}, options...)...)
		if err != nil {
			return err
		}
		return expect("keys in its count", int(response.Count), *objectCount)
	}
}

func listChanged(ctx context.Context, w *worker) error {
	return listAll(etcd.WithMinModRev(w.filledRevision))(ctx, w)
}

func listOld(ctx context.Context, w *worker) error {
	return list(1000, etcd.WithRev(w.filledRevision))(ctx, w)
}

func transactionOfGets(ctx context.Context, w *worker) error {
	gets := make([]etcd.Op, putsPerTransaction)
	for index := range gets {
		gets[index] = etcd.OpGet(storedKey(rand.IntN(*objectCount)))
	}
	return errorOf(w.Txn(ctx).Then(gets...).Commit())
}

func compareRange(ctx context.Context, w *worker) error {
	from, to := randomRange(10_000)
	allExist := etcd.Compare(etcd.Version(from).WithRange(to), ">", 0)
	return errorOf(w.Txn(ctx).If(allExist).Then(etcd.OpPut("/compared", "v")).Commit())
}

func put(sizeBytes int) call {
	return func(ctx context.Context, w *worker) error {
		return errorOf(w.Put(ctx, fmt.Sprint("/put/", rand.IntN(1000)), letters(sizeBytes)))
	}
}

func (w *worker) putSmall(ctx context.Context, prefix string, first int) error {
	puts := make([]etcd.Op, putsPerTransaction)
	for index := range puts {
		puts[index] = etcd.OpPut(fmt.Sprint(prefix, first+index), letters(30))
	}
	return errorOf(w.Txn(ctx).Then(puts...).Commit())
}

func transactionOfPuts(ctx context.Context, w *worker) error { return w.putSmall(ctx, "/txn/", 0) }

func putAndDelete(ctx context.Context, w *worker) error {
	const keyCount = 1000
	prefix := newKey() + "/"
	for first := 0; first < keyCount; first += putsPerTransaction {
		if err := w.putSmall(ctx, prefix, first); err != nil {
			return err
		}
	}
	response, err := w.Delete(ctx, prefix, etcd.WithPrefix(), etcd.WithPrevKV())
	if err != nil {
		return err
	}
	return expect("deleted keys", len(response.PrevKvs), keyCount)
}

// awaitEvents receives a watch until so many events have been counted.
func awaitEvents(watch etcd.WatchChan, count int, isCounted func(*etcd.Event) bool) error {
	for count > 0 {
		response, isOpen := <-watch
		if !isOpen || response.Err() != nil {
			return fmt.Errorf("a watch ended %d events early: %v", count, response.Err())
		}
		for _, event := range response.Events {
			if isCounted(event) {
				count--
			}
		}
	}
	return nil
}

func anyEvent(*etcd.Event) bool { return true }

func watchAllFromStart(ctx context.Context, w *worker) error {
	return awaitEvents(w.Watch(ctx, storedFolder(), etcd.WithPrefix(), etcd.WithRev(1)), *objectCount, anyEvent)
}

// watchOneFromStart waits for the last write of the fill, so that the member must pass the whole history.
func watchOneFromStart(ctx context.Context, w *worker) error {
	isLast := func(event *etcd.Event) bool { return event.Kv.ModRevision == w.filledRevision }
	return awaitEvents(w.Watch(ctx, filledKey, etcd.WithRev(1)), 1, isLast)
}

func putToWatches(watchCount, putCount int) call {
	return func(ctx context.Context, w *worker) error {
		key := newKey()
		watches := make([]etcd.WatchChan, watchCount)
		for index := range watches {
			watches[index] = w.Watch(ctx, key, etcd.WithCreatedNotify())
			if response := <-watches[index]; !response.Created || response.Err() != nil {
				return fmt.Errorf("a watch was not created: %v", response.Err())
			}
		}
		for range putCount {
			if _, err := w.Put(ctx, key, "v"); err != nil {
				return err
			}
		}
		for _, watch := range watches {
			if err := awaitEvents(watch, putCount, anyEvent); err != nil {
				return err
			}
		}
		return nil
	}
}

func connectAndClose(ctx context.Context, _ *worker) error {
	client, err := dial(*endpoints)
	if err != nil {
		return err
	}
	defer client.Close()
	return errorOf(client.Get(ctx, filledKey))
}

func login(ctx context.Context, w *worker) error {
	return errorOf(w.Authenticate(ctx, userName, password))
}

func status(ctx context.Context, w *worker) error { return errorOf(w.Status(ctx, *endpoints)) }

func memberList(ctx context.Context, w *worker) error { return errorOf(w.MemberList(ctx)) }

func hash(ctx context.Context, w *worker) error { return errorOf(w.HashKV(ctx, *endpoints, 0)) }

func snapshot(ctx context.Context, w *worker) error {
	response, err := w.SnapshotWithVersion(ctx)
	if err != nil {
		return err
	}
	defer response.Snapshot.Close()
	return errorOf(io.Copy(io.Discard, response.Snapshot))
}

func leaseWithKeys(ctx context.Context, w *worker) error {
	response, err := w.TimeToLive(ctx, w.filledLease, etcd.WithAttachedKeys())
	if err != nil {
		return err
	}
	return expect("keys", len(response.Keys), leasedCount)
}

func renew(ctx context.Context, w *worker) error { return errorOf(w.KeepAliveOnce(ctx, w.filledLease)) }

func grantAndRevoke(ctx context.Context, w *worker) error {
	lease, err := w.Grant(ctx, int64(time.Minute.Seconds()))
	if err != nil {
		return err
	}
	if _, err := w.Put(ctx, newKey(), "v", etcd.WithLease(lease.ID)); err != nil {
		return err
	}
	return errorOf(w.Revoke(ctx, lease.ID))
}

func lockInClient(ctx context.Context, w *worker) error {
	mutex := concurrency.NewMutex(w.session, "/mutex")
	if err := mutex.Lock(ctx); err != nil {
		return err
	}
	return mutex.Unlock(ctx)
}

func lockInMember(ctx context.Context, w *worker) error {
	locks := v3lockpb.NewLockClient(w.ActiveConnection())
	lock, err := locks.Lock(ctx, &v3lockpb.LockRequest{Name: []byte("/lock"), Lease: int64(w.session.Lease())})
	if err != nil {
		return err
	}
	return errorOf(locks.Unlock(ctx, &v3lockpb.UnlockRequest{Key: lock.Key}))
}

func campaignAndResign(ctx context.Context, w *worker) error {
	elections := v3electionpb.NewElectionClient(w.ActiveConnection())
	request := &v3electionpb.CampaignRequest{Name: []byte("/election"), Lease: int64(w.session.Lease())}
	won, err := elections.Campaign(ctx, request)
	if err != nil {
		return err
	}
	return errorOf(elections.Resign(ctx, &v3electionpb.ResignRequest{Leader: won.Leader}))
}
