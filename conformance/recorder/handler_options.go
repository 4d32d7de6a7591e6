//go:build handleroptions

package main

import "k8s.io/client-go/tools/cache"

// From 1.38 the controller passes its logger with each handler.
func (f *informer) AddEventHandlerWithOptions(h cache.ResourceEventHandler, _ cache.HandlerOptions) (cache.ResourceEventHandlerRegistration, error) {
	return f.AddEventHandler(h)
}
