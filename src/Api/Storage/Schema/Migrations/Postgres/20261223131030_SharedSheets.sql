ALTER TABLE work_items ADD sheet_group text COLLATE "C";

CREATE TABLE sheet_drafts (
    person integer NOT NULL,
    sheet_group text COLLATE "C" NOT NULL,
    data text COLLATE "C" NOT NULL,
    version integer NOT NULL,
    at bigint NOT NULL,
    CONSTRAINT pk_sheet_drafts PRIMARY KEY (person, sheet_group)
);

CREATE INDEX ix_work_items_sheet_group ON work_items (sheet_group) WHERE sheet_group is not null and state = 'open';
