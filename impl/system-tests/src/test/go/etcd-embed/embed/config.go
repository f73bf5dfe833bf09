package embed

import (
	"fmt"
	"net/url"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
)

// Config has the settings that Kubernetes' tests change. A zero value stands for the member's default.
type Config struct {
	Name                        string
	Dir                         string
	InitialCluster              string
	ListenPeerUrls              []url.URL
	AdvertisePeerUrls           []url.URL
	ListenClientUrls            []url.URL
	AdvertiseClientUrls         []url.URL
	ClientTLSInfo               transport.TLSInfo
	QuotaBackendBytes           int64
	WatchProgressNotifyInterval time.Duration
	UnsafeNoFsync               bool
	ZapLoggerBuilder            any
}

func NewConfig() *Config {
	return &Config{Name: "default"}
}

// NewZapLoggerBuilder has no effect: the log of a member is part of the error if the member fails.
func NewZapLoggerBuilder(logger any) any {
	return logger
}

func (c *Config) InitialClusterFromName(name string) string {
	return name + "=" + strings.Join(texts(c.AdvertisePeerUrls), ","+name+"=")
}

func (c *Config) flags() []string {
	return []string{
		"--name=" + c.Name,
		"--data-dir=" + c.Dir,
		"--initial-cluster=" + c.InitialCluster,
		"--listen-peer-urls=" + strings.Join(texts(c.ListenPeerUrls), ","),
		"--initial-advertise-peer-urls=" + strings.Join(texts(c.AdvertisePeerUrls), ","),
		"--listen-client-urls=" + strings.Join(texts(c.ListenClientUrls), ","),
		"--advertise-client-urls=" + strings.Join(texts(c.AdvertiseClientUrls), ","),
		"--cert-file=" + c.ClientTLSInfo.CertFile,
		"--key-file=" + c.ClientTLSInfo.KeyFile,
		"--trusted-ca-file=" + c.ClientTLSInfo.TrustedCAFile,
		fmt.Sprint("--quota-backend-bytes=", c.QuotaBackendBytes),
		fmt.Sprint("--watch-progress-notify-interval=", c.WatchProgressNotifyInterval),
		fmt.Sprint("--unsafe-no-fsync=", c.UnsafeNoFsync),
	}
}

func texts(urls []url.URL) []string {
	var result []string
	for _, each := range urls {
		result = append(result, each.String())
	}
	return result
}
