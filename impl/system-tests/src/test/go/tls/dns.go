package main

import (
	"encoding/binary"
	"net"
	"strings"
	"sync/atomic"
)

const typeA, typePTR, typeAAAA, headerBytes = 1, 12, 28, 12

var hasLaterRecords atomic.Bool

// serveDNS answers from the tables of records, in the network namespace of the test.
func serveDNS(server net.PacketConn) {
	query := make([]byte, 1500)
	for {
		_, client, err := server.ReadFrom(query)
		check(err)
		name, end := "", headerBytes
		for ; query[end] != 0; end += int(query[end]) + 1 {
			name += strings.ToLower(string(query[end+1:end+1+int(query[end])])) + "."
		}
		kind := query[end+2]
		answers, isKnown := lookUp(name, kind)
		flags := uint16(0x8580) // an authoritative response
		if !isKnown {
			flags |= 3 // no such name
		}
		response := binary.BigEndian.AppendUint16(append([]byte{}, query[:2]...), flags)
		response = append(append(response, 0, 1, 0, byte(len(answers)), 0, 0, 0, 0), query[headerBytes:end+5]...)
		for _, answer := range answers {
			// The name of the question, its type and class, no time to live, and the length of the data.
			response = append(response, 0xc0, headerBytes, 0, kind, 0, 1, 0, 0, 0, 0, 0, byte(len(answer)))
			response = append(response, answer...)
		}
		must(server.WriteTo(response, client))
	}
}

func lookUp(name string, kind byte) (answers [][]byte, isKnown bool) {
	addresses := addressRecords[name]
	if later := laterAddressRecords[name]; later != nil && hasLaterRecords.Load() {
		addresses = later
	}
	for _, text := range addresses {
		if address := net.ParseIP(text); address.To4() != nil && kind == typeA {
			answers = append(answers, address.To4())
		} else if address.To4() == nil && kind == typeAAAA {
			answers = append(answers, address)
		}
	}
	for _, target := range pointerRecords[name] {
		var labels []byte
		for label := range strings.SplitSeq(target, ".") {
			labels = append(append(labels, byte(len(label))), label...)
		}
		if kind == typePTR {
			answers = append(answers, labels)
		}
	}
	return answers, addresses != nil || pointerRecords[name] != nil
}
