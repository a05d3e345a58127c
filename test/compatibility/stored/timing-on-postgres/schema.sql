CREATE TABLE bookings (guest text, created_at timestamptz DEFAULT now());
CREATE TABLE reservations (guest text, expires_at timestamptz);
CREATE TABLE payments (key text UNIQUE);
