package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"

	etcd "go.etcd.io/etcd/client/v3"
)

var (
	fillsStore   = flag.Bool("fill-store", false, "add the keys that the store lacks for -call")
	isShuffled   = flag.Bool("shuffled", false, "use a second set of keys, which is written in a random order")
	enablesLogin = flag.Bool("enable-login", false, "add the user of -login, and turn authentication on")
	logsIn       = flag.Bool("login", false, "call as a user whose role may read and write all keys")
)

const (
	storedBytes = 300
	largeBytes  = 1 << 20
	largeKey    = "/large"
	// The last write of a fill. Its lease is that of all leased keys.
	filledKey   = "/filled"
	leasedCount = 1000
	leaseTTLS   = 24 * 3600
	userName    = "bench"
	password    = "only for a benchmark"
)

func storedFolder() string {
	if *isShuffled {
		return "/shuffled/"
	}
	return "/stored/"
}

func storedKey(number int) string { return fmt.Sprintf("%s%08d", storedFolder(), number) }

func newKey() string { return fmt.Sprintf("/new/%016x", rand.Uint64()) }

func newLetters(count int) string {
	text := make([]byte, count)
	for index := range text {
		text[index] = 'a' + byte(rand.IntN(26))
	}
	return string(text)
}

var letterPool = sync.OnceValue(func() string { return newLetters(2 * largeBytes) })

// letters costs a measured call no time, because it returns a part of a text that exists.
func letters(count int) string {
	first := rand.IntN(largeBytes)
	return letterPool()[first : first+count]
}

func writeKeys(ctx context.Context, client *etcd.Client, keys []string, valueBytes int, options ...etcd.OpOption) {
	for batch := range slices.Chunk(keys, putsPerTransaction) {
		var puts []etcd.Op
		for _, key := range batch {
			puts = append(puts, etcd.OpPut(key, newLetters(valueBytes), options...))
		}
		write(ctx, client, puts)
	}
}

func fillStore(ctx context.Context, client *etcd.Client) {
	present, err := client.Get(ctx, storedFolder(), etcd.WithPrefix(), etcd.WithCountOnly())
	require("counting the keys", err)
	var keys, leasedKeys []string
	for number := int(present.Count); number < *objectCount; number++ {
		keys = append(keys, storedKey(number))
	}
	if *isShuffled { // in the same way for every store
		rand.New(rand.NewPCG(1, 1)).Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	}
	writeKeys(ctx, client, keys, storedBytes)
	writeKeys(ctx, client, []string{largeKey}, largeBytes)
	lease, err := client.Grant(ctx, leaseTTLS)
	require("granting a lease", err)
	for number := range leasedCount - 1 {
		leasedKeys = append(leasedKeys, fmt.Sprint("/leased/", number))
	}
	writeKeys(ctx, client, append(leasedKeys, filledKey), 10, etcd.WithLease(lease.ID))
	write(ctx, client, []etcd.Op{etcd.OpPut("/later", "makes the revision of the fill an old one")})
}

func enableLogin(ctx context.Context, client *etcd.Client) {
	for _, name := range []string{"root", userName} {
		require("adding a user", errorOf(client.UserAdd(ctx, name, password)))
		require("adding a role", errorOf(client.RoleAdd(ctx, name)))
		require("granting a role", errorOf(client.UserGrantRole(ctx, name, name)))
	}
	readWrite := etcd.PermissionType(etcd.PermReadWrite)
	require("granting a permission", errorOf(client.RoleGrantPermission(ctx, userName, "/", "0", readWrite)))
	require("turning authentication on", errorOf(client.AuthEnable(ctx)))
}
