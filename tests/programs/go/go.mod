// The live tests of bindings/go. tests/suites/live/go.rs starts their servers, and replaces this file
// with one that has the clients pinned in tests/setup/go.
module live

go 1.26.0
