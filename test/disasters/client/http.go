package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
)

// api is a connection to a server that speaks JSON over HTTP.
type api struct {
	config Config
	client *http.Client
}

type object = map[string]any

// statusError is an answer with a status of 300 or more.
type statusError struct {
	status int
	body   string
}

func (e statusError) Error() string { return fmt.Sprintf("%d %.300s", e.status, e.body) }

func newAPI(config Config) api {
	return api{config, &http.Client{Transport: &http.Transport{DialContext: dialer{config.encryption()}.DialContext}}}
}

func (a api) request(ctx context.Context, method, path string, body, answer any) error {
	var text []byte
	if body != nil {
		text, _ = json.Marshal(body)
	}
	// The dialer encrypts the connection.
	request, err := http.NewRequestWithContext(ctx, method, "http://"+a.config.address()+"/"+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	if a.config.User != "" {
		request.SetBasicAuth(a.config.User, a.config.Password)
	}
	response, err := a.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if text, err = io.ReadAll(response.Body); err != nil {
		return err
	}
	if response.StatusCode >= 300 {
		return statusError{response.StatusCode, string(text)}
	}
	if answer == nil {
		return nil
	}
	return json.Unmarshal(text, answer)
}

func (a api) Close() { a.client.CloseIdleConnections() }
