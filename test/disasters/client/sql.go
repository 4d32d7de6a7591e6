package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

// sqlStore is PostgreSQL, MySQL or MariaDB.
type sqlStore struct {
	db *sql.DB
	// schema creates the tables `elements` and `registers` in the schema `disasters`.
	schema []string
	// newRegister and add are statements with parameters. leader is a query.
	newRegister, add, leader string
	// lock ends the SELECT of a swap.
	lock string
}

func tables(bytes string) []string {
	return []string{
		"CREATE SCHEMA IF NOT EXISTS " + name,
		"CREATE TABLE IF NOT EXISTS " + name + ".elements (element int PRIMARY KEY, padding " + bytes + ")",
		"CREATE TABLE IF NOT EXISTS " + name + ".registers (id int PRIMARY KEY, value int)",
	}
}

func openPostgresql(ctx context.Context, config Config) (Store, error) {
	settings, err := pgx.ParseConfig("sslmode=disable dbname=orders")
	if err != nil {
		return nil, err
	}
	settings.Host, settings.Port, settings.User, settings.Password = config.Host, uint16(config.Port), config.User, config.Password
	settings.TLSConfig = config.encryption()
	settings.ConnectTimeout = 2 * time.Second
	if config.Database != "" {
		settings.Database = config.Database
	}
	store := sqlStore{
		db:          stdlib.OpenDB(*settings),
		schema:      tables("bytea"),
		newRegister: "INSERT INTO " + name + ".registers VALUES ($1, 0) ON CONFLICT DO NOTHING",
		add:         "INSERT INTO " + name + ".elements VALUES ($1, $2)",
		leader:      "SELECT host(inet_server_addr())",
		lock:        " FOR UPDATE",
	}
	_, err = connected(ctx, store)
	return postgresqlStore{store}, err
}

type postgresqlStore struct{ sqlStore }

func (s postgresqlStore) AddInTerm(ctx context.Context, element int, padding []byte) (int, error) {
	var timeline string
	err := s.db.QueryRowContext(ctx, s.add+" RETURNING left(pg_walfile_name(pg_current_wal_lsn()), 8)", element, padding).Scan(&timeline)
	// read_only_sql_transaction: the server is a standby.
	var answer *pgconn.PgError
	if errors.As(err, &answer) && answer.Code == "25006" {
		return 0, errRefused
	} else if err != nil {
		return 0, err
	}
	term, err := strconv.ParseInt(timeline, 16, 0)
	return int(term), err
}

func openMysql(ctx context.Context, config Config) (Store, error) {
	settings := mysql.NewConfig()
	settings.Net, settings.Addr, settings.User, settings.Passwd = "tcp", config.address(), config.User, config.Password
	settings.TLS, settings.DialFunc, settings.InterpolateParams, settings.Logger = config.encryption(), dialer{}.DialContext, true, &mysql.NopLogger{}
	connector, err := mysql.NewConnector(settings)
	if err != nil {
		return nil, err
	}
	store := sqlStore{
		db:          sql.OpenDB(connector),
		schema:      tables("mediumblob"),
		newRegister: "INSERT IGNORE INTO " + name + ".registers VALUES (?, 0)",
		add:         "INSERT INTO " + name + ".elements VALUES (?, ?)",
		leader:      "SELECT @@hostname",
		lock:        " FOR UPDATE",
	}
	if config.Unlocked {
		store.lock = ""
	}
	return connected(ctx, store)
}

func connected(ctx context.Context, store sqlStore) (Store, error) {
	store.db.SetMaxOpenConns(1)
	if err := store.db.PingContext(ctx); err != nil {
		store.Close()
		return nil, err
	}
	return store, nil
}

func (s sqlStore) Prepare(ctx context.Context, keys []int) error {
	for _, statement := range s.schema {
		if _, err := s.db.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	for _, key := range keys {
		if _, err := s.db.ExecContext(ctx, s.newRegister, key); err != nil {
			return err
		}
	}
	return nil
}

func (s sqlStore) Add(ctx context.Context, element int, padding []byte) error {
	_, err := s.db.ExecContext(ctx, s.add, element, padding)
	return err
}

func (s sqlStore) Elements(ctx context.Context) ([]int, error) {
	rows, err := s.db.QueryContext(ctx, "SELECT element FROM "+name+".elements")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	elements := []int{}
	for rows.Next() {
		var element int
		if err := rows.Scan(&element); err != nil {
			return nil, err
		}
		elements = append(elements, element)
	}
	return elements, rows.Err()
}

func selectRegister(key int) string {
	return fmt.Sprintf("SELECT value FROM %s.registers WHERE id = %d", name, key)
}

func (s sqlStore) Read(ctx context.Context, key int) (found int, err error) {
	err = s.db.QueryRowContext(ctx, selectRegister(key)).Scan(&found)
	return found, err
}

func (s sqlStore) Swap(ctx context.Context, key, value int) (found int, err error) {
	transaction, err := s.db.BeginTx(ctx, nil)
	if err != nil {
		return 0, err
	}
	defer transaction.Rollback()
	err = transaction.QueryRowContext(ctx, selectRegister(key)+s.lock).Scan(&found)
	if err == nil {
		_, err = transaction.ExecContext(ctx, fmt.Sprintf("UPDATE %s.registers SET value = %d WHERE id = %d", name, value, key))
	}
	if err == nil {
		err = transaction.Commit()
	}
	// ER_LOCK_DEADLOCK and ER_CHECKREAD: the transaction was rolled back.
	var answer *mysql.MySQLError
	if errors.As(err, &answer) && (answer.Number == 1213 || answer.Number == 1020) {
		err = errRefused
	}
	return found, err
}

// Leader is the server behind the Service for writes.
func (s sqlStore) Leader(ctx context.Context) (host string, err error) {
	err = s.db.QueryRowContext(ctx, s.leader).Scan(&host)
	return host, err
}

func (s sqlStore) Close() { s.db.Close() }
