/**
 * Decides whether a chain of certificates is valid, by the rules of Go's {@code crypto/x509}, which etcd uses. The
 * JDK's validator has other rules: it ignores the dates and constraints of a root, and insists on key usages that Go
 * ignores. {@link dev.binnacle.tls.x509.ChainVerifier} is the entry point.
 */
@NullMarked
package dev.binnacle.tls.x509;

import org.jspecify.annotations.NullMarked;
