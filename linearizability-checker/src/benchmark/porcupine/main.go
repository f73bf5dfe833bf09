// Checks one history with porcupine, for comparison: `porcupine FILE NANOSECONDS KIB RUNS_MAX RUNS_NANOSECONDS`.
// PorcupineHistoryFile.java writes FILE. Prints the verdict, the nanoseconds of a run (the mean of the later half) and the peak of
// resident memory in KiB, separated by tabs. Time is the processor time of the process, so other load on the machine does not count.
// A run that uses more than NANOSECONDS or KIB is stopped: its verdict is "Unended", and its time is a lower bound.
// `porcupine FILE` checks one of porcupine's key-value files instead, and exits with 1 unless it is linearizable.
package main

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/anishathalye/porcupine"
)

const absent = math.MinInt64

const (
	read = iota
	write
	compareAndSet
)

const (
	ok = iota
	refused
	unknown
)

// One operation of the file, in its order; big-endian.
type record struct {
	Client, Function, Outcome, Key, From, To, Call, Return int64
}

// An operation of unknown outcome stays open to the end, and its step accepts any state, as porcupine requires.
var model = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		byKey := map[int64][]porcupine.Operation{}
		for _, op := range history {
			key := op.Input.(*record).Key
			byKey[key] = append(byKey[key], op)
		}
		parts := make([][]porcupine.Operation, 0, len(byKey))
		for _, part := range byKey {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return int64(absent) },
	Step: func(state, in, _ any) (bool, any) {
		s, op := state.(int64), in.(*record)
		switch op.Function {
		case read:
			return op.From == s, s
		case write:
			return true, op.To
		}
		matches := s == op.From
		if op.Outcome != unknown && matches != (op.Outcome == ok) {
			return false, s
		}
		if matches {
			return true, op.To
		}
		return true, s
	},
	Hash: func(state any) uint64 { return uint64(state.(int64)) * 0x9E3779B97F4A7C15 },
}

func main() {
	if len(os.Args) == 2 {
		if !checkKeyValue(os.Args[1]) {
			os.Exit(1)
		}
		return
	}
	if len(os.Args) != 6 {
		fmt.Fprintln(os.Stderr, "usage: porcupine FILE [NANOSECONDS KIB RUNS_MAX RUNS_NANOSECONDS]")
		os.Exit(3)
	}
	var limits [4]int64
	for i := range limits {
		limits[i] = must(strconv.ParseInt(os.Args[2+i], 10, 64))
	}
	history := must(load(os.Args[1]))
	started := make([]int64, 1, 1+limits[2]) // processor time at the start of each run
	started[0] = processorTime()
	var running atomic.Value
	running.Store(started[0])
	go watch(&running, limits[0], limits[1])
	verdict := porcupine.Unknown
	for runs := int64(0); runs == 0 || runs < limits[2] && started[runs]-started[0] < limits[3]; runs++ {
		verdict = porcupine.CheckOperationsTimeout(model, history, 0)
		now := processorTime()
		started = append(started, now)
		running.Store(now)
	}
	last := len(started) - 1
	report(string(verdict), (started[last]-started[last/2])/int64(last-last/2))
}

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(3)
	}
	return value
}

// Stops the process when the current run exceeds a limit.
func watch(running *atomic.Value, nanoseconds, kib int64) {
	for {
		time.Sleep(10 * time.Millisecond)
		if spent := processorTime() - running.Load().(int64); spent > nanoseconds || peak() > kib {
			report("Unended", spent)
			os.Exit(0)
		}
	}
}

func report(verdict string, nanoseconds int64) {
	fmt.Printf("%s\t%d\t%d\n", verdict, nanoseconds, peak())
}

// The processor time of this process in nanoseconds.
func processorTime() int64 {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return usage.Utime.Nano() + usage.Stime.Nano()
}

// The peak of resident memory in KiB. Getrusage would include the peak of the process that started this one.
func peak() int64 {
	status, _ := os.ReadFile("/proc/self/status")
	var kib int64
	if _, after, found := strings.Cut(string(status), "VmHWM:"); found {
		_, _ = fmt.Sscan(after, &kib)
	}
	return kib
}

func load(name string) ([]porcupine.Operation, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	in := bufio.NewReaderSize(file, 1<<16)
	var history []porcupine.Operation
	for {
		op := new(record)
		if err := binary.Read(in, binary.BigEndian, op); errors.Is(err, io.EOF) {
			return history, nil
		} else if err != nil {
			return nil, err
		}
		if op.Outcome == unknown && op.Function == read {
			continue // a read without a result has no effect on the verdict
		}
		history = append(history, porcupine.Operation{
			ClientId: int(op.Client), Input: op, Call: op.Call, Output: nil, Return: op.Return})
	}
}
