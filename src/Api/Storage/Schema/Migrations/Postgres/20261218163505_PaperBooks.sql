ALTER TABLE papers RENAME COLUMN year TO book;

CREATE TABLE paper_books (
    issuer integer NOT NULL,
    series text COLLATE "C" NOT NULL,
    book integer NOT NULL,
    last integer NOT NULL,
    CONSTRAINT pk_paper_books PRIMARY KEY (issuer, series, book)
);
