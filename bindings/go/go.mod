module example.com/derrno/bindings/go

go 1.23
