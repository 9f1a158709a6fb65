// Package nats lets derrno recognize the errors of nats.go. Import it for its side effect.
package nats

import (
	"strings"

	"derrno/internal/table"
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
	known, isKnown := messages[e.Text]
	text, hasPrefix := strings.CutPrefix(e.Text, "nats: ")
	switch {
	case e.Type == "APIError": // each JetStream API has its own type with these fields
		field := e.Value.FieldByName
		code := jetstreamTable.Code(int32(field("ErrorCode").Uint()), 0)
		if status := field("Code").Int(); status >= 400 && status <= 599 {
			code.Context = uint16(status)
		}
		if code.Native == 0 { // a publish reports an error from Raft without its number
			return jetstreamTable.ByText(raftGeneral, field("Description").String(), code)
		}
		return jetstreamTable.ByText(code.Native, field("Description").String(), code)
	case e.Type == "ErrConsumerSequenceMismatch":
		return natsTable.Code(sequenceMismatch, 0)
	case e.Type == "natsProtoErr": // the server refused the connection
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
