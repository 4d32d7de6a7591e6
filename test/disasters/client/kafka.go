package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// kafka has a topic with one partition, and with as many copies as the servers choose. Its producer waits for all.
type kafka struct {
	config Config
	client *kgo.Client
}

func kafkaClient(config Config, more ...kgo.Opt) (*kgo.Client, error) {
	settings := append(more, kgo.SeedBrokers(config.address()), kgo.Dialer(dialer{config.encryption()}.DialContext), kgo.ProducerLinger(0), kgo.MetadataMinAge(500*time.Millisecond))
	if config.User != "" {
		settings = append(settings, kgo.SASL(scram.Auth{User: config.User, Pass: config.Password}.AsSha512Mechanism()))
	}
	return kgo.NewClient(settings...)
}

func openKafka(ctx context.Context, config Config) (Store, error) {
	client, err := kafkaClient(config)
	if err != nil {
		return nil, err
	}
	if err := client.Ping(ctx); err != nil {
		client.Close()
		return nil, err
	}
	return kafka{config, client}, nil
}

func (k kafka) Prepare(ctx context.Context, _ []int) error {
	_, err := kadm.NewClient(k.client).CreateTopic(ctx, 1, -1, nil, name)
	if errors.Is(err, kerr.TopicAlreadyExists) {
		return nil
	}
	return err
}

func (k kafka) Add(ctx context.Context, element int, padding []byte) error {
	return k.client.ProduceSync(ctx, &kgo.Record{Topic: name, Key: []byte(strconv.Itoa(element)), Value: padding}).FirstErr()
}

func (k kafka) Elements(ctx context.Context) ([]int, error) {
	offsets, err := kadm.NewClient(k.client).ListEndOffsets(ctx, name)
	if err = errors.Join(err, offsets.Error()); err != nil {
		return nil, err
	}
	end, _ := offsets.Lookup(name, 0)
	consumer, err := kafkaClient(k.config, kgo.ConsumeTopics(name))
	if err != nil {
		return nil, err
	}
	defer consumer.Close()
	var elements []string
	for next := int64(0); next < end.Offset; {
		fetches := consumer.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, err
		}
		for _, record := range fetches.Records() {
			elements, next = append(elements, string(record.Key)), record.Offset+1
		}
	}
	return numbers(elements, nil)
}

// Take has a static id, so the group need not wait for the session of the consumer that crashed.
func (k kafka) Take(ctx context.Context) (int, error) {
	consumer, err := kafkaClient(k.config, kgo.ConsumeTopics(name), kgo.ConsumerGroup(name), kgo.InstanceID(name), kgo.DisableAutoCommit())
	if err != nil {
		return 0, err
	}
	fetches := consumer.PollRecords(ctx, 1)
	if fetches.NumRecords() == 0 {
		return 0, fmt.Errorf("no record came: %w", fetches.Err())
	}
	return strconv.Atoi(string(fetches.Records()[0].Key))
}

// Leader is that of the partition.
func (k kafka) Leader(ctx context.Context) (string, error) {
	metadata, err := kadm.NewClient(k.client).Metadata(ctx, name)
	for _, broker := range metadata.Brokers {
		if partition, ok := metadata.Topics[name].Partitions[0]; ok && broker.NodeID == partition.Leader {
			return broker.Host, nil
		}
	}
	return "", errors.Join(err, errors.New("the partition has no leader"))
}

func (k kafka) Close() { k.client.Close() }
