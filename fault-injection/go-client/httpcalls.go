package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"

	"golang.org/x/net/websocket"
)

// fields is a request in JSON. Its byte slices become Base64, as the members expect.
type fields map[string]any

var httpClient = sync.OnceValue(func() *http.Client {
	return &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: *workerCount, TLSClientConfig: tlsConfig()}}
})

func send(ctx context.Context, method, path string, body []byte) error {
	request, err := http.NewRequestWithContext(ctx, method, *endpoints+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := httpClient().Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answered %s", path, response.Status)
	}
	return errorOf(io.Copy(io.Discard, response.Body))
}

func post(ctx context.Context, path string, request fields) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	return send(ctx, http.MethodPost, path, body)
}

func page(path string) call {
	return func(ctx context.Context, _ *worker) error { return send(ctx, http.MethodGet, path, nil) }
}

func jsonList(count int) call {
	return func(ctx context.Context, _ *worker) error {
		from, to := randomRange(count)
		return post(ctx, "/v3/kv/range", fields{"key": []byte(from), "range_end": []byte(to)})
	}
}

func jsonPut(ctx context.Context, _ *worker) error {
	return post(ctx, "/v3/kv/put", fields{"key": []byte("/json"), "value": []byte(letters(storedBytes))})
}

type watchAnswer struct {
	Result struct {
		Created bool
		Events  []json.RawMessage
	}
}

// watchThroughWebsocket returns once the member has created the watch.
func watchThroughWebsocket(ctx context.Context, key string) (*websocket.Conn, error) {
	config, err := websocket.NewConfig("ws"+strings.TrimPrefix(*endpoints, "http")+"/v3/watch", *endpoints)
	if err != nil {
		return nil, err
	}
	config.TlsConfig = tlsConfig()
	socket, err := config.DialContext(ctx)
	if err != nil {
		return nil, err
	}
	deadline, _ := ctx.Deadline()
	socket.SetDeadline(deadline)
	var answer watchAnswer
	if err = websocket.JSON.Send(socket, fields{"create_request": fields{"key": []byte(key)}}); err == nil {
		err = websocket.JSON.Receive(socket, &answer)
	}
	if !answer.Result.Created {
		socket.Close()
		return nil, fmt.Errorf("a watch through a websocket was not created: %v", err)
	}
	return socket, nil
}

func putToWebsocket(putCount int) call {
	return func(ctx context.Context, w *worker) error {
		key := newKey()
		socket, err := watchThroughWebsocket(ctx, key)
		if err != nil {
			return err
		}
		defer socket.Close()
		for range putCount {
			if _, err := w.Put(ctx, key, "v"); err != nil {
				return err
			}
		}
		for received := 0; received < putCount; {
			var answer watchAnswer
			if err := websocket.JSON.Receive(socket, &answer); err != nil {
				return err
			}
			received += len(answer.Result.Events)
		}
		return nil
	}
}
