ALTER TABLE sheet_drafts ADD left_by integer;

ALTER TABLE drafts ADD left_by integer;

ALTER TABLE absences ADD substitute_posts text COLLATE "C";

CREATE TABLE moved_work (
    person integer NOT NULL,
    case_id uuid NOT NULL,
    item integer NOT NULL,
    had boolean NOT NULL,
    entry integer NOT NULL,
    moved_at bigint,
    CONSTRAINT pk_moved_work PRIMARY KEY (person, case_id, item)
);
