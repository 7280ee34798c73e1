SELECT charges.order_id FROM charges
LEFT JOIN parcels
  ON parcels.order_id = charges.order_id
WHERE charges.paid_at < now() - interval '1 day'
  AND parcels.order_id IS NULL;
