package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	mathrand "math/rand/v2"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

const (
	folder         = "/registry/pods/"
	namespaceCount = 200
	pageKeyCount   = 2000
	dueBytes       = 8
)

func keyOf(object int) string {
	return fmt.Sprintf("%steam-%d/pod-%d", folder, object%namespaceCount, object)
}

func randomKey() string { return keyOf(mathrand.IntN(*objectCount)) }

// newValue compresses about as well as a pod: a quarter is random. It begins with the time at which its update was
// due, from which a watch computes its delay.
func newValue(due time.Duration) string {
	fields := []byte(`"f:resources":{"f:limits":{}},`)
	value := bytes.Repeat(fields, *valueBytes/len(fields)+1)[:*valueBytes]
	rand.Read(value[:len(value)/4])
	binary.BigEndian.PutUint64(value, uint64(due))
	return string(value)
}

// apiServer sends to one member what an API server would. Lists have a connection of their own, because they come
// from another API server that starts.
type apiServer struct {
	client, lister *etcd.Client
	watched        watchedRevision
}

// update is Kubernetes' compare-and-swap, with a condition that holds for every existing object.
func (s *apiServer) update(ctx context.Context, due time.Duration) error {
	key := randomKey()
	response, err := s.client.Txn(ctx).If(etcd.Compare(etcd.ModRevision(key), ">", 0)).
		Then(etcd.OpPut(key, newValue(due))).Else(etcd.OpGet(key)).Commit()
	if err == nil && !response.Succeeded {
		require("an update", fmt.Errorf("%s does not exist", key))
	}
	return err
}

func (s *apiServer) read(ctx context.Context) error {
	if *isCached {
		return s.awaitCurrentRevision(ctx)
	}
	_, err := s.client.Get(ctx, randomKey())
	return err
}

// awaitCurrentRevision needs no request for progress, because every revision of this load has an event in the folder.
func (s *apiServer) awaitCurrentRevision(ctx context.Context) error {
	response, err := s.client.Get(ctx, folder)
	if err != nil {
		return err
	}
	return s.watched.await(ctx, response.Header.Revision)
}

func (s *apiServer) list(ctx context.Context) error {
	from, revision, count := folder, int64(0), 0
	for hasMore := true; hasMore; {
		page, err := s.lister.Get(ctx, from,
			etcd.WithRange(etcd.GetPrefixRangeEnd(folder)), etcd.WithLimit(pageKeyCount), etcd.WithRev(revision))
		if err != nil {
			return err
		}
		if revision == 0 {
			revision = page.Header.Revision
		}
		count += len(page.Kvs)
		if hasMore = page.More; hasMore {
			from = string(page.Kvs[len(page.Kvs)-1].Key) + "\x00"
		}
	}
	if count != *objectCount {
		require("a list", fmt.Errorf("it had %d of %d objects", count, *objectCount))
	}
	return nil
}

func (s *apiServer) compact(ctx context.Context, revision int64, options ...etcd.CompactOption) error {
	_, err := s.client.Compact(ctx, revision, options...)
	return err
}

func (s *apiServer) watch(ctx context.Context) {
	current, err := s.client.Get(ctx, folder)
	require("reading the revision", err)
	s.watched.advance(current.Header.Revision)
	options := []etcd.OpOption{etcd.WithPrefix(), etcd.WithRev(current.Header.Revision + 1)}
	if !*isCached {
		options = append(options, etcd.WithPrevKV())
	}
	responses := s.client.Watch(etcd.WithRequireLeader(context.WithoutCancel(ctx)), folder, options...)
	go func() {
		for response := range responses {
			require("a watch", response.Err())
			for _, event := range response.Events {
				record("events", time.Duration(binary.BigEndian.Uint64(event.Kv.Value)), nil)
				s.watched.advance(event.Kv.ModRevision)
			}
		}
	}()
}

// watchedRevision is the revision up to which a watch has delivered its events.
type watchedRevision struct {
	sync.Mutex
	revision int64
	changed  chan struct{}
}

func (w *watchedRevision) advance(revision int64) {
	w.Lock()
	defer w.Unlock()
	if w.changed != nil {
		close(w.changed)
	}
	w.revision, w.changed = revision, make(chan struct{})
}

func (w *watchedRevision) current() int64 {
	w.Lock()
	defer w.Unlock()
	return w.revision
}

func (w *watchedRevision) await(ctx context.Context, revision int64) error {
	for {
		w.Lock()
		isReached, changed := w.revision >= revision, w.changed
		w.Unlock()
		if isReached {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
