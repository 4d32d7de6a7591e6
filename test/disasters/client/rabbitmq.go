package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// rabbitmq has a queue that is declared without arguments, as most applications do it.
type rabbitmq struct {
	config     Config
	connection *amqp.Connection
	channel    *amqp.Channel
}

func openRabbitmq(_ context.Context, config Config) (Store, error) {
	// The dialer encrypts the connection.
	address := url.URL{Scheme: "amqp", User: url.UserPassword(config.User, config.Password), Host: config.address()}
	connection, err := amqp.DialConfig(address.String(), amqp.Config{Dial: dialer{config.encryption()}.Dial, Heartbeat: 10 * time.Second})
	if err != nil {
		return nil, err
	}
	store := rabbitmq{config: config, connection: connection}
	if store.channel, err = connection.Channel(); err == nil {
		err = store.channel.Confirm(false)
	}
	if err != nil {
		store.Close()
		return nil, err
	}
	return store, nil
}

func (r rabbitmq) Prepare(context.Context, []int) error {
	_, err := r.channel.QueueDeclare(name, true, false, false, false, nil)
	return err
}

func (r rabbitmq) Add(ctx context.Context, element int, padding []byte) error {
	message := amqp.Publishing{DeliveryMode: amqp.Persistent, MessageId: strconv.Itoa(element), Body: padding}
	confirmation, err := r.channel.PublishWithDeferredConfirmWithContext(ctx, "", name, true, false, message)
	if err != nil {
		return err
	}
	isConfirmed, err := confirmation.WaitContext(ctx)
	if err == nil && !isConfirmed {
		return errors.New("the message was not confirmed")
	}
	return err
}

// Elements acknowledges nothing, so the messages return to the queue.
func (r rabbitmq) Elements(ctx context.Context) ([]int, error) {
	var elements []string
	// A quorum queue gives one consumer this many messages at most.
	const prefetch = 2000
	for count := 0; ; count++ {
		deliveries, err := r.channel.Consume(name, fmt.Sprint(count), false, false, false, false, nil)
		if err != nil {
			return nil, err
		}
		before := len(elements)
		for isWaiting := true; isWaiting && len(elements) < before+prefetch; {
			select {
			case delivery, isOpen := <-deliveries:
				if !isOpen {
					return nil, errors.New("the consumer was closed")
				}
				elements = append(elements, delivery.MessageId)
			case <-time.After(2 * time.Second):
				isWaiting = false
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
		if len(elements) == before {
			return numbers(elements, r.connection.Close())
		}
	}
}

func (r rabbitmq) Take(context.Context) (int, error) {
	if err := r.channel.Qos(1, 0, false); err != nil {
		return 0, err
	}
	deliveries, err := r.channel.Consume(name, "", false, false, false, false, nil)
	if err != nil {
		return 0, err
	}
	select {
	case delivery := <-deliveries:
		return strconv.Atoi(delivery.MessageId)
	case <-time.After(timeout):
		return 0, errors.New("no message came")
	}
}

func (r rabbitmq) Leader(ctx context.Context) (string, error) {
	management := r.config
	management.Host, management.Port = r.config.Set+"-management", 15672
	var queue struct{ Leader string }
	if err := newAPI(management).request(ctx, "GET", "api/queues/%2f/"+name, nil, &queue); err != nil {
		return "", err
	}
	host, hasLeader := strings.CutPrefix(queue.Leader, "rabbit@")
	if !hasLeader {
		return "", errors.New("the queue has no leader")
	}
	return host, nil
}

func (r rabbitmq) Close() { _ = r.connection.CloseDeadline(time.Now().Add(time.Second)) }
