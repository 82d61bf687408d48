ALTER TABLE "papers" RENAME COLUMN "year" TO "book";

CREATE TABLE "paper_books" (
    "issuer" INTEGER NOT NULL,
    "series" TEXT NOT NULL,
    "book" INTEGER NOT NULL,
    "last" INTEGER NOT NULL,
    CONSTRAINT "pk_paper_books" PRIMARY KEY ("issuer", "series", "book")
);
