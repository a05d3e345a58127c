CREATE TABLE payments (key text PRIMARY KEY);
