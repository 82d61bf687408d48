CREATE TABLE "scenarios" (
    "procedure" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "json" TEXT NOT NULL,
    "author" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    CONSTRAINT "pk_scenarios" PRIMARY KEY ("procedure", "name")
);
