CREATE TABLE search_stamp (stamp TEXT NOT NULL);

CREATE TABLE search_queue (id INTEGER PRIMARY KEY, case_id BLOB, person INTEGER);

CREATE TABLE search_texts (
    id INTEGER PRIMARY KEY,
    kind INTEGER NOT NULL,
    case_id BLOB,
    person INTEGER,
    organisation INTEGER NOT NULL,
    day TEXT,
    seal INTEGER NOT NULL,
    terms TEXT NOT NULL
);

CREATE INDEX search_texts_case_id ON search_texts (case_id) WHERE case_id IS NOT NULL;

CREATE INDEX search_texts_person ON search_texts (person) WHERE person IS NOT NULL;

CREATE VIRTUAL TABLE search_terms USING fts5 (
    terms, content = search_texts, content_rowid = id, tokenize = ascii, detail = none, columnsize = 0
);

CREATE TRIGGER search_text_added AFTER INSERT ON search_texts BEGIN
    INSERT INTO search_terms (rowid, terms) VALUES (new.id, new.terms);
END;

CREATE TRIGGER search_text_removed AFTER DELETE ON search_texts BEGIN
    INSERT INTO search_terms (search_terms, rowid, terms) VALUES ('delete', old.id, old.terms);
END;

CREATE TRIGGER search_person_added AFTER INSERT ON persons BEGIN
    INSERT INTO search_queue (person) VALUES (new.id);
END;

CREATE TRIGGER search_person_changed AFTER UPDATE OF search, state, cell ON persons
WHEN (old.search, old.state, old.cell) <> (new.search, new.state, new.cell) BEGIN
    INSERT INTO search_queue (person) VALUES (new.id);
END;
