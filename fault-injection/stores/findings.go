// Repeats the findings of reports/consistency.md with etcd's own Go API, and without any code of Binnacle.
// Usage: findings HOST:PORT, on a store whose data may be overwritten and compacted.
// It prints "found" or "absent" for each finding. On etcd, all are absent.
package main

import (
	"context"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	etcd "go.etcd.io/etcd/client/v3"
)

var client *etcd.Client
var ctx = context.Background()

// A new key must have version 1.
func version() string {
	create("/registry/version")
	if kv := must(client.Get(ctx, "/registry/version")).Kvs[0]; kv.Version != 1 {
		return fmt.Sprint("a new key has version ", kv.Version)
	}
	return ""
}

// Each client creates and deletes a key of its own. The response must have the revision of the key.
func putRevision() string {
	return race(func(writer, round int) string {
		key := fmt.Sprint("/registry/again/", writer)
		reported := create(key)
		stored := must(client.Get(ctx, key)).Kvs[0].ModRevision
		must(ifRevision(key, stored).Then(etcd.OpDelete(key)).Else(etcd.OpGet(key)).Commit())
		return when(reported != stored, "a create returned revision %d, but its key has %d", reported, stored)
	})
}

// All clients create and delete one key. If a create fails, the key must exist at the revision of the response.
func readRevision() string {
	const key = "/registry/shared"
	return race(func(writer, round int) string {
		response := must(ifRevision(key, 0).Then(etcd.OpPut(key, "v")).Commit())
		if response.Succeeded {
			stored := must(client.Get(ctx, key)).Kvs[0].ModRevision
			must(ifRevision(key, stored).Then(etcd.OpDelete(key)).Else(etcd.OpGet(key)).Commit())
			return ""
		}
		revision := response.Header.Revision
		isAbsent := must(client.Get(ctx, key, etcd.WithRev(revision))).Count == 0
		return when(isAbsent, "a create failed at revision %d, at which its key does not exist", revision)
	})
}

// All clients put one key. The key must have each value at the revision that its put returned.
func lostPut() string {
	return race(func(writer, round int) string {
		value := fmt.Sprint(writer, "-", round)
		revision := must(client.Put(ctx, "/registry/put", value)).Header.Revision
		for past := revision; past > 0; past-- {
			kvs := must(client.Get(ctx, "/registry/put", etcd.WithRev(past))).Kvs
			if len(kvs) == 0 {
				break
			} else if string(kvs[0].Value) == value {
				return ""
			}
		}
		return fmt.Sprintf("the put of %s was confirmed at revision %d, but is not in the history", value, revision)
	})
}

// A progress notification must not be older than an event before it.
func lateProgress() string {
	return race(func(writer, round int) string {
		stream, cancel := watch(time.Second, create(fmt.Sprint("/registry/progress/", writer, "-", round)))
		defer cancel()
		reached := int64(0)
		for range 5 {
			stream.Send(progressRequest)
			response, err := stream.Recv()
			if err != nil {
				break
			} else if count := len(response.Events); count > 0 {
				reached = response.Events[count-1].Kv.ModRevision
			} else if !response.Created && response.Header.Revision < reached {
				return fmt.Sprintf("progress at revision %d follows an event of %d", response.Header.Revision, reached)
			}
		}
		return ""
	})
}

// One watch starts at a compacted revision, and one in the future. Only the first may end.
func futureWatch() string {
	revision := create("/registry/future")
	must(client.Compact(ctx, revision))
	stream, cancel := watch(3*time.Second, 2, revision+10)
	defer cancel()
	ended := map[int64]bool{}
	for response, err := stream.Recv(); err == nil; response, err = stream.Recv() {
		if response.CompactRevision > 0 {
			ended[response.WatchId] = true
		}
	}
	return when(len(ended) == 2, "a watch from %d ended because of the compaction to %d", revision+10, revision)
}

func main() {
	client = must(etcd.New(etcd.Config{Endpoints: os.Args[1:]}))
	report("version", version())
	report("put-revision", putRevision())
	report("read-revision", readRevision())
	report("lost-put", lostPut())
	report("late-progress", lateProgress())
	report("future-watch", futureWatch())
}

func report(name, finding string) {
	if finding == "" {
		fmt.Println("absent", name)
	} else {
		fmt.Printf("found %s: %s\n", name, finding)
	}
}

// race repeats a step in eight clients, until one has a finding or ten seconds are over.
func race(step func(writer, round int) string) string {
	var finding atomic.Value
	var writers sync.WaitGroup
	finding.Store("")
	start := time.Now()
	for writer := range 8 {
		writers.Go(func() {
			for round := 0; time.Since(start) < 10*time.Second && finding.Load() == ""; round++ {
				finding.CompareAndSwap("", step(writer, round))
			}
		})
	}
	writers.Wait()
	return finding.Load().(string)
}

func ifRevision(key string, revision int64) etcd.Txn {
	return client.Txn(ctx).If(etcd.Compare(etcd.ModRevision(key), "=", revision))
}

// create sends Kubernetes' request for a new object, and returns the revision of the response.
func create(key string) int64 {
	return must(ifRevision(key, 0).Then(etcd.OpPut(key, "v")).Commit()).Header.Revision
}

var progressRequest = &pb.WatchRequest{
	RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}}

// watch opens a stream with one watch of all objects for each start revision.
func watch(timeout time.Duration, starts ...int64) (pb.Watch_WatchClient, func()) {
	limited, cancel := context.WithTimeout(ctx, timeout)
	stream := must(pb.NewWatchClient(client.ActiveConnection()).Watch(limited))
	for _, start := range starts {
		request := &pb.WatchCreateRequest{
			Key: []byte("/registry/"), RangeEnd: []byte("/registry0"), StartRevision: start, ProgressNotify: true}
		stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: request}})
	}
	return stream, cancel
}

func when(isFound bool, format string, values ...any) string {
	if !isFound {
		return ""
	}
	return fmt.Sprintf(format, values...)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
