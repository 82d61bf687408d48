CREATE TABLE search_stamp (stamp text NOT NULL);

CREATE TABLE search_queue (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, case_id uuid, person integer);

CREATE TABLE search_texts (
    id bigint GENERATED ALWAYS AS IDENTITY,
    kind integer NOT NULL,
    case_id uuid,
    person integer,
    organisation integer NOT NULL,
    day date,
    seal bigint NOT NULL,
    terms text COLLATE "C" NOT NULL,
    PRIMARY KEY (kind, id)
);

CREATE INDEX search_texts_case_id ON search_texts (case_id) WHERE case_id IS NOT NULL;

CREATE INDEX search_texts_person ON search_texts (person) WHERE person IS NOT NULL;

CREATE INDEX search_terms ON search_texts USING gin (array_to_tsvector(string_to_array(terms, ' ')))
WITH (gin_pending_list_limit = 256);

CREATE OR REPLACE FUNCTION search_persons_added() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO search_queue (person) SELECT id FROM added;
    RETURN NULL;
END $$;

CREATE TRIGGER search_persons_added AFTER INSERT ON persons REFERENCING NEW TABLE AS added
FOR EACH STATEMENT EXECUTE FUNCTION search_persons_added();

CREATE OR REPLACE FUNCTION search_person_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO search_queue (person) VALUES (new.id);
    RETURN NULL;
END $$;

CREATE TRIGGER search_person_changed AFTER UPDATE OF search, state, cell ON persons FOR EACH ROW
WHEN ((old.search, old.state, old.cell) <> (new.search, new.state, new.cell))
EXECUTE FUNCTION search_person_changed();
