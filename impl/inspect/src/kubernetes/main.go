// Prints what the tests and the types of the inspector are made from: see README.md.
package main

import (
	"os"
	"slices"
	"strings"

	imagepolicyv1alpha1 "k8s.io/api/imagepolicy/v1alpha1"
	apiextensionsv1 "k8s.io/apiextensions-api/pkg/apis/apiextensions/v1"
	apiextensionsv1beta1 "k8s.io/apiextensions-api/pkg/apis/apiextensions/v1beta1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	apiregistrationv1 "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
	apiregistrationv1beta1 "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1beta1"
)

func main() {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		clientscheme.AddToScheme, imagepolicyv1alpha1.AddToScheme, apiextensionsv1.AddToScheme, apiextensionsv1beta1.AddToScheme,
		apiregistrationv1.AddToScheme, apiregistrationv1beta1.AddToScheme,
	} {
		utilruntime.Must(add(scheme))
	}
	var earlier []string
	if len(os.Args) > 2 {
		list, err := os.ReadFile(os.Args[2])
		utilruntime.Must(err)
		earlier = slices.Collect(strings.Lines(string(list)))
	}
	switch os.Args[1] {
	case "types":
		writeTypes(scheme, earlier, os.Stdout)
	case "objects":
		writeObjects(scheme, earlier, os.Stdout)
	case "encrypted":
		writeEncrypted(os.Stdout)
	case "decode":
		decodeManifests(scheme, os.Stdin, os.Stdout)
	}
}
