// Package jetstream stands in for the package of nats.go.
package jetstream

type APIError struct {
	Code        int
	ErrorCode   uint16
	Description string
}

func (e *APIError) Error() string { return e.Description }
