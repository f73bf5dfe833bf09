package main

import (
	"bufio"
	"hash/maphash"
	"os"
	"regexp"
	"strconv"

	"github.com/anishathalye/porcupine"
)

// One line of porcupine's key-value files. Its own tests read them with regular expressions too.
var line = regexp.MustCompile(`^\{:process (\d+), :type :(\w+), :f :(\w+), :key "([^"]*)", :value (?:nil|"(.*)")\}`)

type keyValueCall struct{ function, key, value string }

var seed = maphash.MakeSeed()

var keyValueModel = porcupine.Model{
	PartitionEvent: func(history []porcupine.Event) [][]porcupine.Event {
		var parts [][]porcupine.Event
		partOfKey, partOfCall := map[string]int{}, map[int]int{}
		for _, event := range history {
			if call, isCall := event.Value.(keyValueCall); isCall {
				if _, known := partOfKey[call.key]; !known {
					partOfKey[call.key] = len(parts)
					parts = append(parts, nil)
				}
				partOfCall[event.Id] = partOfKey[call.key]
			}
			part := partOfCall[event.Id]
			parts[part] = append(parts[part], event)
		}
		return parts
	},
	Init: func() any { return "" },
	Step: func(state, in, out any) (bool, any) {
		switch call := in.(keyValueCall); call.function {
		case "get":
			return out == state, state
		case "put":
			return true, call.value
		default:
			return true, state.(string) + call.value
		}
	},
	Hash: func(state any) uint64 { return maphash.String(seed, state.(string)) },
}

// Whether a key-value file, in which every call has returned, is linearizable.
func checkKeyValue(name string) bool {
	file := must(os.Open(name))
	defer file.Close()
	var history []porcupine.Event
	open := map[int]int{} // by client: the number of its call
	lines := bufio.NewScanner(file)
	for lines.Scan() {
		fields := line.FindStringSubmatch(lines.Text())
		client := must(strconv.Atoi(fields[1]))
		event := porcupine.Event{ClientId: client, Kind: porcupine.ReturnEvent, Value: fields[5], Id: open[client]}
		if fields[2] == "invoke" {
			open[client] = len(history)
			event.Kind, event.Value, event.Id = porcupine.CallEvent, keyValueCall{fields[3], fields[4], fields[5]}, len(history)
		}
		history = append(history, event)
	}
	return porcupine.CheckEvents(keyValueModel, must(history, lines.Err()))
}
