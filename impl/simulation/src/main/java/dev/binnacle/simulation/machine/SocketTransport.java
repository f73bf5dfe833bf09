package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Message;
import dev.binnacle.simulation.tcp.ProcessSockets;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.netty.PeerTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * The shipped transport on simulated sockets. Proxies stand between it and its member, so that every method of the two
 * interfaces is passed on, including those with a default.
 */
final class SocketTransport {
    private final SimulatedProcess process;
    private final SimulatedEventLoop loop;
    private final ProcessSockets sockets;
    private final PeerHandler handler;
    private final PeerTransport shipped;

    SocketTransport(SimulatedProcess process, TransportConfig config, PeerHandler handler) {
        Machine machine = process.machine();
        this.process = process;
        this.handler = handler;
        this.loop = new SimulatedEventLoop(process);
        this.sockets = new ProcessSockets(
                machine.context().network().tcp(), machine.number(), loop, machine.speed()::onCopied);
        loop.setAwaited(true);
        try {
            this.shipped = PeerTransport.start(
                    config, proxy(PeerHandler.class, (method, arguments) -> callMember(method, arguments)), sockets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        loop.setAwaited(false);
    }

    /** What the member gets. */
    Transport transport() {
        return proxy(Transport.class, this::callTransport);
    }

    void end(boolean closesConnections) {
        sockets.end(closesConnections);
    }

    private @Nullable Object callTransport(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("close")) {
            process.machine().onMemberStop();
            loop.setAwaited(true);
        }
        return invoke(shipped, method, arguments);
    }

    /** Netty would only close the connection after an exception, and the run would go on. */
    private @Nullable Object callMember(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("onMessage") || method.getName().equals("onRequest")) {
            process.machine().context().network().traffic().countMessage();
        }
        if (method.getName().equals("onMessage")) {
            observe((Message) arguments[0]);
        }
        try {
            return invoke(handler, method, arguments);
        } catch (RuntimeException | AssertionError e) {
            process.events().fail(e);
            throw e;
        }
    }

    private void observe(Message message) {
        SimulationContext context = process.machine().context();
        context.network().traffic().onReceived(process.machine(), message);
    }

    private interface Interceptor {
        @Nullable
        Object call(Method method, Object[] arguments) throws Throwable;
    }

    private static <T> T proxy(Class<T> type, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> interceptor.call(method, arguments)));
    }

    private static @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
