#!/bin/sh
# Runs before a server is stopped. A primary makes the lowest ordinal its successor, because that server also stays with
# fewer replicas. Running transactions get five seconds. If this fails, the group elects a primary afterwards.

timeout 20 mysql -NBe "SET sql_mode = '', max_execution_time = 0;
  SELECT MEMBER_ID INTO @successor FROM performance_schema.replication_group_members
  WHERE MEMBER_ROLE = 'SECONDARY' AND MEMBER_STATE = 'ONLINE' AND NOT @@super_read_only ORDER BY MEMBER_HOST LIMIT 1;
  SELECT group_replication_set_as_primary(@successor, 5) FROM DUAL WHERE @successor IS NOT NULL" || true
