package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/redis/go-redis/v9"
)

// valkey has a set only: Sentinel promises no order of writes.
type valkey struct {
	config Config
	client *redis.Client
	// connection is always the same one, because WAITAOF is about the writes of its connection.
	connection *redis.Conn
}

func valkeyOptions(config Config) *redis.Options {
	return &redis.Options{
		Addr: config.address(), Password: config.Password, Dialer: dialer{config.encryption()}.DialContext,
		MaxRetries: -1, DialerRetries: 1, Protocol: 2, DisableIdentity: true, ReadTimeout: timeout,
	}
}

func openValkey(ctx context.Context, config Config) (Store, error) {
	if !config.isServer() {
		sentinel := redis.NewSentinelClient(valkeyOptions(config))
		defer sentinel.Close()
		primary, err := sentinel.GetMasterAddrByName(ctx, cmp.Or(config.Database, config.Set)).Result()
		if err != nil {
			return nil, err
		}
		config.Host = primary[0]
	}
	config.Port = 6379
	client := redis.NewClient(valkeyOptions(config))
	store := valkey{config, client, client.Conn()}
	if err := store.connection.Ping(ctx).Err(); err != nil {
		store.Close()
		return nil, err
	}
	return store, nil
}

func (v valkey) Prepare(context.Context, []int) error { return nil }

// Add counts as answered when the primary and a replica have the write on their disks.
func (v valkey) Add(ctx context.Context, element int, padding []byte) error {
	if err := v.connection.HSet(ctx, name, element, padding).Err(); err != nil {
		return err
	}
	counts, err := v.connection.Do(ctx, "WAITAOF", 1, 1, 4000).Int64Slice()
	if err == nil && (counts[0] == 0 || counts[1] == 0) {
		return fmt.Errorf("WAITAOF: %v", counts)
	}
	return err
}

func (v valkey) Elements(ctx context.Context) ([]int, error) {
	fields, err := v.connection.HKeys(ctx, name).Result()
	return numbers(fields, err)
}

func (v valkey) Leader(context.Context) (string, error) { return v.config.Host, nil }

func (v valkey) Close() { _ = errors.Join(v.connection.Close(), v.client.Close()) }

func numbers(texts []string, err error) ([]int, error) {
	result := make([]int, len(texts))
	for index := 0; err == nil && index < len(texts); index++ {
		result[index], err = strconv.Atoi(texts[index])
	}
	return result, err
}
