package main

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	clientPort, peerPort = "2379", "2380"
	timeout              = 20 * time.Second
)

// What became of a connection: `accepted`, `closed`, or the alert that was received.
type outcome string

const wasAccepted, wasClosed outcome = "accepted", "closed"

var alert = regexp.MustCompile(`remote error: tls: (.*)`)

func outcomeOf(err error) outcome {
	if err == nil {
		return wasAccepted
	}
	if match := alert.FindStringSubmatch(err.Error()); match != nil {
		return outcome(match[1])
	}
	return wasClosed
}

// A member is a process of etcd or Binnacle with TLS on both ports.
type member struct {
	process *exec.Cmd
	logFile string
}

func start(command []string, flags ...string) *member {
	folder := must(os.MkdirTemp(".", "member"))
	setOwnCertificate(leaf(ca, hosts("127.0.0.1"), rsaKey(2048)))
	arguments := append([]string{"--name=m", "--data-dir=" + folder + "/data",
		"--listen-client-urls=https://127.0.0.1:2379", "--advertise-client-urls=https://127.0.0.1:2379",
		"--listen-peer-urls=https://0.0.0.0:2380", "--initial-advertise-peer-urls=https://127.0.0.1:2380",
		"--listen-metrics-urls=http://127.0.0.1:2381", "--cert-file=own.crt", "--key-file=own.key",
		"--peer-cert-file=own.crt", "--peer-key-file=own.key", "--peer-trusted-ca-file=ca.crt"}, flags...)
	m := &member{exec.Command(command[0], slices.Concat(command[1:], arguments)...), folder + ".log"}
	m.process.Env = append(os.Environ(), "SSL_CERT_FILE=system.crt")
	m.process.Stderr = must(os.Create(m.logFile))
	m.process.Stdout = m.process.Stderr
	check(m.process.Start())
	return m
}

func startReady(command []string, flags ...string) *member {
	m := start(command, append(flags, "--initial-cluster=m=https://127.0.0.1:2380")...)
	if !eventually(3*timeout, func() bool { return m.hasLogged(0, "ready to serve client requests") }) {
		m.stop()
		panic("the member did not start: " + m.log())
	}
	return m
}

func (m *member) stop() {
	check(m.process.Process.Kill())
	_ = m.process.Wait() // it was killed
}

func (m *member) log() string { return string(must(os.ReadFile(m.logFile))) }

func (m *member) hasLogged(offset int, words string) bool {
	return strings.Contains(m.log()[offset:], words)
}

// Both systems read these files at each handshake.
func setOwnCertificate(own chain) {
	write("own.crt", own.pem())
	write("own.key", own[0].keyPem())
}

// request connects from a local address to a port at that kind of address, and asks for the version.
func request(from, port string, presented chain, config *tls.Config) (outcome, tls.ConnectionState) {
	config = config.Clone()
	config.InsecureSkipVerify = true // the member is under test, not this client
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		return presented.tls(), nil
	}
	host := "127.0.0.1"
	if strings.Contains(from, ":") {
		host = from
	}
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	connection := tls.Client(must(dialer.Dial("tcp", net.JoinHostPort(host, port))), config)
	defer connection.Close()
	check(connection.SetDeadline(time.Now().Add(timeout)))
	// An alert may still be read after a write has failed.
	_, _ = fmt.Fprint(connection, "GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n")
	_, err := http.ReadResponse(bufio.NewReader(connection), nil)
	if os.IsTimeout(err) {
		panic("the member neither answers nor closes the connection")
	}
	return outcomeOf(err), connection.ConnectionState()
}

// impersonatePeer reports what becomes of the first connection of a member, and closes all.
func impersonatePeer(listener net.Listener, presented chain, first chan<- outcome) {
	for {
		connection, err := listener.Accept()
		if err != nil {
			return
		}
		if presented != nil {
			connection = tls.Server(connection, &tls.Config{Certificates: []tls.Certificate{*presented.tls()}})
		}
		_ = connection.SetDeadline(time.Now().Add(timeout))
		_, err = connection.Read(make([]byte, 1))
		if result := outcomeOf(err); result != wasClosed && len(first) == 0 {
			first <- result
		}
		connection.Close()
	}
}

func eventually(limit time.Duration, holds func() bool) bool {
	for end := time.Now().Add(limit); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}
