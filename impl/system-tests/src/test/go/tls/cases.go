package main

import (
	"crypto/elliptic"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
)

// The second column of each table is what etcd does: `accepted`, or it refuses. For a refusal, the column has words
// that Binnacle's log must contain.
const accepted = ""

const (
	unknownAuthority = "x509: certificate signed by unknown authority"
	notValidNow      = "x509: certificate has expired or is not yet valid"
	wrongPurpose     = "x509: certificate specifies an incompatible key usage"
	forbiddenName    = "not authorized to sign for this name"
	critical         = "x509: unhandled critical extension"
	noAuthority      = "is not an authority"
	otherHost        = "x509: certificate is valid for"
	otherAddress     = "its certificate is for"

	encipherment = x509.KeyUsageKeyEncipherment | x509.KeyUsageDataEncipherment
	clientAuth   = x509.ExtKeyUsageClientAuth
	serverAuth   = x509.ExtKeyUsageServerAuth
)

var (
	ca      = root()
	rsaCa   = root(rsaKey(2048))
	revoked = leaf(ca)
	// Its certificate is revoked, and so those that it has issued.
	revokedCa = authority(ca)
)

type clientCase struct {
	name, reason string
	presented    chain
}

// What a client presents to a port with --trusted-ca-file and --client-crl-file.
func keyAndUsageCases() []clientCase {
	return []clientCase{
		{"a key on P-256", accepted, leaf(ca)},
		{"a key on P-384", accepted, leaf(ca, curve(elliptic.P384()))},
		{"a key on P-521", accepted, leaf(ca, curve(elliptic.P521()))},
		{"an Ed25519 key", accepted, leaf(ca, edwards)},
		{"an RSA key of 1024 bits", accepted, leaf(ca, rsaKey(1024))},
		{"an RSA key of 2048 bits", accepted, leaf(ca, rsaKey(2048))},
		{"an authority on P-224", accepted, leaf(root(curve(elliptic.P224())))},
		{"an authority on P-521", accepted, leaf(root(curve(elliptic.P521())))},
		{"an authority with an Ed25519 key", accepted, leaf(root(edwards))},
		{"an authority with RSA of 1024 bits", accepted, leaf(root(rsaKey(1024)))},
		{"a signature with SHA-512", accepted, leaf(rsaCa, signedWith(x509.SHA512WithRSA))},
		{"a signature with PSS", accepted, leaf(rsaCa, signedWith(x509.SHA256WithRSAPSS))},
		{"a signature with SHA-1", "insecure algorithm SHA1withRSA", leaf(rsaCa, signedWith(x509.SHA1WithRSA))},
		{"a root that signed itself with SHA-1", accepted, leaf(root(signedWith(x509.ECDSAWithSHA1)))},
		{"key usages for encipherment only, RSA", accepted, leaf(ca, rsaKey(2048), usage(encipherment))},
		{"key usages for encipherment only, ECDSA", accepted, leaf(ca, usage(encipherment))},
		{"the purpose clientAuth", accepted, leaf(ca, purposes(clientAuth))},
		{"any purpose", accepted, leaf(ca, purposes(x509.ExtKeyUsageAny))},
		{"only the purpose serverAuth", wrongPurpose, leaf(ca, purposes(serverAuth))},
		{"an intermediate for servers only", wrongPurpose, leaf(authority(ca, purposes(serverAuth)))},
		{"a root for servers only", wrongPurpose, leaf(root(purposes(serverAuth)))},
		{"a root without keyCertSign", "keyCertSign", leaf(root(usage(x509.KeyUsageDigitalSignature)))},
		{"an intermediate without keyCertSign", "keyCertSign", leaf(authority(ca, usage(x509.KeyUsageCRLSign)))},
		{"no certificate", "tls: client didn't provide a certificate", nil},
		{"a revoked certificate", "is revoked", revoked},
		{"a revoked intermediate", "is revoked", leaf(revokedCa)},
	}
}

func chainCases() []clientCase {
	long := leaf(authority(authority(authority(ca))))
	renewed, lapsed, stranger := root(), authority(nil, expired), authority(nil)
	trust(authority(nil, like(renewed), expired))
	crossSigned := leaf(stranger)
	return []clientCase{
		{"three intermediates", accepted, long},
		{"intermediates in another order", accepted, chain{long[0], long[3], long[1], long[2]}},
		{"a needless certificate and the root", accepted, append(leaf(ca), lapsed, ca)},
		{"a missing intermediate", unknownAuthority, long[:2]},
		{"an unknown authority", unknownAuthority, append(leaf(stranger), stranger)},
		{"an authority with a trusted name and another key", "did not sign",
			leaf(authority(nil, named(ca.Subject.CommonName)))},
		{"a cross-signed authority", accepted, append(crossSigned, stranger, authority(ca, like(stranger)))},
		{"a trusted intermediate without its root", accepted, leaf(trust(authority(stranger)))[:1]},
		{"a trusted self-signed certificate", accepted, chain{trust(issue(nil))}},
		{"a trusted certificate of an unknown authority", accepted, chain{trust(issue(stranger))}},
		{"a self-signed certificate", unknownAuthority, leaf(nil)},
		{"an authority's own certificate", accepted, chain{authority(ca)}},
		{"an expired certificate", notValidNow, leaf(ca, expired)},
		{"a certificate of the future", notValidNow, leaf(ca, future)},
		{"an expired intermediate", notValidNow, leaf(authority(ca, expired))},
		{"an intermediate of the future", notValidNow, leaf(authority(ca, future))},
		{"an expired root", notValidNow, leaf(root(expired))},
		{"a root of the future", notValidNow, leaf(root(future))},
		{"an expired root beside its renewal", accepted, leaf(renewed)},
		{"a trusted certificate that has expired", notValidNow, chain{trust(issue(nil, expired))}},
		{"a root with CA:FALSE", noAuthority, leaf(root(notAuthority))},
		{"a root without basic constraints", noAuthority, leaf(root(noBasicConstraints))},
		{"an intermediate with CA:FALSE", noAuthority, leaf(authority(ca, notAuthority))},
		{"a root of version 1", accepted, leaf(root(version1))},
		{"an intermediate of version 1", noAuthority, leaf(authority(ca, version1))},
		{"a certificate of version 1", accepted, leaf(ca, version1)},
		{"a path as long as the root allows", accepted, leaf(authority(root(pathLength(1))))},
		{"a path longer than the root allows", "path length", leaf(authority(root(pathLength(0))))},
		{"a path longer than an intermediate allows", "path length", leaf(authority(authority(ca, pathLength(0))))},
	}
}

func extensionCases() []clientCase {
	domain, network := root(permits("good.test")), root(permitsNetwork("10.0.0.0/8"))
	strict := authority(ca, policy(1), requiresPolicy)
	mapping := authority(ca, policy(1), mapsPolicy(1, 2), requiresPolicy)
	return []clientCase{
		{"an unknown extension", accepted, leaf(ca, unknownExtension(false))},
		{"an unknown critical extension", critical, leaf(ca, unknownExtension(true))},
		{"a root with an unknown critical extension", critical, leaf(root(unknownExtension(true)))},
		{"Netscape's type for servers", accepted, leaf(ca, extension(asn1.ObjectIdentifier{2, 16, 840, 1, 113730, 1, 1},
			false, asn1.BitString{Bytes: []byte{0x40}, BitLength: 2}))},
		{"a negative serial number", "negative serial", leaf(ca, field(serialField, -5))},
		{"an issuer's name in other case", unknownAuthority, leaf(root(named("lower")),
			field(issuerField, pkix.Name{CommonName: "LOWER"}.ToRDNSequence()))},
		{"a subject beyond ASCII", accepted, leaf(root(named("Behörde")), named("Zoë, 東京"))},
		{"no subject, and critical names", accepted, leaf(ca, named(""), uri("spiffe://cluster.test/etcd"))},
		{"no subject, and names that are not critical", accepted, leaf(ca, hosts("a.test"),
			field(subjectField, pkix.RDNSequence{}))},
		{"a permitted name", accepted, leaf(domain, hosts("a.b.GOOD.test"))},
		{"a permitted wildcard", accepted, leaf(domain, hosts("*.good.test"))},
		{"a name that is not permitted", forbiddenName, leaf(domain, hosts("a.good.test", "notgood.test"))},
		{"a common name that is not permitted", accepted, leaf(domain, named("bad.test"))},
		{"an address beside permitted names", accepted, leaf(domain, hosts("10.0.0.1"))},
		{"a domain of which only subdomains are permitted", forbiddenName,
			leaf(root(permits(".good.test")), hosts("good.test"))},
		{"a name that an intermediate excludes", forbiddenName,
			leaf(authority(ca, excludes("bad.test")), hosts("a.bad.test"))},
		{"a wildcard for an excluded name", forbiddenName, leaf(root(excludes("secret.a.test")), hosts("*.a.test"))},
		{"a permitted address", accepted, leaf(network, hosts("10.1.2.3"))},
		{"an address that is not permitted", forbiddenName, leaf(network, hosts("11.1.2.3"))},
		{"an IPv6 address where IPv4 is permitted", forbiddenName, leaf(network, hosts("fd00::1"))},
		{"a permitted URI", accepted, leaf(root(permitsURIs("a.test")), uri("spiffe://a.test/etcd"))},
		{"a URI that is not permitted", forbiddenName, leaf(root(permitsURIs("a.test")), uri("spiffe://b.test/etcd"))},
		{"a permitted mail address", accepted, leaf(root(permitsEmails("a.test")), email("me@a.test"))},
		{"a mail address that is not permitted", forbiddenName,
			leaf(root(permitsEmails("a.test")), email("me@b.test"))},
		{"a required policy", accepted, leaf(strict, policy(1))},
		{"another policy than the required one", "invalid policies", leaf(strict, policy(2))},
		{"no policy where one is required", "invalid policies", leaf(strict)},
		{"any policy where one is required", accepted, leaf(strict, anyPolicy)},
		{"any policy where it is inhibited", "invalid policies",
			leaf(authority(ca, policy(1), requiresPolicy, inhibitsAny), anyPolicy)},
		{"a mapped policy", accepted, leaf(mapping, policy(2))},
		{"a policy that was mapped to another", "invalid policies", leaf(mapping, policy(1))},
	}
}

// The authorities of the system: SSL_CERT_FILE names one, and /etc/ssl/certs has another.
var systemFileCa, systemFolderCa = authority(nil), authority(nil)

// What a client presents to a port with --client-cert-auth alone.
func systemTrustCases() []clientCase {
	return []clientCase{
		{"an authority in SSL_CERT_FILE", accepted, leaf(systemFileCa)},
		{"an authority in /etc/ssl/certs", accepted, leaf(systemFolderCa)},
		{"an authority that the system does not know", unknownAuthority, leaf(ca)},
	}
}

// What a peer presents to a port with --peer-cert-allowed-hostname=a.allowed.test.
func allowedHostnameCases() []clientCase {
	const notAllowed = "valid for none of the hostnames"
	return []clientCase{
		{"the allowed name", accepted, leaf(ca, hosts("127.0.0.1", "A.Allowed.test"))},
		{"a wildcard for the allowed name", accepted, leaf(ca, hosts("127.0.0.1", "*.allowed.test"))},
		{"a wildcard two labels above", notAllowed, leaf(ca, hosts("127.0.0.1", "*.test"))},
		{"the allowed name as common name", notAllowed, leaf(ca, hosts("127.0.0.1"), named("a.allowed.test"))},
	}
}

// What a peer presents to a port with --peer-cert-allowed-cn=node:1+2.
func allowedCommonNameCases() []clientCase {
	twoNames := func(first, last string) option {
		id := asn1.ObjectIdentifier{2, 5, 4, 3}
		return field(subjectField, pkix.RDNSequence{{{Type: id, Value: first}}, {{Type: id, Value: last}}})
	}
	return []clientCase{
		{"the allowed common name", accepted, leaf(ca, named("node:1+2"))},
		{"the allowed common name in other case", "is not among", leaf(ca, named("Node:1+2"))},
		{"the allowed common name as the last of two", accepted, leaf(ca, twoNames("other", "node:1+2"))},
		{"the allowed common name as the first of two", "is not among", leaf(ca, twoNames("node:1+2", "other"))},
	}
}

// What the member itself has in --cert-file and --key-file.
func ownCertificateCases() []clientCase {
	local := hosts("127.0.0.1")
	return []clientCase{
		{"a key on P-384", accepted, leaf(ca, local, curve(elliptic.P384()))},
		{"a key on P-521", accepted, leaf(ca, local, curve(elliptic.P521()))},
		{"an Ed25519 key", accepted, leaf(ca, local, edwards)},
		{"an RSA key of 1024 bits", accepted, leaf(ca, local, rsaKey(1024))},
		{"key usages for encipherment only, RSA", accepted, leaf(ca, local, rsaKey(2048), usage(encipherment))},
		{"key usages for encipherment only, ECDSA", accepted, leaf(ca, local, usage(encipherment))},
		{"two intermediates", accepted, leaf(authority(authority(ca)), local)},
	}
}

type helloCase struct {
	name       string
	isAccepted bool
	config     *tls.Config
}

// What a client with a good certificate asks for.
func helloCases() []helloCase {
	suite := func(id uint16) *tls.Config {
		return &tls.Config{MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{id}}
	}
	group := func(id tls.CurveID) *tls.Config { return &tls.Config{CurvePreferences: []tls.CurveID{id}} }
	return []helloCase{
		{"TLS 1.1", false, &tls.Config{MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11}},
		{"ChaCha20", true, suite(tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256)},
		{"AES in CBC mode", true, suite(tls.TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA)},
		{"key exchange by RSA", false, suite(tls.TLS_RSA_WITH_AES_128_GCM_SHA256)},
		{"key exchange on P-384", true, group(tls.CurveP384)},
		{"key exchange on X25519", true, group(tls.X25519)},
		{"a server name with an underscore", true, &tls.Config{ServerName: "shop_etcd_1.test"}},
		{"the application protocol http/1.1", true, &tls.Config{NextProtos: []string{"http/1.1"}}},
	}
}

const hostsFile = `127.0.0.1 localhost
127.0.1.2 in-hosts.test
127.0.1.3 first.clients.test
127.0.1.3 second.peers.test
127.0.0.1 shop_etcd_1
`

// The first address is where the test listens. Nothing answers at 192.0.2.2, which is on a link without other hosts.
var addressRecords = map[string][]string{
	"in-dns.test.":     {"127.0.1.9", "127.0.1.4"},
	"a.peers.test.":    {"127.0.0.1"},
	"a.b.peers.test.":  {"127.0.0.1"},
	"short.corp.test.": {"127.0.0.1"},
	"two.test.":        {"127.0.2.1", "127.0.2.2"},
	"dual.test.":       {"127.0.2.3", "fd00::5"},
	"silent.test.":     {"192.0.2.2", "fd00::5"},
	"moved.test.":      {"127.0.2.4"},
}

var pointerRecords = map[string][]string{
	"5.1.0.127.in-addr.arpa.": {"pod.clients.test.", "pod.peers.test.", "pod.metrics.test."},
	"6.1.0.127.in-addr.arpa.": {"a.b.peers.test."},
	"7.1.0.127.in-addr.arpa.": {"only-reverse.test."},

	"5.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.d.f.ip6.arpa.": {
		"six.clients.test.", "six.peers.test."},
}

type addressCase struct {
	name, reason, address string
	presented             chain
}

// From which address a peer connects, and what it presents.
func inboundPeerCases() []addressCase {
	wildcard := leaf(ca, hosts("*.peers.test"))
	return []addressCase{
		{"no names", accepted, "127.0.1.1", leaf(ca)},
		{"its address", accepted, "127.0.1.1", leaf(ca, hosts("unknown.test", "127.0.1.1"))},
		{"its IPv6 address", accepted, "fd00::5", leaf(ca, hosts("fd00::5"))},
		{"another address", otherAddress, "127.0.1.1", leaf(ca, hosts("127.0.1.2"))},
		{"its name in the hosts file", accepted, "127.0.1.2", leaf(ca, hosts("in-hosts.test"))},
		{"a name with two addresses in DNS", accepted, "127.0.1.4", leaf(ca, hosts("unknown.test", "in-dns.test"))},
		{"the name of another host", otherAddress, "127.0.1.1", leaf(ca, hosts("in-dns.test"))},
		{"a name that only a reverse lookup finds", accepted, "127.0.1.7", leaf(ca, hosts("only-reverse.test"))},
		{"a wildcard for its second name in the hosts file", accepted, "127.0.1.3", wildcard},
		{"a wildcard for its second name in DNS", accepted, "127.0.1.5", wildcard},
		{"a wildcard for the second name of its IPv6 address", accepted, "fd00::5", wildcard},
		{"a wildcard two labels above its name", accepted, "127.0.1.6", wildcard},
		{"a wildcard for other names", otherAddress, "127.0.1.7", wildcard},
		{"a wildcard, and its address has no name", otherAddress, "127.0.1.8", wildcard},
	}
}

type outboundCase struct {
	name, reason string
	// The host in the peer's URL, and where the peer listens.
	host, address string
	presented     chain
}

// These names get their addresses only after the member has looked them up.
var laterAddressRecords = map[string][]string{"moved.test.": {"127.0.2.5"}, "late.test.": {"127.0.2.6"}}

// How a member finds a peer, and what the peer presents to it.
func outboundPeerCases() []outboundCase {
	const local = "127.0.0.1"
	valid := func(name, host, address string, options ...option) outboundCase {
		return outboundCase{name, accepted, host, address, leaf(ca, append(options, hosts(host))...)}
	}
	return []outboundCase{
		valid("an address", local, local),
		valid("an IPv6 address", "fd00::5", "fd00::5"),
		valid("a name with underscores", "shop_etcd_1", local),
		valid("a name that needs the search list", "short", local),
		valid("the second of two addresses", "two.test", "127.0.2.2"),
		valid("the IPv6 address of a name", "dual.test", "fd00::5"),
		valid("a name of which one address is silent", "silent.test", "fd00::5"),
		valid("a name that moves to another address", "moved.test", "127.0.2.5"),
		valid("a name that appears later", "late.test", "127.0.2.6"),
		valid("a key on P-521", local, local, curve(elliptic.P521())),
		valid("an Ed25519 key", local, local, edwards),
		valid("key usages for encipherment only", local, local, rsaKey(2048), usage(encipherment)),
		{"an IPv6 address with a zone, without TLS", accepted, "fe80::1%25lo", "fe80::1%lo", nil},
		{"a name in capitals", accepted, "A.Peers.test", local, leaf(ca, hosts("a.PEERS.test"))},
		{"a name that ends with a dot", accepted, "a.peers.test.", local, leaf(ca, hosts("a.peers.test"))},
		{"a wildcard", accepted, "a.peers.test", local, leaf(ca, hosts("*.peers.test"))},
		{"a wildcard two labels above", otherHost, "a.b.peers.test", local, leaf(ca, hosts("*.peers.test"))},
		{"a wildcard within a label", otherHost, "a.peers.test", local, leaf(ca, hosts("a*.peers.test"))},
		{"its name only as common name", otherHost, "a.peers.test", local, leaf(ca, named("a.peers.test"))},
		{"an address where the URL has a name", otherHost, "a.peers.test", local, leaf(ca, hosts(local))},
		{"a name where the URL has an address", otherHost, local, local, leaf(ca, hosts("localhost"))},
		{"only the purpose clientAuth", wrongPurpose, local, local, leaf(ca, hosts(local), purposes(clientAuth))},
		{"an expired root", notValidNow, local, local, leaf(root(expired), hosts(local))},
		{"an unknown authority", unknownAuthority, local, local, leaf(authority(nil), hosts(local))},
	}
}
