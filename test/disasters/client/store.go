package main

import (
	"context"
	"errors"
	"fmt"
)

// name is that of the table, stream or queue. A server that has it on its volume was given data.
const name = "disasters"

// Store is a connection to a database that keeps a set of numbers.
type Store interface {
	// Prepare can be repeated. New registers have the value 0.
	Prepare(ctx context.Context, keys []int) error
	Add(ctx context.Context, element int, padding []byte) error
	Elements(ctx context.Context) ([]int, error)
	// Leader returns a host name or an address, or nothing if all servers are equal.
	Leader(ctx context.Context) (string, error)
	Close()
}

// Registers is a Store that can change a value on a condition.
type Registers interface {
	Read(ctx context.Context, key int) (int, error)
	// Swap reads a register and replaces its value, as one step. It returns the earlier value.
	Swap(ctx context.Context, key, value int) (int, error)
}

// Terms is a Store that tells which of its successive primaries has answered.
type Terms interface {
	// AddInTerm is Add. It returns a number that grows with each promotion.
	AddInTerm(ctx context.Context, element int, padding []byte) (int, error)
}

// Queue is a Store whose elements are messages for consumers.
type Queue interface {
	// Take returns the first message that no consumer has acknowledged.
	Take(ctx context.Context) (int, error)
}

// errRefused says that a write did not happen, such as a swap of a register that another client has changed.
var errRefused = errors.New("refused")

func open(ctx context.Context, config Config) (Store, error) {
	opener, ok := map[string]func(context.Context, Config) (Store, error){
		"cassandra":     openCassandra,
		"elasticsearch": openSearch,
		"etcd":          openEtcd,
		"kafka":         openKafka,
		"mariadb":       openMysql,
		"mongodb":       openMongodb,
		"mysql":         openMysql,
		"nats":          openNats,
		"opensearch":    openSearch,
		"postgresql":    openPostgresql,
		"rabbitmq":      openRabbitmq,
		"valkey":        openValkey,
		"zookeeper":     openZookeeper,
	}[config.Engine]
	if !ok {
		return nil, fmt.Errorf("unknown engine %q", config.Engine)
	}
	return opener(ctx, config)
}
