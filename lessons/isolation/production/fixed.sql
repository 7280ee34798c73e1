-- 0 rows: it is sold out. Don't repeat this
-- after a timeout: it may have sold one.
UPDATE items SET stock = stock - 1
WHERE id = 7 AND stock > 0;
