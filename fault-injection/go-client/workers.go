package main

import (
	"context"
	"flag"
	"log"
	"sync"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var (
	callName    = flag.String("call", "", "repeat this call on one endpoint, in place of Kubernetes' load")
	workerCount = flag.Int("workers", 1, "calls at once")
	hasSessions = flag.Bool("sessions", false, "give each worker a session, which locks and elections need")
)

const callTimeout = time.Minute

// A worker sends one call at a time. All workers share one connection.
type worker struct {
	*etcd.Client
	session        *concurrency.Session
	filledRevision int64
	filledLease    etcd.LeaseID
}

// repeatCall records each call as the kind "calls", and the time for all of them as the kind "elapsed". Each worker
// completes at least one call.
func repeatCall(ctx context.Context, client *etcd.Client) {
	action, isKnown := calls[*callName]
	if !isKnown {
		log.Fatalf("-call %s is unknown; build this program from the checkout of the bench", *callName)
	}
	workers := newWorkers(ctx, client)
	letterPool()
	var running sync.WaitGroup
	var hasSucceeded atomic.Bool
	var failure atomic.Pointer[error]
	first := now()
	for _, w := range workers {
		running.Go(func() {
			for isDue := true; isDue; isDue = now()-first < *duration {
				if err := w.timeCall(ctx, action); err != nil {
					failure.Store(&err)
				} else {
					hasSucceeded.Store(true)
				}
			}
		})
	}
	running.Wait()
	record("elapsed", first, nil)
	if !hasSucceeded.Load() {
		require("every call of "+*callName, *failure.Load())
	}
	for _, w := range workers {
		if w.session != nil {
			require("closing a session", w.session.Close())
		}
	}
}

func newWorkers(ctx context.Context, client *etcd.Client) []*worker {
	filled, err := client.Get(ctx, filledKey)
	require("reading the mark of -fill-store", err)
	require("reading the mark of -fill-store", expect("keys", len(filled.Kvs), 1))
	workers := make([]*worker, max(1, *workerCount))
	for index := range workers {
		w := &worker{Client: client, filledRevision: filled.Kvs[0].ModRevision, filledLease: etcd.LeaseID(filled.Kvs[0].Lease)}
		if *hasSessions {
			w.session, err = concurrency.NewSession(client)
			require("opening a session", err)
		}
		workers[index] = w
	}
	return workers
}

// timeCall also ends the watches that the call has opened.
func (w *worker) timeCall(ctx context.Context, action call) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	begun := now()
	err := action(ctx, w)
	record("calls", begun, err)
	return err
}
