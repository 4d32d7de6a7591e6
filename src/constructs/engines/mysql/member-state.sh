# A query for one line with three fields: the state of this server in its group; the primary, or "-" without a reachable
# majority, because the others may have elected another one; and the transactions that the server has executed or
# received. It needs an empty sql_mode: other modes pad the fields, or keep the line ends.

members=performance_schema.replication_group_members
state_query="SELECT MEMBER_STATE,
  IFNULL((SELECT MEMBER_HOST FROM $members WHERE MEMBER_ROLE = 'PRIMARY' AND MEMBER_STATE = 'ONLINE'
    AND (SELECT 2 * SUM(MEMBER_STATE = 'UNREACHABLE') < COUNT(*) FROM $members)), '-'),
  (SELECT REPLACE(CONCAT_WS(',', NULLIF(@@gtid_executed, ''), NULLIF(RECEIVED_TRANSACTION_SET, '')), '\n', '')
    FROM (SELECT 1) always
    LEFT JOIN performance_schema.replication_connection_status ON CHANNEL_NAME = 'group_replication_applier')
  FROM $members WHERE MEMBER_ID IN ('', @@server_uuid)"
