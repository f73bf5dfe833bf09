// Package embed has the part of etcd's package of that name that Kubernetes' tests use. It runs each member as a process.
// The variable MEMBER_COMMAND has the program and its first arguments, one on each line.
package embed

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	startTimeout = time.Minute
	logLinesMax  = 20
)

type Etcd struct {
	Server *Server
}

type Server struct {
	command   *exec.Cmd
	cluster   Cluster
	ready     chan struct{}
	ended     chan struct{}
	failure   chan error
	isStopped atomic.Bool
}

type Cluster struct {
	clientURLs []string
}

// StartEtcd returns when the member serves clients.
func StartEtcd(config *Config) (*Etcd, error) {
	words := append(strings.Split(os.Getenv("MEMBER_COMMAND"), "\n"), config.flags()...)
	command := exec.Command(words[0], words[1:]...)
	// A test that panics or times out does not close its member.
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	log, err := command.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := command.Start(); err != nil {
		return nil, fmt.Errorf("cannot run MEMBER_COMMAND: %w", err)
	}
	server := &Server{
		command: command,
		cluster: Cluster{texts(config.AdvertiseClientUrls)},
		ready:   make(chan struct{}),
		ended:   make(chan struct{}),
		failure: make(chan error, 1),
	}
	go server.monitor(log)
	timeout := time.AfterFunc(startTimeout, func() { _ = command.Process.Kill() })
	defer timeout.Stop()
	select {
	case <-server.ready:
		if err := warmUp(config); err != nil {
			server.Stop()
			return nil, err
		}
		return &Etcd{server}, nil
	case err := <-server.failure:
		return nil, fmt.Errorf("not ready within %v: %w", startTimeout, err)
	}
}

// warmUp sends requests that change nothing. A new JVM loads classes during its first requests, and TestCompact allows
// them only 100 ms.
func warmUp(config *Config) error {
	tls, err := config.ClientTLSInfo.ClientConfig()
	if err != nil {
		return err
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: texts(config.AdvertiseClientUrls), TLS: tls})
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	const key = "absent"
	<-client.Watch(ctx, key, clientv3.WithCreatedNotify())
	_, err = client.Txn(ctx).If(clientv3.Compare(clientv3.Version(key), "=", 0)).Then(clientv3.OpGet(key)).Else(clientv3.OpPut(key, "")).Commit()
	return err
}

func (s *Server) monitor(log io.Reader) {
	defer close(s.ended)
	defer close(s.failure)
	reportReady := sync.OnceFunc(func() { close(s.ready) })
	var lastLines []string
	for reader := bufio.NewReader(log); ; {
		line, err := reader.ReadString('\n')
		lastLines = append(lastLines[max(0, len(lastLines)+1-logLinesMax):], line)
		if err != nil {
			break
		}
		if strings.Contains(line, "ready to serve client requests") {
			reportReady()
		}
	}
	if err := s.command.Wait(); !s.isStopped.Load() {
		output := strings.Join(lastLines, "")
		if strings.Contains(strings.ToLower(output), syscall.EADDRINUSE.Error()) {
			err = syscall.EADDRINUSE // the tests then try other ports
		}
		s.failure <- fmt.Errorf("the member ended (%w):\n%s", err, output)
	}
}

// Stop kills the member, because no test uses its data afterwards.
func (s *Server) Stop() {
	s.isStopped.Store(true)
	_ = s.command.Process.Kill() // fails only if the process has ended
	<-s.ended
}

func (s *Server) ReadyNotify() <-chan struct{} { return s.ready }

func (s *Server) Cluster() Cluster { return s.cluster }

func (c Cluster) ClientURLs() []string { return c.clientURLs }

func (e *Etcd) Close() { e.Server.Stop() }

// Err delivers an error if the member ends before Close.
func (e *Etcd) Err() <-chan error { return e.Server.failure }
