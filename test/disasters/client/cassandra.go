package main

import (
	"context"

	gocql "github.com/apache/cassandra-gocql-driver/v2"
)

// cassandra writes elements with LOCAL_QUORUM, and uses lightweight transactions for the registers.
type cassandra struct{ session *gocql.Session }

func openCassandra(_ context.Context, config Config) (Store, error) {
	addresses, err := lookup(config.Host)
	if err != nil {
		return nil, err
	}
	cluster := gocql.NewCluster(addresses[0])
	cluster.Port, cluster.ProtoVersion, cluster.NumConns, cluster.Consistency = config.Port, 4, 1, gocql.LocalQuorum
	cluster.Timeout, cluster.ConnectTimeout, cluster.Dialer = 4*timeout, timeout, dialer{config.encryption()}
	cluster.Authenticator = gocql.PasswordAuthenticator{Username: config.User, Password: config.Password}
	// One server coordinates all calls of a connection.
	cluster.HostFilter, cluster.DisableInitialHostLookup = gocql.WhiteListHostFilter(addresses[0]), true
	// To fill this cache, a new session waits up to 10 seconds for schema agreement (refreshSchemas in the driver).
	// Servers of two major versions do not agree, and a worker gives up sooner.
	cluster.Metadata.CacheMode = gocql.Disabled
	session, err := cluster.CreateSession()
	return cassandra{session}, err
}

func (c cassandra) Prepare(ctx context.Context, keys []int) error {
	for _, statement := range []string{
		"CREATE KEYSPACE IF NOT EXISTS " + name + " WITH replication = {'class': 'NetworkTopologyStrategy'}",
		"CREATE TABLE IF NOT EXISTS " + name + ".elements (element int PRIMARY KEY, padding blob)",
		"CREATE TABLE IF NOT EXISTS " + name + ".registers (id int PRIMARY KEY, value int)",
	} {
		if err := c.session.Query(statement).ExecContext(ctx); err != nil {
			return err
		}
	}
	for _, key := range keys {
		if _, err := c.session.Query("INSERT INTO "+name+".registers (id, value) VALUES (?, 0) IF NOT EXISTS", key).MapScanCASContext(ctx, object{}); err != nil {
			return err
		}
	}
	return nil
}

func (c cassandra) Add(ctx context.Context, element int, padding []byte) error {
	return c.session.Query("INSERT INTO "+name+".elements (element, padding) VALUES (?, ?)", element, padding).ExecContext(ctx)
}

func (c cassandra) Elements(ctx context.Context) ([]int, error) {
	rows := c.session.Query("SELECT element FROM " + name + ".elements").PageSize(200).IterContext(ctx)
	elements := []int{}
	for element := 0; rows.Scan(&element); {
		elements = append(elements, element)
	}
	return elements, rows.Close()
}

func (c cassandra) Read(ctx context.Context, key int) (found int, err error) {
	err = c.session.Query("SELECT value FROM "+name+".registers WHERE id = ?", key).Consistency(gocql.Serial).ScanContext(ctx, &found)
	return found, err
}

func (c cassandra) Swap(ctx context.Context, key, value int) (int, error) {
	found, err := c.Read(ctx, key)
	if err != nil {
		return 0, err
	}
	isDone, err := c.session.Query("UPDATE "+name+".registers SET value = ? WHERE id = ? IF value = ?", value, key, found).MapScanCASContext(ctx, object{})
	if err == nil && !isDone {
		err = errRefused
	}
	return found, err
}

func (c cassandra) Leader(context.Context) (string, error) { return "", nil }

func (c cassandra) Close() { c.session.Close() }
