// The client of the disaster suite. It uses a database through the usual driver of its engine, and judges histories.
//
//	prepare   creates the table, stream or queue, and the registers of a history
//	record    calls the database until SIGTERM, and prints each call
//	elements  prints the elements of the set
//	leader    prints the host name of the leader
//	take      receives a message, prints its number, and ends without acknowledging it
//	served    prints the serial number of the certificate that a server shows
//	check     judges the registers in the history on standard input
//	watch     prints the processes that have a password in their arguments, until SIGTERM
//
// The variable CLIENT has a Config in JSON.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// Config says where the database is, and what to do with it. See client.ts.
type Config struct {
	Engine   string
	Set      string
	Host     string
	Port     int
	User     string
	Password string
	// Database is that of PostgreSQL, if it is not `orders`, or the name of Valkey's primary, if it is not Set.
	Database string
	// Certificate has the files of a Secret of cert-manager. Without it, connections are not encrypted.
	Certificate map[string]string
	// ServerName has to be in the certificate of the server. The default is `localhost`.
	ServerName string
	// History numbers the histories of a cluster. Each has its own registers and values.
	History int
	// Hosts has the host of each worker.
	Hosts []string
	Seed  uint64
	// Pause is the mean time between two calls of a worker, in milliseconds.
	Pause int
	// Padding is the number of random bytes that are stored with each element.
	Padding int
	// Unlocked leaves out the FOR UPDATE of a swap in SQL.
	Unlocked bool
}

func main() {
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(command string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	switch command {
	case "check":
		return check(os.Stdin)
	case "watch":
		return watch(ctx)
	}
	var config Config
	if err := json.Unmarshal([]byte(os.Getenv("CLIENT")), &config); err != nil {
		return err
	}
	if command == "record" {
		record(ctx, config)
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, 40*time.Second)
	defer cancel()
	store, err := open(ctx, config)
	if err != nil {
		return err
	}
	switch command {
	case "prepare":
		return store.Prepare(ctx, keysOf(config.History))
	case "elements":
		return emit(store.Elements(ctx))
	case "leader":
		return emit(store.Leader(ctx))
	case "take":
		return emit(store.(Queue).Take(ctx))
	case "served":
		// A driver may connect only for its first call. The handshake is enough, so the answer does not matter.
		_, err := store.Leader(ctx)
		if serial := served.Load(); serial != nil {
			return emit(serial, nil)
		}
		return fmt.Errorf("no certificate was shown: %w", err)
	}
	return fmt.Errorf("unknown command %q", command)
}

func emit(value any, err error) error {
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(value)
}
