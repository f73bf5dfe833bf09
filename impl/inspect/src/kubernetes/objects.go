package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-api/pkg/apis/apiextensions/v1"
	apiextensionsv1beta1 "k8s.io/apiextensions-api/pkg/apis/apiextensions/v1beta1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// filler sets the fields of an object. Its values are named after their fields, so that a test notices exchanged ones.
type filler struct {
	isZero bool // pointers refer to zero values, and lists have one zero element
}

const depthMax = 9

var moment = time.Date(2026, 2, 3, 4, 5, 6, 789000000, time.UTC)

var specialValues = map[reflect.Type]any{
	reflect.TypeFor[metav1.Time]():                           metav1.NewTime(moment.Truncate(time.Second)),
	reflect.TypeFor[metav1.MicroTime]():                      metav1.NewMicroTime(moment),
	reflect.TypeFor[metav1.Duration]():                       metav1.Duration{Duration: 90*time.Minute + 1500*time.Millisecond},
	reflect.TypeFor[metav1.FieldsV1]():                       fieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	reflect.TypeFor[resource.Quantity]():                     resource.MustParse("1500m"),
	reflect.TypeFor[intstr.IntOrString]():                    intstr.FromString("25%"),
	reflect.TypeFor[runtime.RawExtension]():                  runtime.RawExtension{Raw: []byte(`{"a":[1,2.5,"<b>"],"c":null}`)},
	reflect.TypeFor[apiextensionsv1.JSON]():                  apiextensionsv1.JSON{Raw: []byte(`{"default":[true]}`)},
	reflect.TypeFor[apiextensionsv1beta1.JSON]():             apiextensionsv1beta1.JSON{Raw: []byte(`"text"`)},
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrBool](): apiextensionsv1.JSONSchemaPropsOrBool{Allows: true},
	reflect.TypeFor[apiextensionsv1beta1.JSONSchemaPropsOrBool](): apiextensionsv1beta1.JSONSchemaPropsOrBool{
		Allows: true, Schema: &apiextensionsv1beta1.JSONSchemaProps{Type: "integer"}},
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrArray](): apiextensionsv1.JSONSchemaPropsOrArray{
		Schema: &apiextensionsv1.JSONSchemaProps{Type: "string"}},
	reflect.TypeFor[apiextensionsv1beta1.JSONSchemaPropsOrArray](): apiextensionsv1beta1.JSONSchemaPropsOrArray{
		JSONSchemas: []apiextensionsv1beta1.JSONSchemaProps{{Type: "string"}, {Type: "number"}}},
	reflect.TypeFor[apiextensionsv1.JSONSchemaPropsOrStringArray](): apiextensionsv1.JSONSchemaPropsOrStringArray{
		Property: []string{"one", "two"}},
	reflect.TypeFor[apiextensionsv1beta1.JSONSchemaPropsOrStringArray](): apiextensionsv1beta1.JSONSchemaPropsOrStringArray{
		Schema: &apiextensionsv1beta1.JSONSchemaProps{Type: "object"}},
}

// fieldsV1 works with all releases: the type has changed.
func fieldsV1(text string) (fields metav1.FieldsV1) {
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		panic(err)
	}
	return fields
}

func (filler filler) fill(value reflect.Value, name string, depth int) {
	if special, found := specialValues[value.Type()]; found {
		if !filler.isZero {
			value.Set(reflect.ValueOf(special))
		}
		return
	}
	if depth == depthMax {
		return
	}
	switch value.Kind() {
	case reflect.Pointer:
		value.Set(reflect.New(value.Type().Elem()))
		filler.fill(value.Elem(), name, depth+1)
	case reflect.Struct:
		for i := range value.NumField() {
			if field := value.Type().Field(i); field.Tag.Get("protobuf") != "" {
				filler.fill(value.Field(i), field.Name, depth+1)
			}
		}
	case reflect.Slice:
		value.Set(reflect.MakeSlice(value.Type(), 1, 1))
		filler.fill(value.Index(0), name, depth+1)
	case reflect.Map:
		key, element := reflect.New(value.Type().Key()).Elem(), reflect.New(value.Type().Elem()).Elem()
		filler.fill(key, name+"Key", depth+1)
		filler.fill(element, name, depth+1)
		value.Set(reflect.MakeMap(value.Type()))
		value.SetMapIndex(key, element)
	default:
		if !filler.isZero {
			fillScalar(value, name)
		}
	}
}

func fillScalar(value reflect.Value, name string) {
	switch value.Kind() {
	case reflect.String:
		value.SetString(name)
	case reflect.Bool:
		value.SetBool(true)
	case reflect.Float64:
		value.SetFloat(0.25)
	case reflect.Uint8, reflect.Uint32:
		value.SetUint(uint64(len(name)))
	default:
		value.SetInt(-int64(len(name)))
	}
}

// writeObjects writes each kind three times as a line: how the API server stores the object, and its JSON form. It keeps
// the lines of an earlier list for the kinds that this release does not have.
func writeObjects(scheme *runtime.Scheme, earlier []string, out io.Writer) {
	for _, line := range earlier {
		var object struct{ JSON metav1.TypeMeta }
		if err := json.Unmarshal([]byte(line), &object); err != nil {
			panic(err)
		}
		if !scheme.Recognizes(object.JSON.GroupVersionKind()) {
			fmt.Fprint(out, line)
		}
	}
	codecs := serializer.NewCodecFactory(scheme)
	for _, kind := range storedKinds(scheme) {
		for variant := range 3 {
			object := newObject(scheme, kind)
			if variant > 0 {
				filler{isZero: variant == 1}.fill(reflect.ValueOf(object).Elem(), kind.Kind, 0)
			}
			stored := encode(codecs, runtime.ContentTypeProtobuf, kind, object)
			decoded, _, err := codecs.UniversalDeserializer().Decode(stored, nil, nil)
			if err != nil {
				panic(err)
			}
			line, err := json.Marshal(map[string]any{
				"stored": stored, "json": json.RawMessage(bytes.TrimSpace(encode(codecs, runtime.ContentTypeJSON, kind, decoded)))})
			if err != nil {
				panic(err)
			}
			fmt.Fprintf(out, "%s\n", line)
		}
	}
}

func encode(codecs serializer.CodecFactory, mediaType string, kind schema.GroupVersionKind, object runtime.Object) []byte {
	info, _ := runtime.SerializerInfoForMediaType(codecs.SupportedMediaTypes(), mediaType)
	encoded, err := runtime.Encode(codecs.EncoderForVersion(info.Serializer, kind.GroupVersion()), object)
	if err != nil {
		panic(fmt.Sprint(kind, ": ", err))
	}
	return encoded
}
