package dev.binnacle.reports.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Why an object does not fit a record, in the words of the file. Jackson's own messages speak of Java's classes. */
record MappingProblem(JsonPointer place, String reason) {
    /** @param problem continues a sentence that begins with the name of the field */
    static MappingProblem at(JsonPointer place, String problem) {
        String name = place.last().mayMatchElement()
                ? "an element of \"" + place.head().last().getMatchingProperty() + "\""
                : "\"" + place.last().getMatchingProperty() + "\"";
        return new MappingProblem(place, name + " " + problem);
    }

    static MappingProblem of(JacksonException failure, JsonNode tree) {
        JsonPointer place = placeOf(failure);
        if (failure.getCause() instanceof IllegalArgumentException refusal) {
            boolean isOfField =
                    refusal instanceof FieldException && tree.at(place).isObject();
            return new MappingProblem(
                    isOfField ? place.appendProperty(((FieldException) refusal).field()) : place,
                    String.valueOf(refusal.getMessage()));
        }
        JsonNode value = tree.at(place);
        return switch (failure) {
            case UnrecognizedPropertyException unknown ->
                at(
                        place,
                        "is unknown"
                                + expected(unknown.getKnownPropertyIds().stream()
                                        .map(String::valueOf)
                                        .sorted()));
            case InvalidTypeIdException kind -> ofKind(place, kind);
            case MismatchedInputException _ when value.isMissingNode() -> at(place, "is missing");
            case InvalidFormatException word
            when word.getTargetType().isEnum() ->
                at(
                        place,
                        (value.isObject() ? "has \"" : "is \"") + word.getValue() + "\""
                                + expected(Stream.of(word.getTargetType().getEnumConstants())));
            case MismatchedInputException mismatch
            when mismatch.getTargetType() != null ->
                at(place, "must be " + kindOf(mismatch.getTargetType()) + ", not " + kindOf(value));
            default -> new MappingProblem(place, failure.getOriginalMessage());
        };
    }

    private static JsonPointer placeOf(JacksonException failure) {
        JsonPointer place = JsonPointer.empty();
        for (JacksonException.Reference step : failure.getPath()) {
            place = step.getPropertyName() == null
                    ? place.appendIndex(step.getIndex())
                    : place.appendProperty(step.getPropertyName());
        }
        return place;
    }

    /** For the field that chooses among the records of a sealed interface. */
    private static MappingProblem ofKind(JsonPointer object, InvalidTypeIdException failure) {
        Class<?> type = failure.getBaseType().getRawClass();
        JsonPointer place =
                object.appendProperty(type.getAnnotation(JsonTypeInfo.class).property());
        String found = failure.getTypeId() == null ? "is missing" : "is \"" + failure.getTypeId() + "\"";
        return at(
                place,
                found
                        + expected(
                                Stream.of(type.getAnnotation(JsonSubTypes.class).value())
                                        .map(JsonSubTypes.Type::name)));
    }

    private static String expected(Stream<?> choices) {
        return "; expected one of " + choices.toList();
    }

    private static String kindOf(Class<?> type) {
        if (type == String.class || type.isEnum()) {
            return "a string";
        }
        if (List.of(long.class, Long.class, int.class, Integer.class, BigInteger.class)
                .contains(type)) {
            return "a whole number";
        }
        if (type == double.class || type == Double.class) {
            return "a number";
        }
        if (type == boolean.class) {
            return "true or false";
        }
        return Collection.class.isAssignableFrom(type) ? "a list" : "an object";
    }

    static String kindOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "a string";
            case NUMBER -> value.isIntegralNumber() ? "a whole number" : "a number";
            case BOOLEAN -> "true or false";
            case ARRAY -> "a list";
            case OBJECT -> "an object";
            case NULL -> "null";
            case MISSING, BINARY, POJO -> "no value";
        };
    }
}
