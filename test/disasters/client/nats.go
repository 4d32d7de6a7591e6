package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// natsStore has a stream with a subject for each element, and one with a subject for each register.
type natsStore struct{ jetstream.JetStream }

const natsRegisters = name + "-registers"

func natsKey(key int) string { return fmt.Sprintf("%s.%d", natsRegisters, key) }

func openNats(_ context.Context, config Config) (Store, error) {
	settings := []nats.Option{nats.UserInfo(config.User, config.Password), nats.SetCustomDialer(dialer{}), nats.SkipHostLookup(), nats.NoReconnect(), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {})}
	if encryption := config.encryption(); encryption != nil {
		settings = append(settings, nats.Secure(encryption))
	}
	connection, err := nats.Connect(config.address(), settings...)
	if err != nil {
		return nil, err
	}
	streams, err := jetstream.New(connection)
	return natsStore{streams}, err
}

func (n natsStore) Prepare(ctx context.Context, keys []int) error {
	// A request that arrives during an election gets no answer.
	ctx, cancel := context.WithTimeout(ctx, 2*timeout)
	defer cancel()
	for _, stream := range []string{name, natsRegisters} {
		if _, err := n.CreateStream(ctx, jetstream.StreamConfig{Name: stream, Subjects: []string{stream + ".*"}, Replicas: 3}); err != nil {
			return err
		}
	}
	for _, key := range keys {
		if err := n.publishAfter(ctx, key, 0, 0); err != nil && !errors.Is(err, errRefused) {
			return err
		}
	}
	return nil
}

func (n natsStore) publishAfter(ctx context.Context, key, value int, sequence uint64) error {
	_, err := n.Publish(ctx, natsKey(key), []byte(strconv.Itoa(value)), jetstream.WithExpectLastSequencePerSubject(sequence))
	// 10164: another message for this subject is under way.
	var answer *jetstream.APIError
	if errors.As(err, &answer) && (answer.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequence || answer.ErrorCode == 10164) {
		return errRefused
	}
	return err
}

func (n natsStore) Add(ctx context.Context, element int, padding []byte) error {
	_, err := n.Publish(ctx, fmt.Sprintf("%s.%d", name, element), padding)
	return err
}

func (n natsStore) information(ctx context.Context) (*jetstream.StreamInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*timeout)
	defer cancel()
	stream, err := n.Stream(ctx, name)
	if err != nil {
		return nil, err
	}
	information, err := stream.Info(ctx, jetstream.WithSubjectFilter(">"))
	if err == nil && information.Cluster.Leader == "" {
		err = errors.New("the stream has no leader")
	}
	return information, err
}

func (n natsStore) Elements(ctx context.Context) ([]int, error) {
	information, err := n.information(ctx)
	if err != nil {
		return nil, err
	}
	var elements []string
	for subject := range information.State.Subjects {
		elements = append(elements, strings.TrimPrefix(subject, name+"."))
	}
	return numbers(elements, nil)
}

// last asks the leader of the stream, because the stream does not allow direct reads.
func (n natsStore) last(ctx context.Context, key int) (value int, sequence uint64, err error) {
	stream, err := n.Stream(ctx, natsRegisters)
	if err != nil {
		return 0, 0, err
	}
	message, err := stream.GetLastMsgForSubject(ctx, natsKey(key))
	if err != nil {
		return 0, 0, err
	}
	value, err = strconv.Atoi(string(message.Data))
	return value, message.Sequence, err
}

func (n natsStore) Read(ctx context.Context, key int) (int, error) {
	value, _, err := n.last(ctx, key)
	return value, err
}

func (n natsStore) Swap(ctx context.Context, key, value int) (int, error) {
	found, sequence, err := n.last(ctx, key)
	if err != nil {
		return 0, err
	}
	return found, n.publishAfter(ctx, key, value, sequence)
}

func (n natsStore) Take(ctx context.Context) (int, error) {
	consumer, err := n.CreateOrUpdateConsumer(ctx, name, jetstream.ConsumerConfig{Durable: name, AckWait: 300 * time.Millisecond, MaxAckPending: 1})
	if err != nil {
		return 0, err
	}
	message, err := consumer.Next(jetstream.FetchMaxWait(timeout))
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(strings.TrimPrefix(message.Subject(), name+"."))
}

func (n natsStore) Leader(ctx context.Context) (string, error) {
	information, err := n.information(ctx)
	if err != nil {
		return "", err
	}
	return information.Cluster.Leader, nil
}

func (n natsStore) Close() { n.Conn().Close() }
