ALTER TABLE definitions ADD author integer;

ALTER TABLE definitions ADD author_name text COLLATE "C" NOT NULL DEFAULT '';

ALTER TABLE definitions ADD name text COLLATE "C" NOT NULL DEFAULT '';

ALTER TABLE definitions ADD published_at bigint;

ALTER TABLE definitions ADD reason text COLLATE "C";

ALTER TABLE definitions ADD revision integer NOT NULL DEFAULT 1;

ALTER TABLE definitions ADD saved_at bigint NOT NULL DEFAULT 0;

-- Versions from before the designer were all published. The last of each procedure is in force.
update definitions set published_at = created_at, saved_at = created_at, name = coalesce(json::json ->> 'name', procedure);

update definitions set published = false where exists (select 1 from definitions d where d.procedure = definitions.procedure and d.version > definitions.version);

CREATE TABLE definition_locks (
    procedure text COLLATE "C" NOT NULL,
    person integer NOT NULL,
    name text COLLATE "C" NOT NULL,
    until bigint NOT NULL,
    CONSTRAINT pk_definition_locks PRIMARY KEY (procedure)
);

CREATE TABLE publications (
    version_id text COLLATE "C" NOT NULL,
    procedure text COLLATE "C" NOT NULL,
    previous text COLLATE "C",
    at bigint NOT NULL,
    person integer NOT NULL,
    asked text COLLATE "C" NOT NULL,
    moved integer NOT NULL,
    failed text COLLATE "C" NOT NULL,
    undone_at bigint,
    CONSTRAINT pk_publications PRIMARY KEY (version_id)
);

CREATE INDEX ix_cases_definition_version_status_opened_at ON cases (definition_version, status, opened_at);

CREATE INDEX ix_publications_procedure_at ON publications (procedure, at);
