CREATE TABLE "anchors" (
    "until" INTEGER NOT NULL CONSTRAINT "pk_anchors" PRIMARY KEY,
    "entries" INTEGER NOT NULL,
    "cases" INTEGER NOT NULL,
    "hash" BLOB NOT NULL
);
