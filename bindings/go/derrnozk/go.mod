module example.com/derrno/bindings/go/derrnozk

go 1.23

require (
	example.com/derrno/bindings/go v0.1.0
	github.com/go-zookeeper/zk v1.0.4
)

replace example.com/derrno/bindings/go => ../
