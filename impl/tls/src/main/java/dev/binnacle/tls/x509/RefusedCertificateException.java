package dev.binnacle.tls.x509;

import java.security.cert.CertificateException;

/** A certificate is not accepted. The message begins with Go's words for the reason where Go has the same rule. */
public final class RefusedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1;

    /** What the other side is told (RFC 8446, section 6.2). */
    public enum Alert {
        BAD_CERTIFICATE,
        CERTIFICATE_EXPIRED,
        CERTIFICATE_REVOKED,
        DECODE_ERROR,
        UNKNOWN_CA,
        UNSUPPORTED_CERTIFICATE
    }

    private final Alert alert;

    public RefusedCertificateException(Alert alert, String reason) {
        super(reason);
        this.alert = alert;
    }

    public RefusedCertificateException(String reason) {
        this(Alert.BAD_CERTIFICATE, reason);
    }

    public Alert alert() {
        return alert;
    }
}
