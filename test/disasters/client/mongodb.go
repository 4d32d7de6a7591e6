package main

import (
	"context"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"
	"go.mongodb.org/mongo-driver/v2/mongo/readconcern"
)

// mongodb writes with the default write concern of the servers, and reads with the read concern `linearizable`.
type mongodb struct{ elements, registers *mongo.Collection }

type mongodbDocument struct {
	ID    int `bson:"_id"`
	Value int
}

func openMongodb(ctx context.Context, config Config) (Store, error) {
	settings := options.Client().SetHosts([]string{config.address()}).SetDialer(dialer{config.encryption()}).
		SetAuth(options.Credential{Username: config.User, Password: config.Password})
	if config.isServer() {
		settings.SetDirect(true)
	} else {
		settings.SetReplicaSet(config.Set)
	}
	client, err := mongo.Connect(settings)
	if err != nil {
		return nil, err
	}
	database := client.Database(name)
	store := mongodb{database.Collection("elements"), database.Collection("registers", options.Collection().SetReadConcern(readconcern.Linearizable()))}
	if err := client.Ping(ctx, nil); err != nil {
		store.Close()
		return nil, err
	}
	return store, nil
}

func (m mongodb) Prepare(ctx context.Context, keys []int) error {
	for _, key := range keys {
		if _, err := m.registers.UpdateByID(ctx, key, bson.M{"$setOnInsert": bson.M{"value": 0}}, options.UpdateOne().SetUpsert(true)); err != nil {
			return err
		}
	}
	return nil
}

func (m mongodb) Add(ctx context.Context, element int, padding []byte) error {
	_, err := m.elements.InsertOne(ctx, bson.M{"_id": element, "padding": padding})
	return err
}

func (m mongodb) Elements(ctx context.Context) ([]int, error) {
	elements := []int{}
	err := m.elements.Distinct(ctx, "_id", bson.M{}).Decode(&elements)
	return elements, err
}

func (m mongodb) Read(ctx context.Context, key int) (int, error) {
	var found mongodbDocument
	err := m.registers.FindOne(ctx, bson.M{"_id": key}).Decode(&found)
	return found.Value, err
}

func (m mongodb) Swap(ctx context.Context, key, value int) (int, error) {
	var found mongodbDocument
	err := m.elements.Database().Collection("registers").FindOneAndUpdate(ctx, bson.M{"_id": key}, bson.M{"$set": bson.M{"value": value}}).Decode(&found)
	return found.Value, err
}

func (m mongodb) Leader(ctx context.Context) (string, error) {
	var answer struct{ Primary string }
	err := m.elements.Database().RunCommand(ctx, bson.M{"hello": 1}).Decode(&answer)
	return answer.Primary, err
}

func (m mongodb) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	_ = m.elements.Database().Client().Disconnect(ctx)
}
