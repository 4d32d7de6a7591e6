package main

import (
	"context"
	cryptorand "crypto/rand"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"
)

// timeout is how long a worker waits for an answer.
const timeout = 5 * time.Second

// Call is one entry of a history. Times are microseconds since 1970, so that histories can be joined.
type Call struct {
	Worker int `json:"worker"`
	// Kind is add, read or swap.
	Kind string `json:"kind"`
	Key  int    `json:"key"`
	// Value is what an add or a swap writes. No two calls write the same.
	Value int `json:"value"`
	// Found is what a read or a swap has read, or the term in which an add was answered.
	Found int   `json:"found"`
	Begin int64 `json:"begin"`
	End   int64 `json:"end"`
	// Outcome is answered, refused, or unknown: without an answer, a write may or may not have happened.
	Outcome string `json:"outcome"`
	Error   string `json:"error,omitempty"`
}

func keysOf(history int) []int {
	return []int{2 * history, 2*history + 1}
}

// recorder is what the workers of a history share.
type recorder struct {
	start  time.Time
	values atomic.Int64
	output sync.Mutex
}

// now follows the monotonic clock.
func (r *recorder) now() int64 {
	return r.start.UnixMicro() + time.Since(r.start).Microseconds()
}

func record(ctx context.Context, config Config) {
	r := &recorder{start: time.Now()}
	var workers sync.WaitGroup
	for worker, host := range config.Hosts {
		own := config
		own.Host = host
		workers.Go(func() { r.work(ctx, worker, own) })
	}
	workers.Wait()
}

// work makes one call after another. It connects again after an error, and now and then as a pool does.
func (r *recorder) work(ctx context.Context, worker int, config Config) {
	random := rand.New(rand.NewPCG(config.Seed, uint64(worker)))
	for ctx.Err() == nil {
		store, err := within(func(ctx context.Context) (Store, error) { return open(ctx, config) })
		if err == nil {
			for left := 20 + random.IntN(200); left > 0 && ctx.Err() == nil; left-- {
				call := r.call(store, config, random)
				call.Worker = worker
				r.output.Lock()
				_ = emit(call, nil)
				r.output.Unlock()
				if call.Outcome == "unknown" {
					break
				}
				time.Sleep(time.Duration(random.IntN(2*config.Pause+1)) * time.Millisecond)
			}
			go store.Close()
		}
		// A worker of one server may be refused all the time, and each login costs the server processor time.
		if worker > 1 {
			time.Sleep(time.Second)
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func (r *recorder) call(store Store, config Config, random *rand.Rand) Call {
	key, value := keysOf(config.History)[random.IntN(2)], config.History*1_000_000+int(r.values.Add(1))
	call := Call{Kind: "add", Value: value}
	registers, hasRegisters := store.(Registers)
	if hasRegisters && config.Padding == 0 {
		call = []Call{call, {Kind: "read", Key: key}, {Kind: "swap", Key: key, Value: value}}[random.IntN(3)]
	}
	padding := make([]byte, config.Padding)
	cryptorand.Read(padding)
	kind := call.Kind
	call.Begin = r.now()
	found, err := within(func(ctx context.Context) (int, error) {
		switch kind {
		case "read":
			return registers.Read(ctx, key)
		case "swap":
			return registers.Swap(ctx, key, value)
		}
		if terms, ok := store.(Terms); ok {
			return terms.AddInTerm(ctx, value, padding)
		}
		return 0, store.Add(ctx, value, padding)
	})
	call.End = r.now()
	switch {
	case err == nil:
		call.Outcome, call.Found = "answered", found
	case errors.Is(err, errRefused):
		call.Outcome = "refused"
	default:
		call.Outcome, call.Error = "unknown", err.Error()
	}
	return call
}

// within gives up after the timeout, also if the driver does not.
func within[T any](action func(context.Context) (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	done := make(chan result, 1)
	go func() {
		value, err := action(ctx)
		done <- result{value, err}
	}()
	select {
	case ended := <-done:
		return ended.value, ended.err
	case <-ctx.Done():
		// A connection that opens too late is not used.
		go func() {
			if late := <-done; late.err == nil {
				if store, ok := any(late.value).(Store); ok {
					store.Close()
				}
			}
		}()
		var nothing T
		return nothing, ctx.Err()
	}
}
