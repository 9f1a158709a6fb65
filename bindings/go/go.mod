module derrno

go 1.21
