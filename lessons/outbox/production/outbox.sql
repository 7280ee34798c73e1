-- Run all four on the same connection.
BEGIN;
INSERT INTO orders (id, item)
VALUES (2, 'lamp');
INSERT INTO outbox (message)
VALUES ('ship order 2');
COMMIT;
