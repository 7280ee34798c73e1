-- On the primary, one booking at a time.
-- fence has one row. $1 is your token.
-- Raise it before you read. 0 rows: stop.
UPDATE fence SET token = $1 WHERE token <= $1;
SELECT guest FROM tables WHERE id = 12;
-- If the table is free. 0 rows: stop.
WITH allowed AS (
  UPDATE fence SET token = $1
  WHERE token <= $1
  RETURNING token
)
UPDATE tables SET guest = $2
WHERE id = 12
  AND EXISTS (SELECT 1 FROM allowed);
