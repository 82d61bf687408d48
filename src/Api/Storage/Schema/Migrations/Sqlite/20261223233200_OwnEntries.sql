CREATE TABLE "own_entries" (
    "number" INTEGER NOT NULL CONSTRAINT "pk_own_entries" PRIMARY KEY,
    "kind" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    "content" TEXT NULL,
    "basis" TEXT NULL,
    "state" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "over_shipped" TEXT NULL,
    "entered_by" INTEGER NOT NULL,
    "entered_by_name" TEXT NOT NULL,
    "at" INTEGER NOT NULL
);
