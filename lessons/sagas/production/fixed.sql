-- Book. The primary key is trip.
-- 0 rows: read the status, and answer with it.
INSERT INTO bookings (trip, status)
VALUES ($1, 'booked')
ON CONFLICT (trip) DO NOTHING;

-- Cancel, even if nothing is booked yet.
-- Keep the row while a booking can arrive.
INSERT INTO bookings (trip, status)
VALUES ($1, 'cancelled')
ON CONFLICT (trip)
DO UPDATE SET status = 'cancelled';
