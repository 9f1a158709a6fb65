"""The string values of verdict fields, operations and stop reasons. A test keeps them consistent
with the Rust crate.
"""

from typing import Literal, TypeAlias

Family: TypeAlias = Literal[
    "access", "capacity", "cluster", "fault", "link", "none", "request", "state"
]
Kind: TypeAlias = Literal[
    "ok",
    "unknown",
    "invalid_argument",
    "out_of_range",
    "too_large",
    "misuse",
    "constraint",
    "unsupported",
    "unauthenticated",
    "permission_denied",
    "tls",
    "not_found",
    "already_exists",
    "failed_precondition",
    "read_only",
    "conflict",
    "busy",
    "aborted",
    "fenced",
    "out_of_sequence",
    "session_expired",
    "stale_metadata",
    "not_leader",
    "no_leader",
    "leadership_lost",
    "no_quorum",
    "unavailable",
    "connection_lost",
    "closed",
    "timeout",
    "cancelled",
    "throttled",
    "quota_exceeded",
    "exhausted",
    "io",
    "corrupt",
    "protocol",
    "internal",
]
Advice: TypeAlias = Literal[
    "none",
    "retry_now",
    "backoff",
    "refresh",
    "reconnect",
    "redo",
    "fix_request",
    "fix_config",
    "stop",
    "continue",
]
Effect: TypeAlias = Literal["none", "not_applied", "maybe_applied", "applied"]
Severity: TypeAlias = Literal["info", "warning", "error", "fatal"]
Origin: TypeAlias = Literal[
    "unknown", "client", "transport", "server", "storage", "cluster", "application", "host"
]
Lost: TypeAlias = Literal[
    "nothing", "statement", "transaction", "link", "session", "handle", "node"
]
Operation: TypeAlias = Literal[
    "read", "single_write", "idempotent", "unique", "transaction", "several_steps"
]
StopReason: TypeAlias = Literal[
    "not_retryable",
    "unlisted",
    "not_idempotent",
    "deadline",
    "pushback",
    "session_lost",
    "cancelled",
    "misuse",
    "conflict",
    "invalid_options",
    "dedup_window",
    "budget",
]
