package main

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/url"
	"slices"
	"time"
)

// A certificate is a template until it is issued; then it also has its bytes.
type certificate struct {
	x509.Certificate
	key    crypto.Signer
	issuer *certificate
	// Changes the fields of the signed part, for what Go does not write.
	rewrite func([]asn1.RawValue) []asn1.RawValue
	der     []byte
}

type option func(*certificate)

var (
	serial int64 = 1000
	// The content of --trusted-ca-file. Each case has authorities with names of their own.
	trusted []*certificate
	rsaKeys = map[int]crypto.Signer{}
)

// issue creates a certificate for clients and servers. Without an issuer, it signs itself.
func issue(issuer *certificate, options ...option) *certificate {
	serial++
	c := &certificate{key: must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), issuer: issuer}
	c.SerialNumber = big.NewInt(serial)
	c.Subject = pkix.Name{CommonName: fmt.Sprint("certificate ", serial)}
	c.NotBefore, c.NotAfter = time.Now().Add(-24*time.Hour), time.Now().Add(24*time.Hour)
	for _, apply := range options {
		apply(c)
	}
	if issuer == nil {
		issuer = c
	}
	c.der = must(x509.CreateCertificate(rand.Reader, &c.Certificate, &issuer.Certificate, c.key.Public(), issuer.key))
	if c.rewrite != nil {
		c.signRewritten(issuer.key)
	}
	return c
}

func (c *certificate) signRewritten(ecdsaKey crypto.Signer) {
	var whole struct {
		Fields    []asn1.RawValue
		Algorithm asn1.RawValue
		Signature asn1.BitString
	}
	must(asn1.Unmarshal(c.der, &whole))
	whole.Fields = c.rewrite(whole.Fields)
	hash := sha256.Sum256(must(asn1.Marshal(whole.Fields)))
	signature := must(ecdsaKey.Sign(rand.Reader, hash[:], crypto.SHA256))
	whole.Signature = asn1.BitString{Bytes: signature, BitLength: 8 * len(signature)}
	c.der = must(asn1.Marshal(whole))
}

func authority(issuer *certificate, options ...option) *certificate {
	isAuthority := func(c *certificate) { c.IsCA, c.BasicConstraintsValid, c.MaxPathLen = true, true, -1 }
	return issue(issuer, append([]option{isAuthority}, options...)...)
}

func trust(c *certificate) *certificate {
	trusted = append(trusted, c)
	return c
}

func root(options ...option) *certificate { return trust(authority(nil, options...)) }

// A chain is what one side presents: its own certificate first.
type chain []*certificate

// leaf issues a certificate, and returns it with its intermediates.
func leaf(issuer *certificate, options ...option) chain {
	result := chain{issue(issuer, options...)}
	for ; issuer != nil && issuer.issuer != nil; issuer = issuer.issuer {
		result = append(result, issuer)
	}
	return result
}

func (certificates chain) tls() *tls.Certificate {
	result := &tls.Certificate{}
	for _, c := range certificates {
		result.Certificate, result.PrivateKey = append(result.Certificate, c.der), certificates[0].key
	}
	return result
}

func (certificates chain) pem() (text []byte) {
	for _, c := range certificates {
		text = append(text, block("CERTIFICATE", c.der)...)
	}
	return text
}

func (c *certificate) keyPem() []byte {
	return block("PRIVATE KEY", must(x509.MarshalPKCS8PrivateKey(c.key)))
}

func block(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}

func rsaKey(bits int) option {
	if rsaKeys[bits] == nil {
		rsaKeys[bits] = must(rsa.GenerateKey(rand.Reader, bits))
	}
	return func(c *certificate) { c.key = rsaKeys[bits] }
}

func curve(curve elliptic.Curve) option {
	return func(c *certificate) { c.key = must(ecdsa.GenerateKey(curve, rand.Reader)) }
}

func edwards(c *certificate) { _, c.key, _ = ed25519.GenerateKey(rand.Reader) }

func signedWith(algorithm x509.SignatureAlgorithm) option {
	return func(c *certificate) { c.SignatureAlgorithm = algorithm }
}

func usage(bits x509.KeyUsage) option { return func(c *certificate) { c.KeyUsage = bits } }

func purposes(list ...x509.ExtKeyUsage) option { return func(c *certificate) { c.ExtKeyUsage = list } }

func expired(c *certificate) { c.NotAfter = time.Now().Add(-time.Hour) }

func future(c *certificate) { c.NotBefore = time.Now().Add(time.Hour) }

func named(commonName string) option {
	return func(c *certificate) { c.Subject.CommonName = commonName }
}

// like gives a certificate the subject and the key of another one.
func like(other *certificate) option {
	return func(c *certificate) { c.Subject, c.key = other.Subject, other.key }
}

func hosts(names ...string) option {
	return func(c *certificate) {
		for _, name := range names {
			if address := net.ParseIP(name); address != nil {
				c.IPAddresses = append(c.IPAddresses, address)
			} else {
				c.DNSNames = append(c.DNSNames, name)
			}
		}
	}
}

func uri(text string) option {
	return func(c *certificate) { c.URIs = append(c.URIs, must(url.Parse(text))) }
}

func email(address string) option {
	return func(c *certificate) { c.EmailAddresses = []string{address} }
}

func pathLength(length int) option {
	return func(c *certificate) { c.MaxPathLen, c.MaxPathLenZero = length, length == 0 }
}

func notAuthority(c *certificate) { c.IsCA = false }

func noBasicConstraints(c *certificate) { c.IsCA, c.BasicConstraintsValid = false, false }

func permits(domain string) option {
	return func(c *certificate) { c.PermittedDNSDomains = []string{domain} }
}

func excludes(domain string) option {
	return func(c *certificate) { c.ExcludedDNSDomains = []string{domain} }
}

func permitsNetwork(cidr string) option {
	_, network, _ := net.ParseCIDR(cidr)
	return func(c *certificate) { c.PermittedIPRanges = []*net.IPNet{network} }
}

func permitsURIs(domain string) option {
	return func(c *certificate) { c.PermittedURIDomains = []string{domain} }
}

func permitsEmails(domain string) option {
	return func(c *certificate) { c.PermittedEmailAddresses = []string{domain} }
}

func extension(id asn1.ObjectIdentifier, isCritical bool, value any) option {
	return func(c *certificate) {
		added := pkix.Extension{Id: id, Critical: isCritical, Value: must(asn1.Marshal(value))}
		c.ExtraExtensions = append(c.ExtraExtensions, added)
	}
}

func standard(extension int) asn1.ObjectIdentifier { return asn1.ObjectIdentifier{2, 5, 29, extension} }

func unknownExtension(isCritical bool) option {
	return extension(asn1.ObjectIdentifier{2, 999, 1}, isCritical, 1)
}

// Object identifiers below 2.999 are for examples.
func policy(number int) option {
	return extension(standard(32), false, [][]asn1.ObjectIdentifier{{{2, 999, number}}})
}

func mapsPolicy(from, to int) option {
	return extension(standard(33), false, [][]asn1.ObjectIdentifier{{{2, 999, from}, {2, 999, to}}})
}

var (
	anyPolicy      = extension(standard(32), false, [][]asn1.ObjectIdentifier{{{2, 5, 29, 32, 0}}})
	inhibitsAny    = extension(standard(54), true, 0)
	requiresPolicy = extension(standard(36), true, struct {
		Skip int `asn1:"tag:0"`
	}{})
)

// The fields of the signed part, from the serial number to the public key.
const serialField, issuerField, subjectField, keyField = 1, 3, 5, 6

func version1(c *certificate) {
	c.rewrite = func(fields []asn1.RawValue) []asn1.RawValue { return fields[serialField : keyField+1] }
}

func field(index int, value any) option {
	return func(c *certificate) {
		c.rewrite = func(fields []asn1.RawValue) []asn1.RawValue {
			return slices.Replace(fields, index, index+1, asn1.RawValue{FullBytes: must(asn1.Marshal(value))})
		}
	}
}
