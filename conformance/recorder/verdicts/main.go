// Records the API server's answers to new and changed objects for one version of Kubernetes. It runs the server's own decoder, defaults and strategies
// (which validate and warn) without a server. The storage of Services and the admission plugins are missing, so the results of Services, claims and volumes are left out.
//
// Input: lines of {what, manifest}, or {what, old, manifest} for an update. With applied: true, kubectl apply makes the update (apply.go).
// Output: lines as in ../../verdicts.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	"k8s.io/kubernetes/pkg/apis/batch"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	"k8s.io/kubernetes/pkg/apis/core"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"
	"k8s.io/kubernetes/pkg/capabilities"
	"k8s.io/kubernetes/pkg/registry/apps/daemonset"
	"k8s.io/kubernetes/pkg/registry/apps/deployment"
	"k8s.io/kubernetes/pkg/registry/apps/replicaset"
	"k8s.io/kubernetes/pkg/registry/apps/statefulset"
	"k8s.io/kubernetes/pkg/registry/batch/cronjob"
	"k8s.io/kubernetes/pkg/registry/batch/job"
	corenamespace "k8s.io/kubernetes/pkg/registry/core/namespace"
	"k8s.io/kubernetes/pkg/registry/core/persistentvolume"
	"k8s.io/kubernetes/pkg/registry/core/persistentvolumeclaim"
	"k8s.io/kubernetes/pkg/registry/core/pod"
	"k8s.io/kubernetes/pkg/registry/core/service"
	"k8s.io/kubernetes/pkg/registry/policy/poddisruptionbudget"
	"k8s.io/kubernetes/pkg/registry/storage/storageclass"
)

const (
	namespace = "verdicts"
	// An update names the version of the object that it changes.
	anyVersion = "1"
	// The recordings of real servers have the numbers below.
	firstID  = 1001
	longLine = 1 << 24
	// The labels of a Job contain its UID.
	jobID = "00000000-0000-0000-0000-000000000000"
)

var (
	// Set by the linker.
	version    string
	codecs     = serializer.NewCodecFactory(legacyscheme.Scheme, serializer.EnableStrict)
	strategies = map[string]rest.RESTCreateUpdateStrategy{
		"StatefulSet":           statefulset.Strategy,
		"Pod":                   pod.Strategy,
		"Service":               service.Strategy,
		"PersistentVolumeClaim": persistentvolumeclaim.Strategy,
		"PodDisruptionBudget":   poddisruptionbudget.Strategy,
		"Deployment":            deployment.Strategy,
		"DaemonSet":             daemonset.Strategy,
		"ReplicaSet":            replicaset.Strategy,
		"Job":                   job.Strategy,
		"CronJob":               cronjob.Strategy,
		"PersistentVolume":      persistentvolume.Strategy,
		"StorageClass":          storageclass.Strategy,
		"Namespace":             corenamespace.Strategy,
	}
)

type cause struct {
	Field   string `json:"field"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

type verdict struct {
	ID       int             `json:"id"`
	Server   string          `json:"server"`
	What     string          `json:"what"`
	Op       string          `json:"op"`
	Old      json.RawMessage `json:"old,omitempty"`
	Applied  bool            `json:"applied,omitempty"`
	Manifest json.RawMessage `json:"manifest"`
	HTTP     int             `json:"http"`
	Reason   string          `json:"reason,omitempty"`
	Message  string          `json:"message,omitempty"`
	Causes   []cause         `json:"causes,omitempty"`
	Warnings []string        `json:"warnings,omitempty"`
	Result   runtime.Object  `json:"result,omitempty"`
}

func main() {
	// Like a server with --allow-privileged.
	capabilities.Initialize(capabilities.Capabilities{AllowPrivileged: true})
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, longLine)
	out := json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	for id := firstID; in.Scan(); id++ {
		answer := verdict{ID: id, Server: version, Op: "create"}
		check(json.Unmarshal(in.Bytes(), &answer))
		answer.decide()
		check(out.Encode(answer))
	}
	check(in.Err())
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// Like the handlers of create and update requests (apiserver, endpoints/handlers/create.go, update.go).
func (v *verdict) decide() {
	manifest, err := v.asked()
	if err != nil {
		v.HTTP, v.Message = 400, err.Error()
		return
	}
	object, kind, err := read(manifest)
	if err != nil {
		v.HTTP, v.Reason = 400, "BadRequest"
		v.Message = fmt.Sprintf("%s in version %q cannot be handled as a %s: %v", kind.Kind, kind.Version, kind.Kind, err)
		return
	}
	ctx, strategy := calling(kind), strategies[kind.Kind]
	var old runtime.Object
	if v.Old == nil {
		v.HTTP, err = 201, create(ctx, strategy, object)
	} else {
		old = v.before(ctx, strategy)
		v.Op, v.HTTP, err = "update", 200, update(ctx, strategy, object, old)
	}
	if err != nil {
		v.refuse(err.(*apierrors.StatusError).ErrStatus)
		return
	}
	for _, warning := range warnings(ctx, strategy, object, old) {
		v.Warnings = append(v.Warnings, fmt.Sprintf("299 - %q", warning))
	}
	if kind.Kind != "Service" && kind.Kind != "PersistentVolumeClaim" && kind.Kind != "PersistentVolume" {
		v.Result, err = legacyscheme.Scheme.ConvertToVersion(object, kind.GroupVersion())
		check(err)
		// The server sets defaults again when it reads the stored object.
		legacyscheme.Scheme.Default(v.Result)
	}
}

// From 1.37 on, strategies read the requested API version.
func calling(kind *schema.GroupVersionKind) context.Context {
	called := &request.RequestInfo{IsResourceRequest: true, APIGroup: kind.Group, APIVersion: kind.Version}
	return request.WithRequestInfo(request.WithNamespace(context.Background(), namespace), called)
}

func read(raw []byte) (runtime.Object, *schema.GroupVersionKind, error) { return readBy(codecs, raw) }

func readBy(codecs serializer.CodecFactory, raw []byte) (runtime.Object, *schema.GroupVersionKind, error) {
	decoded, kind, err := codecs.UniversalDeserializer().Decode(raw, nil, nil)
	if err != nil {
		return nil, kind, err
	}
	legacyscheme.Scheme.Default(decoded)
	object, err := legacyscheme.Scheme.ConvertToVersion(decoded, schema.GroupVersion{Group: kind.Group, Version: runtime.APIVersionInternal})
	check(err)
	return object, kind, nil
}

func create(ctx context.Context, strategy rest.RESTCreateUpdateStrategy, object runtime.Object) error {
	named(object.(metav1.Object), strategy)
	err := rest.BeforeCreate(strategy, ctx, object)
	timeless(object)
	return err
}

// The old object, as the server stored it at its creation.
func (v *verdict) before(ctx context.Context, strategy rest.RESTCreateUpdateStrategy) runtime.Object {
	if v.Applied {
		return v.live(ctx, strategy)
	}
	old, _, err := read(v.Old)
	check(err)
	check(create(ctx, strategy, old))
	old.(metav1.Object).SetResourceVersion(anyVersion)
	return old
}

func update(ctx context.Context, strategy rest.RESTCreateUpdateStrategy, object, old runtime.Object) error {
	place(object.(metav1.Object), strategy)
	object.(metav1.Object).SetResourceVersion(anyVersion)
	if object.(metav1.Object).GetUID() == "" {
		object.(metav1.Object).SetUID(old.(metav1.Object).GetUID())
	}
	err := rest.BeforeUpdate(strategy, ctx, object, old)
	object.(metav1.Object).SetResourceVersion("")
	return err
}

func warnings(ctx context.Context, strategy rest.RESTCreateUpdateStrategy, object, old runtime.Object) []string {
	if old == nil {
		return strategy.WarningsOnCreate(ctx, object)
	}
	return strategy.WarningsOnUpdate(ctx, object, old)
}

// Removes generated values, which differ on every run.
func timeless(object runtime.Object) {
	if _, isJob := object.(*batch.Job); !isJob {
		object.(metav1.Object).SetUID("")
	}
	object.(metav1.Object).SetCreationTimestamp(metav1.Time{})
	if pod, isPod := object.(*core.Pod); isPod {
		for i := range pod.Status.Conditions {
			pod.Status.Conditions[i].LastTransitionTime = metav1.Time{}
		}
	}
}

// Like the store before it calls the strategy (apiserver, registry/generic/registry/store.go:create).
func named(object metav1.Object, strategy rest.RESTCreateStrategy) {
	place(object, strategy)
	rest.FillObjectMetaSystemFields(object)
	if _, isJob := object.(*batch.Job); isJob {
		object.SetUID(jobID)
	}
	if object.GetName() == "" && object.GetGenerateName() != "" {
		object.SetName(strategy.GenerateName(object.GetGenerateName()))
	}
}

func place(object metav1.Object, strategy interface{ NamespaceScoped() bool }) {
	if strategy.NamespaceScoped() {
		object.SetNamespace(namespace)
	}
}

func (v *verdict) refuse(status metav1.Status) {
	v.HTTP, v.Reason, v.Message = int(status.Code), string(status.Reason), status.Message
	for _, each := range status.Details.Causes {
		v.Causes = append(v.Causes, cause{Field: each.Field, Reason: string(each.Type), Message: each.Message})
	}
}
