-- 0 rows: roll back.
UPDATE fence SET token = 1 WHERE token <= 1;
