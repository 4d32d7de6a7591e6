package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
)

// search is OpenSearch or Elasticsearch.
type search struct{ api }

const searchRegisters = name + "-registers"

type searchRegister struct {
	Number int                 `json:"_seq_no"`
	Term   int                 `json:"_primary_term"`
	Source struct{ Value int } `json:"_source"`
}

func openSearch(_ context.Context, config Config) (Store, error) { return search{newAPI(config)}, nil }

func hasStatus(err error, status int) bool {
	var answer statusError
	return errors.As(err, &answer) && answer.status == status
}

func (s search) Prepare(ctx context.Context, keys []int) error {
	// With the default of two copies, one lost volume loses what was written while the other copy was away.
	settings := object{"number_of_replicas": 2, "max_result_window": 1_000_000}
	for _, index := range []string{name, searchRegisters} {
		err := s.request(ctx, "HEAD", index, nil, nil)
		if hasStatus(err, http.StatusNotFound) {
			err = s.request(ctx, "PUT", index, object{"settings": settings, "mappings": object{"dynamic": false}}, nil)
		}
		// A write is answered by the copies that exist, so a new index has to get all of them first.
		if err = errors.Join(err, s.request(ctx, "GET", "_cluster/health/"+index+"?wait_for_status=green", nil, nil)); err != nil {
			return err
		}
	}
	for _, key := range keys {
		if err := s.request(ctx, "PUT", fmt.Sprintf("%s/_create/%d", searchRegisters, key), object{"value": 0}, nil); err != nil && !hasStatus(err, http.StatusConflict) {
			return err
		}
	}
	return nil
}

func (s search) Add(ctx context.Context, element int, padding []byte) error {
	return s.request(ctx, "PUT", fmt.Sprintf("%s/_doc/%d", name, element), object{"padding": padding}, nil)
}

func (s search) Elements(ctx context.Context) ([]int, error) {
	var answer struct {
		Hits struct {
			Hits []struct {
				ID string `json:"_id"`
			}
		}
	}
	path := name + "/_search?size=1000000&_source=false&allow_partial_search_results=false"
	err := errors.Join(s.request(ctx, "POST", name+"/_refresh", nil, nil), s.request(ctx, "GET", path, nil, &answer))
	elements := []int{}
	for _, hit := range answer.Hits.Hits {
		element, _ := strconv.Atoi(hit.ID)
		elements = append(elements, element)
	}
	return elements, err
}

func (s search) get(ctx context.Context, key int) (found searchRegister, err error) {
	err = s.request(ctx, "GET", fmt.Sprintf("%s/_doc/%d", searchRegisters, key), nil, &found)
	return found, err
}

func (s search) Read(ctx context.Context, key int) (int, error) {
	found, err := s.get(ctx, key)
	return found.Source.Value, err
}

func (s search) Swap(ctx context.Context, key, value int) (int, error) {
	found, err := s.get(ctx, key)
	if err != nil {
		return 0, err
	}
	// A conflict does not say that nothing was written: the server may have repeated the request after a failover.
	path := fmt.Sprintf("%s/_doc/%d?if_seq_no=%d&if_primary_term=%d", searchRegisters, key, found.Number, found.Term)
	return found.Source.Value, s.request(ctx, "PUT", path, object{"value": value}, nil)
}

// Leader is the server with the primary copy of the set.
func (s search) Leader(ctx context.Context) (string, error) {
	var shards []struct{ Prirep, Node string }
	err := s.request(ctx, "GET", "_cat/shards/"+name+"?format=json", nil, &shards)
	for _, shard := range shards {
		if shard.Prirep == "p" && shard.Node != "" {
			return shard.Node, nil
		}
	}
	return "", errors.Join(err, errors.New("there is no primary copy"))
}
