package dev.binnacle.tls;

import dev.binnacle.tls.x509.RefusedCertificateException;
import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the other side why its certificate is refused. The JDK has no interface for that: it answers every refusal of
 * a trust manager with {@code certificate_unknown}. That alert remains if {@code sun.security.ssl} is not opened.
 */
final class JdkAlerts {
    private static final Logger LOG = LoggerFactory.getLogger(JdkAlerts.class);

    private JdkAlerts() {}

    static void send(SSLEngine engine, Alert reason, RefusedCertificateException refusal) {
        try {
            Field field = engine.getClass().getDeclaredField("conContext");
            field.setAccessible(true);
            Class<?> alerts = Class.forName("sun.security.ssl.Alert");
            Field alert = alerts.getDeclaredField(reason.name());
            alert.setAccessible(true);
            Method fatal = field.getType().getDeclaredMethod("fatal", alerts, Throwable.class);
            fatal.setAccessible(true);
            fatal.invoke(field.get(engine), alert.get(null), refusal);
        } catch (InvocationTargetException e) {
            LOG.trace("sent the alert {}", reason); // the method always ends with the connection's failure
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            LOG.debug("cannot choose the TLS alert: {}", e.toString());
        }
    }
}
