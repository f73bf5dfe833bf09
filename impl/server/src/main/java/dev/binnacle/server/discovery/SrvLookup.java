package dev.binnacle.server.discovery;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/** Reads SRV records (RFC 2782) with the JDK's DNS client. Unlike other clients of JNDI it returns nothing but text. */
@SuppressWarnings({"BanJNDI", "JdkObsolete"})
final class SrvLookup {
    private static final String SYSTEM_SERVERS = "dns:";
    private static final String TYPE = "SRV";

    private final String server;

    /** Uses the DNS servers of the system. */
    SrvLookup() {
        this(SYSTEM_SERVERS);
    }

    /** @param server such as {@code dns://10.0.0.53:53} */
    SrvLookup(String server) {
        this.server = server;
    }

    /** @param host without the dot at its end */
    record SrvRecord(String host, int port) {}

    /** Returns nothing if the name has no such records. */
    List<SrvRecord> find(String name) throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, server);
        InitialDirContext context = new InitialDirContext(environment);
        try {
            Attribute records = context.getAttributes(name, new String[] {TYPE}).get(TYPE);
            List<SrvRecord> found = new ArrayList<>();
            for (int i = 0; records != null && i < records.size(); i++) {
                found.add(parse(String.valueOf(records.get(i))));
            }
            return List.copyOf(found);
        } catch (NameNotFoundException e) {
            return List.of();
        } finally {
            context.close();
        }
    }

    /** Priority, weight, port and target, separated by spaces. */
    private static SrvRecord parse(String record) {
        String[] fields = record.split(" ", -1);
        return new SrvRecord(fields[3].replaceFirst("\\.$", ""), Integer.parseInt(fields[2]));
    }
}
