package dev.binnacle.simulation.machine;

import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import dev.binnacle.spec.page.RunEvent;
import io.grpc.Status;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Puts the requests and responses of one call on the page.
 *
 * @param announced the request in the words of the checker; null if the history does not have this call
 */
record RecordedCall(
        Machine machine,
        int client,
        String method,
        @Nullable Object announced) {
    private static final int TEXT_LENGTH_MAX = 160;

    <Q, R> ClientCall<Q> open(ClientCall.Listener<R> listener, Function<ClientCall.Listener<R>, ClientCall<Q>> open) {
        ClientCall<Q> call = open.apply(new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                add(RunEvent.Kind.RESPONSE, textOf(response));
                listener.onMessage(response);
            }

            @Override
            public void onClose(Status status) {
                if (!status.isOk()) {
                    add(RunEvent.Kind.RESPONSE, status.getCode() + ", " + status.getDescription());
                }
                listener.onClose(status);
            }
        });
        return new ClientCall<>() {
            @Override
            public void send(Q request) {
                add(
                        RunEvent.Kind.REQUEST,
                        announced == null
                                ? method.substring(method.indexOf('/') + 1) + " " + textOf(request)
                                : announced.toString());
                call.send(request);
            }

            @Override
            public void halfClose() {
                call.halfClose();
            }

            @Override
            public void cancel() {
                call.cancel();
            }

            @Override
            public void setReading(boolean isReading) {
                call.setReading(isReading);
            }
        };
    }

    /** Of a header, only the revision is of interest. */
    private static String textOf(Object message) {
        return message instanceof MessageOrBuilder fields
                ? TextFormat.printer()
                        .printToString(fields)
                        .replaceAll("(cluster_id|member_id|raft_term): \\d+", "")
                        .replaceAll("header \\{([^}]*)}", "$1")
                        .replaceAll(":?\\s+", " ")
                        .strip()
                : message.toString();
    }

    private void add(RunEvent.Kind kind, String text) {
        Timeline timeline = machine.context().timeline();
        String shortText = text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) + " ..." : text;
        timeline.recorder().setTime(machine.context().events().nowMs());
        timeline.recorder().add(kind, machine.number(), () -> timeline.withNames(shortText), client);
    }
}
