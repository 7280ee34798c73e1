-- All columns of charges are NOT NULL.
CREATE UNIQUE INDEX ON charges (account, key);

-- After an error, retry with the same key.
WITH charge AS (
  INSERT INTO charges
    (key, account, cents, declined)
  VALUES ($1, $2, $3, $3 > (
    SELECT cents FROM accounts WHERE id = $2))
  ON CONFLICT (account, key) DO NOTHING
  RETURNING account, cents, declined
)
UPDATE accounts a
SET cents = a.cents - charge.cents
FROM charge WHERE a.id = charge.account
  AND NOT declined;

-- Also after 0 rows, answer with the first
-- result, or an error if the amount differs.
SELECT cents, declined FROM charges
WHERE key = $1 AND account = $2;
