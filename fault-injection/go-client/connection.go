package main

import (
	"context"
	"crypto/tls"
	"sync"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// tlsConfig is nil for members without TLS.
var tlsConfig = sync.OnceValue(func() *tls.Config {
	if *certFile == "" {
		return nil
	}
	config, err := transport.TLSInfo{CertFile: *certFile, KeyFile: *keyFile, TrustedCAFile: *certFile}.ClientConfig()
	require("reading the certificate", err)
	return config
})

func dial(endpoint string) (*etcd.Client, error) {
	config := etcd.Config{Endpoints: []string{endpoint}, TLS: tlsConfig(), Logger: zap.NewNop()}
	if *logsIn {
		config.Username, config.Password = userName, password
	}
	return etcd.New(config)
}

// connect returns after a first request, so that no measured request includes the handshake.
func connect(ctx context.Context, endpoint string) *etcd.Client {
	client, err := dial(endpoint)
	require("connecting to "+endpoint, err)
	_, err = client.Get(ctx, folder)
	require("the first request to "+endpoint, err)
	return client
}
