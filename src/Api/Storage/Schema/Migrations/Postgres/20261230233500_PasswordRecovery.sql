ALTER TABLE accounts ADD recovery_address text COLLATE "C";

ALTER TABLE accounts ADD unconfirmed text COLLATE "C";
