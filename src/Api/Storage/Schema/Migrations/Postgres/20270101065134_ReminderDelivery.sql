ALTER TABLE urgings ADD figures text COLLATE "C";

ALTER TABLE outbox ADD included_in text COLLATE "C";

ALTER TABLE outbox ADD reason text COLLATE "C";

CREATE INDEX ix_outbox_included_in ON outbox (included_in) WHERE included_in is not null;
