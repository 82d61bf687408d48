ALTER TABLE definitions ADD before_merge text COLLATE "C";

ALTER TABLE definitions ADD merged_from text COLLATE "C";

ALTER TABLE definitions ADD origin text COLLATE "C";

ALTER TABLE deadlines ADD excused_until date;

CREATE TABLE shipped_versions (
    version_id text COLLATE "C" NOT NULL,
    procedure text COLLATE "C" NOT NULL,
    version integer NOT NULL,
    packed_json bytea NOT NULL,
    arrived_at bigint NOT NULL,
    CONSTRAINT pk_shipped_versions PRIMARY KEY (version_id)
);
