package main

import (
	"testing"

	"github.com/anishathalye/porcupine"
)

func TestJudge(t *testing.T) {
	swap := func(from, to int, begin, end int64, outcome string) Call {
		return Call{Kind: "swap", Found: from, Value: to, Begin: begin, End: end, Outcome: outcome}
	}
	read := func(found int, begin, end int64) Call {
		return Call{Kind: "read", Found: found, Begin: begin, End: end, Outcome: "answered"}
	}
	first := swap(0, 1, 0, 10, "answered")
	for _, each := range []struct {
		name    string
		history []Call
		want    porcupine.CheckResult
	}{
		{"one after another", []Call{first, read(1, 11, 12), swap(1, 2, 13, 14, "answered")}, porcupine.Ok},
		{"a read during a swap", []Call{first, read(0, 5, 20)}, porcupine.Ok},
		{"a stale read", []Call{first, read(0, 11, 12)}, porcupine.Illegal},
		{"a lost update", []Call{first, swap(0, 2, 1, 9, "answered")}, porcupine.Illegal},
		{"a refused swap is seen", []Call{swap(0, 1, 0, 10, "refused"), read(1, 11, 12)}, porcupine.Illegal},
		{"an unanswered swap is never seen", []Call{swap(0, 1, 0, 10, "unknown"), read(0, 11, 12)}, porcupine.Ok},
		{"an unanswered swap happens late", []Call{swap(0, 1, 0, 10, "unknown"), read(0, 11, 12), read(1, 13, 14)}, porcupine.Ok},
		{"an unanswered swap is seen, then undone", []Call{swap(0, 1, 0, 10, "unknown"), read(1, 11, 12), read(0, 13, 14)}, porcupine.Illegal},
		{"a value is seen before its swap", []Call{read(1, 0, 1), swap(0, 1, 5, 10, "unknown")}, porcupine.Illegal},
		{"registers are separate", []Call{first, {Kind: "read", Key: 1, Begin: 11, End: 12, Outcome: "answered"}}, porcupine.Ok},
	} {
		if got := judge(each.history); got != each.want {
			t.Errorf("%s: got %s, want %s", each.name, got, each.want)
		}
	}
}
