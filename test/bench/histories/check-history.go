// Checks histories in JSON Lines with Porcupine, and prints the verdict of each file.
// Usage: check-history register|counter|queue|texts FILE...
package main

import (
	"encoding/json"
	"fmt"
	"hash/maphash"
	"log"
	"os"

	"github.com/anishathalye/porcupine"
)

type entry struct {
	Process int
	Type    string
	F       string
	Key     string
	Value   any
}

// step applies a call, and returns the next state and whether the recorded completion fits. A call of type info fits any response.
type step func(state any, call, end *entry) (any, bool)

func returns(end *entry, value any) bool { return end.Type == "info" || end.Value == value }

func register(state any, call, end *entry) (any, bool) {
	switch call.F {
	case "read":
		return state, returns(end, state)
	case "write":
		return call.Value, true
	}
	if pair := call.Value.([]any); pair[0] == state {
		return pair[1], true
	}
	return state, end.Type == "info"
}

func counter(state any, call, end *entry) (any, bool) {
	if call.F == "read" {
		return state, returns(end, state)
	}
	return state.(float64) + call.Value.(float64), true
}

// The state of a queue is a string with one character for each item, which is quick to compare and to hash.
func queue(state any, call, end *entry) (any, bool) {
	items := state.(string)
	if call.F == "enqueue" {
		return items + string(rune(call.Value.(float64))), true
	}
	for _, head := range items {
		return items[len(string(head)):], returns(end, float64(head))
	}
	return state, returns(end, nil)
}

func texts(state any, call, end *entry) (any, bool) {
	switch call.F {
	case "get":
		return state, returns(end, state)
	case "put":
		return call.Value, true
	}
	return state.(string) + call.Value.(string), true
}

func modelOf(initial any, apply step) porcupine.Model {
	seed := maphash.MakeSeed()
	return porcupine.Model{
		Init: func() any { return initial },
		Step: func(state, call, end any) (bool, any) {
			next, fits := apply(state, call.(*entry), end.(*entry))
			return fits, next
		},
		Hash:      func(state any) uint64 { return maphash.Comparable(seed, state) },
		Partition: byKey,
	}
}

func byKey(history []porcupine.Operation) (partitions [][]porcupine.Operation) {
	groups := map[string][]porcupine.Operation{}
	for _, operation := range history {
		key := operation.Input.(*entry).Key
		groups[key] = append(groups[key], operation)
	}
	for _, group := range groups {
		partitions = append(partitions, group)
	}
	return partitions
}

// read follows the conventions of Holds: a failed call had no effect, and one without a response may take effect at any later time.
func read(path string) (history []porcupine.Operation) {
	file, err := os.Open(path)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	var all []*porcupine.Operation
	running := map[int]*porcupine.Operation{}
	for time, decoder := int64(0), json.NewDecoder(file); decoder.More(); time++ {
		line := new(entry)
		if err := decoder.Decode(line); err != nil {
			log.Fatal(err)
		}
		if line.Type == "invoke" {
			running[line.Process] = &porcupine.Operation{Input: line, Call: time, Output: &entry{Type: "info"}, Return: 1 << 62}
			all = append(all, running[line.Process])
		} else if line.Type != "info" {
			running[line.Process].Output, running[line.Process].Return = line, time
		}
	}
	for _, operation := range all {
		if operation.Output.(*entry).Type != "fail" {
			history = append(history, *operation)
		}
	}
	return history
}

func main() {
	model := map[string]porcupine.Model{
		"register": modelOf(nil, register),
		"counter":  modelOf(0.0, counter),
		"queue":    modelOf("", queue),
		"texts":    modelOf("", texts),
	}[os.Args[1]]
	for _, path := range os.Args[2:] {
		if porcupine.CheckOperations(model, read(path)) {
			fmt.Println("HOLDS")
		} else {
			fmt.Println("VIOLATED")
		}
	}
}
