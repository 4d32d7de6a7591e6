# Needs nothing. `own_session` is a statement that overrides the user's time limits and defaults for transactions. Every
# user may run it, and further assignments may follow after a comma. MariaDB skips the comments for MySQL 5.7 and later.

own_session='SET autocommit = 1, completion_type = 0, sql_safe_updates = 0, sql_big_selects = 1, wait_timeout = 28800,
  net_read_timeout = 3600, net_write_timeout = 3600 /*!50708 , max_execution_time = 0 */ /*M! , max_statement_time = 0,
  idle_transaction_timeout = 0, idle_readonly_transaction_timeout = 0, idle_write_transaction_timeout = 0 */'
