// derrno recognizes an error by the path of its package. This name gives the stand-ins in the
// subdirectories the paths of the real clients, so the benchmark needs no download.
module github.com

go 1.23

require example.com/derrno/bindings/go v0.0.0

replace example.com/derrno/bindings/go => ../../bindings/go
