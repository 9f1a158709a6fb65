// Package nats lets derrno recognize the errors of nats.go. Import it for its side effect.
package nats

import (
	"strings"

	"example.com/derrno/bindings/go/internal/table"
)

const (
	client           = "github.com/nats-io/nats.go"
	sequenceMismatch = 35    // NATS_MISMATCH
	raftGeneral      = 10041 // JSRaftGeneralErrF
	pullConflict     = 409
)

func read(e table.Error) (none table.Match) {
	if e.Package != "errors" && !strings.HasPrefix(e.Package, client) {
		return none
	}
	if e.Name == "APIError" { // each JetStream API has its own type with these fields
		code := jetstreamTable.Code(int32(e.Field("ErrorCode").Uint()), 0)
		if status := e.Field("Code").Int(); status >= 400 && status <= 599 {
			code.Context = uint16(status)
		}
		if code.Native == 0 { // a publish reports an error from Raft without its number
			return jetstreamTable.ByText(raftGeneral, e.Field("Description").String(), code)
		}
		return jetstreamTable.ByText(code.Native, e.Field("Description").String(), code)
	}
	message := e.Err.Error()
	known, isKnown := messages[message]
	text, hasPrefix := strings.CutPrefix(message, "nats: ")
	switch {
	case e.Name == "ErrConsumerSequenceMismatch":
		return natsTable.Code(sequenceMismatch, 0)
	case e.Name == "natsProtoErr": // the server refused the connection
		code := natsErrTable.ByText(0, text, none)
		code.Unsent = true
		return code
	case strings.HasSuffix(text, " not supported by nats-server"):
		// The client notices this only after it has created the stream or consumer.
		return known.Doubting(table.DoubtUnknown)
	case text == "bucket not found": // can stand for the server's "stream not found"
		return known.Doubting(table.DoubtOtherReplica)
	case isKnown || !hasPrefix:
		return known
	}
	// These wordings have placeholders, which could hide the text of a second error.
	code := natsErrTable.ByText(0, text, natsStatusTable.ByText(pullConflict, text, none))
	return code.Doubting(table.DoubtUnknown)
}
