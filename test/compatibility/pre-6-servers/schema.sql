CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO accounts VALUES (1, 100);
CREATE TABLE stock (item text PRIMARY KEY, count int NOT NULL);
INSERT INTO stock VALUES ('ink', 5), ('pen', 5);
