module tls

go 1.27
