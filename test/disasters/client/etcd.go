package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
)

// etcd is used through its JSON gateway: https://etcd.io/docs/v3.6/dev-guide/api_grpc_gateway/
type etcd struct{ api }

type etcdRange struct{ Kvs []struct{ Key, Value []byte } }

const etcdSet = name + "/set/"

func openEtcd(_ context.Context, config Config) (Store, error) { return etcd{newAPI(config)}, nil }

func etcdKey(key int) []byte { return fmt.Appendf(nil, "%s/register/%d", name, key) }

func (e etcd) Prepare(ctx context.Context, keys []int) error {
	for _, key := range keys {
		absent := object{"key": etcdKey(key), "target": "VERSION", "version": 0}
		if _, err := e.putIf(ctx, absent, key, 0); err != nil {
			return err
		}
	}
	return nil
}

func (e etcd) putIf(ctx context.Context, condition object, key, value int) (bool, error) {
	var answer struct{ Succeeded bool }
	put := object{"requestPut": object{"key": etcdKey(key), "value": []byte(strconv.Itoa(value))}}
	err := e.request(ctx, "POST", "v3/kv/txn", object{"compare": []object{condition}, "success": []object{put}}, &answer)
	return answer.Succeeded, err
}

func (e etcd) Add(ctx context.Context, element int, padding []byte) error {
	return e.request(ctx, "POST", "v3/kv/put", object{"key": []byte(etcdSet + strconv.Itoa(element)), "value": padding}, nil)
}

func (e etcd) Elements(ctx context.Context) ([]int, error) {
	var answer etcdRange
	err := e.request(ctx, "POST", "v3/kv/range", object{"key": []byte(etcdSet), "range_end": []byte(etcdSet + ":"), "keys_only": true}, &answer)
	elements := []int{}
	for _, each := range answer.Kvs {
		element, _ := strconv.Atoi(string(each.Key[len(etcdSet):]))
		elements = append(elements, element)
	}
	return elements, err
}

func (e etcd) Read(ctx context.Context, key int) (int, error) {
	var answer etcdRange
	if err := e.request(ctx, "POST", "v3/kv/range", object{"key": etcdKey(key)}, &answer); err != nil {
		return 0, err
	}
	if len(answer.Kvs) == 0 {
		return 0, errors.New("there is no such register")
	}
	return strconv.Atoi(string(answer.Kvs[0].Value))
}

func (e etcd) Swap(ctx context.Context, key, value int) (int, error) {
	found, err := e.Read(ctx, key)
	if err != nil {
		return 0, err
	}
	isDone, err := e.putIf(ctx, object{"key": etcdKey(key), "target": "VALUE", "value": []byte(strconv.Itoa(found))}, key, value)
	if err == nil && !isDone {
		err = errRefused
	}
	return found, err
}

func (e etcd) Leader(ctx context.Context) (string, error) {
	var status struct{ Leader string }
	var list struct{ Members []struct{ ID, Name string } }
	if err := errors.Join(e.request(ctx, "POST", "v3/maintenance/status", object{}, &status), e.request(ctx, "POST", "v3/cluster/member/list", object{}, &list)); err != nil {
		return "", err
	}
	for _, member := range list.Members {
		if member.ID == status.Leader {
			return member.Name, nil
		}
	}
	return "", errors.New("there is no leader")
}
