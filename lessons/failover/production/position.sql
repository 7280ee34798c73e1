-- Send these one by one, as a superuser, on a
-- connection with replication=database.

-- No row until it has replayed all of its log.
SELECT pg_last_wal_replay_lsn() - '0/0' AS stored
FROM pg_stat_activity WHERE wait_event =
  'RecoveryRetrieveRetryInterval';

IDENTIFY_SYSTEM;
