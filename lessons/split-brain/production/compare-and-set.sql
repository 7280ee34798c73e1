-- 0 rows: it is taken, perhaps by your own
-- first try.
UPDATE tables SET guest = 'Nora'
WHERE id = 12 AND guest IS NULL;
