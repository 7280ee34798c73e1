-- $3 is the version that the client last saw.
-- 0 rows: read again, and report the conflict,
-- unless you find your own first try.
UPDATE lamps
SET state = $2, version = version + 1
WHERE id = $1 AND version = $3
RETURNING version;
