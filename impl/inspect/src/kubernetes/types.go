package main

import (
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var protobufTag = regexp.MustCompile(`^\w+,(\d+),`)

// special are the types that have a JSON form of their own.
var special = map[string]bool{
	"meta/v1.Time": true, "meta/v1.MicroTime": true, "meta/v1.Duration": true, "meta/v1.FieldsV1": true,
	"api/resource.Quantity": true, "util/intstr.IntOrString": true, "runtime.RawExtension": true,
	"apiextensions/v1.JSON": true, "apiextensions/v1.JSONSchemaPropsOrBool": true,
	"apiextensions/v1.JSONSchemaPropsOrArray": true, "apiextensions/v1.JSONSchemaPropsOrStringArray": true,
	"apiextensions/v1beta1.JSON": true, "apiextensions/v1beta1.JSONSchemaPropsOrBool": true,
	"apiextensions/v1beta1.JSONSchemaPropsOrArray": true, "apiextensions/v1beta1.JSONSchemaPropsOrStringArray": true,
}

// typeWriter writes each message type once, after the types are found from the kinds.
type typeWriter struct {
	lines map[string][]string
}

// writeTypes also keeps what only an earlier list has: databases contain kinds and fields that new releases removed.
func writeTypes(scheme *runtime.Scheme, earlier []string, out io.Writer) {
	writer := typeWriter{lines: map[string][]string{}}
	var kinds []string
	for _, kind := range storedKinds(scheme) {
		object := reflect.TypeOf(newObject(scheme, kind)).Elem()
		kinds = append(kinds, fmt.Sprintf("kind %s %s %s\n", kind.GroupVersion(), kind.Kind, writer.message(object)))
	}
	kinds = writer.merge(kinds, earlier)
	sort.Strings(kinds)
	fmt.Fprint(out, strings.Join(kinds, ""))
	names := make([]string, 0, len(writer.lines))
	for name := range writer.lines {
		names = append(names, name)
	}
	sort.Strings(names)
	for _, name := range names {
		fmt.Fprintf(out, "type %s\n%s", name, strings.Join(writer.lines[name], ""))
	}
}

// merge adds the kinds and fields of an earlier list, and returns all kinds.
func (writer *typeWriter) merge(kinds, earlier []string) []string {
	name := ""
	for _, line := range earlier {
		word, rest, _ := strings.Cut(line, " ")
		hasStart := func(known string) bool { return strings.HasPrefix(known, word+" ") }
		switch {
		case word == "kind":
			if !slices.Contains(kinds, line) {
				kinds = append(kinds, line)
			}
		case word == "type":
			name = strings.TrimSpace(rest)
		case !slices.ContainsFunc(writer.lines[name], hasStart):
			writer.lines[name] = append(writer.lines[name], line)
		}
	}
	return kinds
}

// storedKinds are the kinds with metadata of their own: no lists, no options, no reviews.
func storedKinds(scheme *runtime.Scheme) []schema.GroupVersionKind {
	var kinds []schema.GroupVersionKind
	for kind, object := range scheme.AllKnownTypes() {
		metadata, found := object.FieldByName("ObjectMeta")
		if found && metadata.Tag.Get("protobuf") != "" && kind.Version != runtime.APIVersionInternal {
			kinds = append(kinds, kind)
		}
	}
	sort.Slice(kinds, func(i, j int) bool { return kinds[i].String() < kinds[j].String() })
	return kinds
}

func newObject(scheme *runtime.Scheme, kind schema.GroupVersionKind) runtime.Object {
	object, err := scheme.New(kind)
	if err != nil {
		panic(err)
	}
	return object
}

func (writer *typeWriter) message(message reflect.Type) string {
	path := strings.Split(message.PkgPath(), "/")
	name := strings.Join(path[max(0, len(path)-2):], "/") + "." + message.Name()
	name = strings.TrimPrefix(name, "pkg/")
	if _, known := writer.lines[name]; known || special[name] {
		return name
	}
	writer.lines[name] = nil
	var lines []string
	for field := range message.Fields() {
		tag := protobufTag.FindStringSubmatch(field.Tag.Get("protobuf"))
		if tag == nil {
			continue // apiVersion and kind are stored outside of the message
		}
		jsonName, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if jsonName == "" {
			jsonName = "-"
		}
		lines = append(lines, fmt.Sprintf("%s %s %s %s\n", tag[1], jsonName, presence(field.Type, jsonName, options),
			writer.valueType(field.Type)))
	}
	writer.lines[name] = lines
	return name
}

// presence says when the JSON form has the field: always (as null if it was not set), if it was set, or if it is not empty.
func presence(field reflect.Type, jsonName, options string) string {
	isOptional := strings.Contains(options, "omitempty")
	switch {
	case jsonName == "-":
		return "inline"
	case strings.Contains(options, "omitzero"):
		return "nonempty"
	case field.Kind() == reflect.Pointer && isOptional:
		return "set"
	case field.Kind() == reflect.Pointer:
		return "null"
	case field.Kind() == reflect.Struct || !isOptional:
		return "always"
	}
	return "nonempty"
}

func (writer *typeWriter) valueType(value reflect.Type) string {
	switch value.Kind() {
	case reflect.Pointer:
		return writer.valueType(value.Elem())
	case reflect.Struct:
		return writer.message(value)
	case reflect.Map:
		return "map " + writer.valueType(value.Key()) + " " + writer.valueType(value.Elem())
	case reflect.Slice:
		if value.Elem().Kind() == reflect.Uint8 {
			return "bytes"
		}
		if _, isMessage := reflect.PointerTo(value).MethodByName("Marshal"); isMessage { // it has one repeated field
			return "items " + writer.valueType(value.Elem())
		}
		return "list " + writer.valueType(value.Elem())
	case reflect.Int32, reflect.Int64, reflect.Uint8, reflect.Uint32:
		return "int"
	case reflect.String, reflect.Bool, reflect.Float64:
		return value.Kind().String()
	}
	panic("no rule for " + value.String())
}
