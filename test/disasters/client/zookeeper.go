package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

type zookeeper struct {
	config     Config
	connection *zk.Conn
}

const zookeeperSet = "/" + name

func zookeeperKey(key int) string { return fmt.Sprintf("/%s-%d", name, key) }

func openZookeeper(ctx context.Context, config Config) (Store, error) {
	addresses, err := lookup(config.Host)
	if err != nil {
		return nil, err
	}
	config.Host = addresses[0]
	dial := func(network, address string, _ time.Duration) (net.Conn, error) {
		return dialer{config.encryption()}.Dial(network, address)
	}
	connection, events, err := zk.Connect([]string{config.address()}, 10*time.Second, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
	if err != nil {
		return nil, err
	}
	for {
		select {
		case event := <-events:
			if event.State == zk.StateHasSession {
				return zookeeper{config, connection}, nil
			}
		case <-ctx.Done():
			go connection.Close()
			return nil, errors.New("no session")
		}
	}
}

func (z zookeeper) create(path string, data []byte) error {
	_, err := z.connection.Create(path, data, zk.FlagPersistent, zk.WorldACL(zk.PermAll))
	return err
}

func (z zookeeper) Prepare(_ context.Context, keys []int) error {
	for _, path := range []string{zookeeperSet, zookeeperKey(keys[0]), zookeeperKey(keys[1])} {
		if err := z.create(path, []byte("0")); err != nil && !errors.Is(err, zk.ErrNodeExists) {
			return err
		}
	}
	return nil
}

func (z zookeeper) Add(_ context.Context, element int, padding []byte) error {
	return z.create(fmt.Sprintf("%s/%d", zookeeperSet, element), padding)
}

func (z zookeeper) Elements(context.Context) ([]int, error) {
	if _, err := z.connection.Sync(zookeeperSet); err != nil {
		return nil, err
	}
	children, _, err := z.connection.Children(zookeeperSet)
	return numbers(children, err)
}

// get asks its server to catch up with the leader first.
func (z zookeeper) get(key int) (value int, version int32, err error) {
	if _, err := z.connection.Sync(zookeeperKey(key)); err != nil {
		return 0, 0, err
	}
	data, state, err := z.connection.Get(zookeeperKey(key))
	if err != nil {
		return 0, 0, err
	}
	value, err = strconv.Atoi(string(data))
	return value, state.Version, err
}

func (z zookeeper) Read(_ context.Context, key int) (int, error) {
	value, _, err := z.get(key)
	return value, err
}

func (z zookeeper) Swap(_ context.Context, key, value int) (int, error) {
	found, version, err := z.get(key)
	if err == nil {
		_, err = z.connection.Set(zookeeperKey(key), []byte(strconv.Itoa(value)), version)
	}
	if errors.Is(err, zk.ErrBadVersion) {
		err = errRefused
	}
	return found, err
}

func (z zookeeper) Leader(ctx context.Context) (string, error) {
	addresses, err := lookup(z.config.Set + "-headless")
	for _, address := range addresses {
		server := z.config
		server.Host = address
		connection, err := dialer{server.encryption()}.DialContext(ctx, "tcp", server.address())
		if err != nil {
			continue
		}
		_ = connection.SetDeadline(time.Now().Add(timeout))
		_, _ = io.WriteString(connection, "srvr")
		answer, _ := io.ReadAll(connection)
		connection.Close()
		if strings.Contains(string(answer), "Mode: leader") {
			return address, nil
		}
	}
	return "", errors.Join(err, errors.New("there is no leader"))
}

func (z zookeeper) Close() { z.connection.Close() }
