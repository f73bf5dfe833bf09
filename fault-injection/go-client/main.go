// The load of a large Kubernetes cluster through etcd's client for Go, which `binnacle bench --go-client` runs.
// It prints one line for each request and watch event: KIND MICROSECONDS SUCCEEDED. A latency counts from the time
// at which its request was due. An update that is due between two lists has a second line, of the kind "between".
// With -call, it repeats one kind of call instead, for `binnacle bench --calls`.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
)

var (
	endpoints       = flag.String("endpoints", "", "client URLs of the members, with commas between them")
	certFile        = flag.String("cert", "", "certificate of the client, which is also the authority of the members")
	keyFile         = flag.String("key", "", "key of that certificate")
	objectCount     = flag.Int("objects", 50000, "number of objects")
	valueBytes      = flag.Int("bytes", 4096, "size of an object")
	rate            = flag.Int("rate", 200, "updates a second, and as many reads")
	duration        = flag.Duration("duration", 90*time.Second, "duration of the load")
	listInterval    = flag.Duration("list", 15*time.Second, "time between two lists")
	compacts        = flag.Bool("compact", false, "compact the whole history when the load begins")
	compactInterval = flag.Duration("compact-every", 0, "time between two compactions, which keep the revisions of that time")
	supersededCount = flag.Int("supersede", 0, "records that the fill leaves to the next compaction")
	isCached        = flag.Bool("cached", false, "read as with ConsistentGetFromCache, and watch without previous values")
	fills           = flag.Bool("fill", false, "write all objects first")
)

const (
	// So many that the fill is not slower with delayed syncs.
	fillWriterCount = 300
	// The fill frees the space of so many records, which is what the usual load writes in two and a half minutes.
	freedCount = 30_000
	// Below etcd's limit of 128 operations.
	putsPerTransaction = 100
	// For the fill, and for the requests that are pending at the end of the load.
	extraTime = 30 * time.Minute
	// Kubernetes creates each object with a request of its own. Beyond this number, objects share one to save time.
	fillRequestCountMax = 50_000
	// On a small machine, writing gigabytes can make a store time out now and then.
	fillAttemptCount = 10
)

var started = time.Now()

// now is the time since the start of the program, which fits into a value.
func now() time.Duration { return time.Since(started) }

// samples stay in memory until the end, so that no request waits for a file.
var samples struct {
	sync.Mutex
	lines bytes.Buffer
}

func record(kind string, due time.Duration, err error) {
	latency := now() - due
	samples.Lock()
	defer samples.Unlock()
	fmt.Fprintln(&samples.lines, kind, latency.Microseconds(), err == nil)
}

func require(what string, err error) {
	if err != nil {
		log.Fatalf("%s failed: %v", what, err)
	}
}

// write sends puts that are not measured, and that may take effect twice. It returns their revision.
func write(ctx context.Context, client *etcd.Client, puts []etcd.Op) int64 {
	for attempt := 1; ; attempt++ {
		response, err := client.Txn(ctx).Then(puts...).Commit()
		if err == nil {
			return response.Header.Revision
		}
		if attempt == fillAttemptCount {
			require("the fill", err)
		}
	}
}

func fill(ctx context.Context, servers []*apiServer) {
	var writers sync.WaitGroup
	batchCount := min(putsPerTransaction, max(1, *objectCount/fillRequestCountMax))
	writerCount := fillWriterCount / batchCount
	for writer := range writerCount {
		writers.Go(func() {
			for first := writer * batchCount; first < *objectCount; first += writerCount * batchCount {
				var puts []etcd.Op
				for object := first; object < min(first+batchCount, *objectCount); object++ {
					puts = append(puts, etcd.OpPut(keyOf(object), newValue(0)))
				}
				write(ctx, servers[writer%len(servers)].client, puts)
			}
		})
	}
	writers.Wait()
	// A member that has run for a while has compacted before, and reuses that space. etcd's file would otherwise grow
	// under the load, and with --memory-mlock each growth holds up all writes until the whole file is locked again.
	supersede(ctx, servers, freedCount)
	current, err := servers[0].client.Get(ctx, folder)
	require("reading the revision", err)
	supersede(ctx, servers, *supersededCount)
	require("the first compaction", servers[0].compact(ctx, current.Header.Revision, etcd.WithCompactPhysical()))
}

// supersede writes random objects, with many in each transaction to save time.
func supersede(ctx context.Context, servers []*apiServer, count int) {
	var writers sync.WaitGroup
	for _, server := range servers {
		writers.Go(func() {
			for range count / len(servers) / putsPerTransaction {
				puts := map[string]etcd.Op{} // a transaction may name a key only once
				for len(puts) < min(putsPerTransaction, *objectCount) {
					key := randomKey()
					puts[key] = etcd.OpPut(key, newValue(0))
				}
				write(ctx, server.client, slices.Collect(maps.Values(puts)))
			}
		})
	}
	writers.Wait()
}

func load(ctx context.Context, servers []*apiServer) {
	var requests sync.WaitGroup
	var isListing, hasFailedUpdate atomic.Bool
	var compactionError atomic.Pointer[error]
	keptFrom := servers[0].watched.current()
	interval := time.Second / time.Duration(*rate)
	stepsPerList := max(1, int(*listInterval/interval))
	stepsPerCompaction := int(*compactInterval / interval)
	if *compacts {
		revision := servers[0].watched.current()
		requests.Go(func() { require("the compaction", servers[0].compact(ctx, revision)) })
	}
	first := now()
	for step := range int(*duration / interval) {
		due, server := first+time.Duration(step)*interval, servers[step%len(servers)]
		time.Sleep(due - now())
		isBetweenLists := !isListing.Load()
		requests.Go(func() {
			err := server.update(ctx, due)
			record("updates", due, err)
			if err != nil {
				hasFailedUpdate.Store(true)
			}
			if isBetweenLists {
				record("between", due, err)
			}
		})
		requests.Go(func() { record("reads", due, server.read(ctx)) })
		if step%stepsPerList == stepsPerList/2 && isListing.CompareAndSwap(false, true) {
			requests.Go(func() {
				defer isListing.Store(false)
				record("lists", due, servers[step/stepsPerList%len(servers)].list(ctx))
			})
		}
		if stepsPerCompaction > 0 && (step+1)%stepsPerCompaction == 0 && servers[0].watched.current() > keptFrom {
			revision := keptFrom
			keptFrom = servers[0].watched.current()
			requests.Go(func() {
				if err := servers[0].compact(ctx, revision); err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
					compactionError.Store(&err)
				}
			})
		}
	}
	requests.Wait()
	// A store that fails updates is overloaded, which is a result. It may then fail a compaction too.
	if err := compactionError.Load(); err != nil && !hasFailedUpdate.Load() {
		require("a compaction", *err)
	}
}

func actAsAPIServers(ctx context.Context) {
	var servers []*apiServer
	for endpoint := range strings.SplitSeq(*endpoints, ",") {
		servers = append(servers, &apiServer{client: connect(ctx, endpoint), lister: connect(ctx, endpoint)})
	}
	if *fills {
		fill(ctx, servers)
	}
	for _, server := range servers {
		server.watch(ctx)
	}
	load(ctx, servers)
	for _, server := range servers {
		require("the wait for the last events", server.awaitCurrentRevision(ctx))
	}
}

func main() {
	log.SetFlags(0)
	flag.Parse()
	if *endpoints == "" || *objectCount < 1 || *valueBytes < dueBytes || *rate < 1 {
		log.Fatalf("name -endpoints; -objects and -rate must be at least 1, and -bytes at least %d", dueBytes)
	}
	ctx, cancel := context.WithTimeout(context.Background(), *duration+extraTime)
	defer cancel()
	switch {
	case *fillsStore:
		fillStore(ctx, connect(ctx, *endpoints))
	case *enablesLogin:
		enableLogin(ctx, connect(ctx, *endpoints))
	case *callName != "":
		repeatCall(ctx, connect(ctx, *endpoints))
	default:
		actAsAPIServers(ctx)
	}
	samples.Lock()
	_, err := samples.lines.WriteTo(os.Stdout)
	require("the output", err)
}
