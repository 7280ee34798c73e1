-- To show "1 seat left": any replica.
SELECT free FROM shows WHERE id = $1;

-- To book: the primary, in one statement.
-- 0 rows on the first try: it is sold out.
-- Don't repeat it after a timeout: the first
-- try may have taken a seat.
UPDATE shows SET free = free - 1
WHERE id = $1 AND free > 0;
