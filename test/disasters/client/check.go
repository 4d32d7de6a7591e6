package main

import (
	"encoding/json"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

// Verdict has the results of Porcupine: Ok, Illegal, or Unknown if it ran out of time.
type Verdict struct {
	// Swaps judges the swaps alone. A lost update or a lost swap is Illegal.
	Swaps porcupine.CheckResult `json:"swaps"`
	// All judges the reads too. A stale read is Illegal.
	All porcupine.CheckResult `json:"all"`
}

// register is the sequential specification that a history has to be linearizable for.
var register = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		byKey := map[int][]porcupine.Operation{}
		for _, operation := range history {
			key := operation.Input.(Call).Key
			byKey[key] = append(byKey[key], operation)
		}
		return slices.Collect(maps.Values(byKey))
	},
	Init: func() any { return 0 },
	Step: func(state, input, _ any) (bool, any) {
		call := input.(Call)
		if call.Kind == "read" {
			return call.Found == state, state
		}
		// A swap without an answer has replaced whatever was there.
		return call.Outcome == "unknown" || call.Found == state, call.Value
	},
}

func check(input io.Reader) error {
	var history []Call
	if err := json.NewDecoder(input).Decode(&history); err != nil {
		return err
	}
	swaps := slices.DeleteFunc(slices.Clone(history), func(call Call) bool { return call.Kind == "read" })
	return emit(Verdict{Swaps: judge(swaps), All: judge(history)}, nil)
}

// judge leaves out a swap without an answer if nobody has seen its value, and otherwise ends it when somebody first
// has. Values are unique, so neither changes the result. Each call that stayed open would double the search.
func judge(history []Call) porcupine.CheckResult {
	seen := map[int]int64{}
	for _, call := range history {
		if first, ok := seen[call.Found]; call.Kind != "add" && call.Outcome == "answered" && (!ok || call.End < first) {
			seen[call.Found] = call.End
		}
	}
	var operations []porcupine.Operation
	for _, call := range history {
		end, wasSeen := seen[call.Value]
		switch {
		case call.Kind == "add":
		case call.Outcome == "answered":
			operations = append(operations, porcupine.Operation{Input: call, Call: call.Begin, Return: call.End})
		case call.Outcome == "unknown" && call.Kind == "swap" && wasSeen:
			operations = append(operations, porcupine.Operation{Input: call, Call: call.Begin, Return: max(end, call.Begin)})
		}
	}
	if len(operations) == 0 {
		return porcupine.Ok
	}
	return porcupine.CheckOperationsTimeout(register, operations, time.Minute)
}
