package dev.binnacle.system.lies;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.binnacle.etcd.api.ElectionProto;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.LockProto;
import dev.binnacle.etcd.api.RpcProto;
import dev.binnacle.etcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of one field in all responses or events of one kind.
 *
 * @param kind a method such as {@code KV/Range}, or one of the kinds of a watch's responses and events
 * @param path leads from the message to the field
 */
record Lie(String kind, List<FieldDescriptor> path, Change change) {
    enum Change {
        /**
         * A higher number, the other truth value, a longer text, a further element, or a message where there was none.
         */
        RAISE,
        /** A lower number, or a list without its last element. */
        LOWER,
        DROP
    }

    /** Returns the lies about every field that the descriptors of etcd's services list. */
    static List<Lie> all() {
        Map<String, Descriptor> kinds = new TreeMap<>();
        Stream.of(RpcProto.getDescriptor(), LockProto.getDescriptor(), ElectionProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .forEach(method ->
                        kinds.put(method.getService().getName() + "/" + method.getName(), method.getOutputType()));
        kinds.remove("Watch/Watch");
        Stream.of("created", "events", "progress", "canceled")
                .forEach(each -> kinds.put("Watch/" + each, WatchResponse.getDescriptor()));
        Stream.of("PUT", "DELETE").forEach(each -> kinds.put("Event/" + each, Event.getDescriptor()));
        List<Lie> lies = new ArrayList<>();
        kinds.forEach((kind, type) -> addLies(kind, type, List.of(), lies));
        return lies;
    }

    private static void addLies(String kind, Descriptor type, List<FieldDescriptor> parents, List<Lie> lies) {
        for (FieldDescriptor field : type.getFields()) {
            List<FieldDescriptor> path =
                    Stream.concat(parents.stream(), Stream.of(field)).toList();
            Stream.of(Change.values()).forEach(change -> lies.add(new Lie(kind, path, change)));
            if (isMessage(field)
                    && !parents.contains(field)
                    && !field.getMessageType().equals(Event.getDescriptor())) {
                addLies(kind, field.getMessageType(), path, lies);
            }
        }
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** Such as {@code KV/Range.kvs.version}. */
    String field() {
        return kind + "." + path.stream().map(FieldDescriptor::getName).collect(Collectors.joining("."));
    }

    Message apply(String method, Message response) {
        if (!(response instanceof WatchResponse watch)) {
            return applyTo(method, response);
        }
        WatchResponse.Builder changed = watch.toBuilder().clearEvents();
        watch.getEventsList().forEach(event -> changed.addEvents((Event) applyTo("Event/" + event.getType(), event)));
        String content = watch.getEventsCount() > 0 ? "events" : "progress";
        return applyTo(
                "Watch/" + (watch.getCanceled() ? "canceled" : watch.getCreated() ? "created" : content),
                changed.build());
    }

    private Message applyTo(String itsKind, Message message) {
        return itsKind.equals(kind) ? descend(message, 0) : message;
    }

    private Message descend(Message message, int depth) {
        FieldDescriptor field = path.get(depth);
        Message.Builder builder = message.toBuilder();
        Object value = message.getField(field);
        if (depth == path.size() - 1) {
            return (change == Change.DROP
                            ? builder.clearField(field)
                            : change == Change.LOWER && value instanceof Message
                                    ? builder
                                    : builder.setField(field, changed(value, builder, field)))
                    .build();
        }
        if (value instanceof List<?> items) {
            return builder.setField(
                            field,
                            items.stream()
                                    .map(each -> descend((Message) each, depth + 1))
                                    .toList())
                    .build();
        }
        return message.hasField(field)
                ? builder.setField(field, descend((Message) value, depth + 1)).build()
                : message;
    }

    private Object changed(Object value, Message.Builder parent, FieldDescriptor field) {
        if (change == Change.LOWER) {
            if (value instanceof List<?> items) {
                return items.subList(0, Math.max(0, items.size() - 1));
            }
            return value instanceof Long number && number > 0 ? (Object) (number - 1) : value;
        }
        if (value instanceof List<?> items) {
            return Stream.concat(
                            items.stream(),
                            items.isEmpty()
                                    ? Stream.of(parent.newBuilderForField(field).build())
                                    : Stream.of(items.get(0)))
                    .toList();
        }
        return switch (field.getJavaType()) {
            case LONG -> (Long) value + 1;
            case BOOLEAN -> !(Boolean) value;
            case STRING -> value + "x";
            case BYTE_STRING -> ((ByteString) value).concat(ByteString.copyFromUtf8("x"));
            case ENUM -> field.getEnumType().getValues().get(((EnumValueDescriptor) value).getIndex() == 0 ? 1 : 0);
            case MESSAGE -> value;
            default -> throw new AssertionError("no lie for the type of " + field);
        };
    }
}
