// Load from etcd's own client, with its retries, for impl/system-tests/run rolling-restart and impl/system-tests/run memory.
//
//	load steady ENDPOINTS RATE    small puts until SIGTERM; prints successes, failures, longest gap and longest put in ms
//	load large ENDPOINTS COUNT    puts of 1 MB over 50 keys; prints how many were refused and repeated
//	load watch ENDPOINTS COUNT    watches from revision 1, each on its own connection; then the process suspends itself
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	timeout     = 30 * time.Second
	durationMax = time.Hour
	writerCount = 50 // one for each key
	refusalsMax = 600
)

func main() {
	tasks := map[string]func([]string, int){"steady": steady, "large": large, "watch": watch}
	if len(os.Args) != 4 || tasks[os.Args[1]] == nil {
		log.Fatal("usage: load steady|large|watch ENDPOINTS NUMBER")
	}
	number, err := strconv.Atoi(os.Args[3])
	check(err)
	tasks[os.Args[1]](strings.Split(os.Args[2], ","), number)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func connect(endpoints []string) *etcd.Client {
	client, err := etcd.New(etcd.Config{Endpoints: endpoints, DialTimeout: timeout, Logger: zap.NewNop()})
	check(err)
	return client
}

func put(client *etcd.Client, key, value string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	_, err := client.Put(ctx, key, value)
	return err
}

// Puts start at a fixed rate regardless of earlier ones. A gap is the time between two successes.
func steady(endpoints []string, rate int) {
	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	client := connect(endpoints)
	check(put(client, "steady", "first"))
	var (
		lock                sync.Mutex
		puts                sync.WaitGroup
		successes, failures int
		gap, latency        time.Duration
	)
	start := time.Now()
	lastSuccess := start
	for i := 0; stopped.Err() == nil && time.Since(start) < durationMax; i++ {
		time.Sleep(time.Until(start.Add(time.Duration(i) * time.Second / time.Duration(rate))))
		puts.Go(func() {
			called := time.Now()
			err := put(client, fmt.Sprint("steady/", i%100), "value")
			lock.Lock()
			defer lock.Unlock()
			latency = max(latency, time.Since(called))
			if err != nil {
				failures++
				fmt.Fprintln(os.Stderr, err)
				return
			}
			successes++
			gap = max(gap, time.Since(lastSuccess))
			lastSuccess = time.Now()
		})
	}
	end := time.Now()
	puts.Wait()
	gap = max(gap, end.Sub(lastSuccess))
	fmt.Println(successes, failures, gap.Milliseconds(), latency.Milliseconds())
}

func large(endpoints []string, count int) {
	value := strings.Repeat("x", 1_000_000)
	var writers sync.WaitGroup
	var started, refused atomic.Int64
	for writer := range writerCount {
		writers.Go(func() {
			client, key := connect(endpoints), fmt.Sprint("large/", writer)
			for started.Add(1) <= int64(count) {
				err := put(client, key, value)
				for i := 0; i < refusalsMax && err != nil && strings.Contains(err.Error(), "too many requests"); i++ {
					refused.Add(1)
					time.Sleep(time.Second)
					err = put(client, key, value)
				}
				check(err)
			}
		})
	}
	writers.Wait()
	fmt.Println(refused.Load())
}

func watch(endpoints []string, count int) {
	create := &pb.WatchCreateRequest{Key: []byte{0}, RangeEnd: []byte{0}, StartRevision: 1}
	for range count {
		stream, err := pb.NewWatchClient(connect(endpoints).ActiveConnection()).Watch(context.Background())
		check(err)
		check(stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}))
		_, err = stream.Recv() // the watch is created
		check(err)
	}
	check(syscall.Kill(os.Getpid(), syscall.SIGSTOP))
	time.Sleep(durationMax)
}
