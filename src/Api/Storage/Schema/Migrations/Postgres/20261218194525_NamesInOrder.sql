ALTER TABLE open_subjects DROP CONSTRAINT pk_open_subjects;

ALTER TABLE persons ADD sorted text COLLATE "C" NOT NULL DEFAULT '';

ALTER TABLE open_subjects ADD another integer NOT NULL DEFAULT 0;

ALTER TABLE import_rows ADD sorted text COLLATE "C";

ALTER TABLE open_subjects ADD CONSTRAINT pk_open_subjects PRIMARY KEY (procedure, subject_key, another);

CREATE INDEX ix_persons_sorted_id ON persons (sorted, id);
