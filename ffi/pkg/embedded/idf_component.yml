version: "@VERSION@"
description: "errno for distributed systems: every error code as one answer, retry, and a journal of errors"
license: "Apache-2.0 OR MIT"
dependencies:
  idf: ">=5.0"
