SELECT status, version FROM orders
WHERE id = $1;

-- $3 is the version that you have read.
-- 0 rows: read again, and decide again. The
-- newer version may be your own first try.
UPDATE orders
SET status = $2, version = version + 1
WHERE id = $1 AND version = $3;
