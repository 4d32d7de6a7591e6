// Prints the Go types of the admitted kinds, field by field, in the format of src/manifest/api/admitted-structs.ts: `name:type`, `?` for omitempty, `?!` for an omitempty
// that Go ignores, `string=PullPolicy` for a named type.
package main

import (
	"fmt"
	"reflect"
	"sort"
	"strings"

	apps "k8s.io/api/apps/v1"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	policy "k8s.io/api/policy/v1"
	storage "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

var kinds = []any{
	apps.StatefulSet{}, apps.Deployment{}, apps.DaemonSet{}, apps.ReplicaSet{}, batch.Job{}, batch.CronJob{},
	core.Pod{}, core.Service{}, core.PersistentVolumeClaim{}, core.PersistentVolume{}, core.Namespace{},
	storage.StorageClass{}, policy.PodDisruptionBudget{},
}

var scalars = map[reflect.Type]string{
	reflect.TypeOf(meta.Time{}): "time", reflect.TypeOf(meta.MicroTime{}): "time",
	reflect.TypeOf(resource.Quantity{}): "quantity", reflect.TypeOf(intstr.IntOrString{}): "intOrString", reflect.TypeOf(meta.FieldsV1{}): "any",
}

func main() {
	structs := map[string]string{}
	for _, kind := range kinds {
		visit(reflect.TypeOf(kind), structs)
	}
	lines := make([]string, 0, len(structs))
	for name, fields := range structs {
		lines = append(lines, strings.TrimSpace(name+" "+fields))
	}
	sort.Strings(lines)
	fmt.Println(strings.Join(lines, "\n"))
}

func visit(t reflect.Type, structs map[string]string) {
	if _, known := structs[t.Name()]; known {
		return
	}
	structs[t.Name()] = ""
	structs[t.Name()] = strings.Join(fieldsOf(t, structs), " ")
}

func fieldsOf(t reflect.Type, structs map[string]string) []string {
	var all []string
	for i := 0; i < t.NumField(); i++ {
		field := t.Field(i)
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" {
			// Embedded: list its fields instead.
			all = append(all, fieldsOf(field.Type, structs)...)
			continue
		}
		mark := ""
		if strings.Contains(options, "omitempty") {
			mark = "?"
			if field.Type.Kind() == reflect.Struct && !strings.Contains(options, "omitzero") {
				mark = "?!"
			}
		}
		all = append(all, name+mark+":"+typeOf(field.Type, structs))
	}
	return all
}

func typeOf(t reflect.Type, structs map[string]string) string {
	if scalar, known := scalars[t]; known {
		return scalar
	}
	switch t.Kind() {
	case reflect.Pointer:
		return "*" + typeOf(t.Elem(), structs)
	case reflect.Slice:
		return "[]" + typeOf(t.Elem(), structs)
	case reflect.Map:
		return "map[" + t.Name() + "]" + typeOf(t.Elem(), structs)
	case reflect.Struct:
		visit(t, structs)
		return t.Name()
	}
	if t.Name() == t.Kind().String() {
		return t.Name()
	}
	return t.Kind().String() + "=" + t.Name()
}
