package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

func (config Config) address() string {
	return net.JoinHostPort(config.Host, strconv.Itoa(config.Port))
}

// lookup returns the addresses of a name in a random order, as they come from a headless Service.
func lookup(host string) ([]string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	addresses, err := net.DefaultResolver.LookupHost(ctx, host)
	rand.Shuffle(len(addresses), func(i, j int) { addresses[i], addresses[j] = addresses[j], addresses[i] })
	return addresses, err
}

// dialer connects to one address of a name, with a time limit.
type dialer struct {
	// encryption is for drivers that leave TLS to their dialer.
	encryption *tls.Config
}

func (d dialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	addresses, err := lookup(host)
	if err != nil {
		return nil, err
	}
	plain := &net.Dialer{Timeout: 2 * time.Second}
	if d.encryption == nil {
		return plain.DialContext(ctx, network, net.JoinHostPort(addresses[0], port))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	connection, err := plain.DialContext(ctx, network, net.JoinHostPort(addresses[0], port))
	if err != nil {
		return nil, err
	}
	encrypted := tls.Client(connection, d.encryption)
	if err := encrypted.HandshakeContext(ctx); err != nil {
		connection.Close()
		return nil, err
	}
	return encrypted, nil
}

func (d dialer) Dial(network, address string) (net.Conn, error) {
	return d.DialContext(context.Background(), network, address)
}

// served is the serial number of the first certificate that a server has shown.
var served atomic.Pointer[string]

// encryption trusts the authority of the servers. It shows a certificate if the Secret has one.
func (config Config) encryption() *tls.Config {
	if config.Certificate == nil {
		return nil
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(config.Certificate["ca.crt"]))
	result := &tls.Config{RootCAs: roots, ServerName: cmp.Or(config.ServerName, "localhost"), VerifyConnection: func(state tls.ConnectionState) error {
		serial := fmt.Sprintf("%X", state.PeerCertificates[0].SerialNumber.Bytes())
		served.CompareAndSwap(nil, &serial)
		return nil
	}}
	if own, err := tls.X509KeyPair([]byte(config.Certificate["tls.crt"]), []byte(config.Certificate["tls.key"])); err == nil {
		result.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own, nil }
	}
	return result
}

// isServer says whether the host is the name of one pod, and not that of a Service.
func (config Config) isServer() bool {
	return strings.Contains(config.Host, ".")
}
