CREATE TABLE "signed_files" (
    "paper" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    "case_id" BLOB NOT NULL,
    "report" TEXT NULL,
    "content" BLOB NOT NULL,
    CONSTRAINT "pk_signed_files" PRIMARY KEY ("paper", "id")
);

CREATE TABLE "signing_issuers" (
    "organisation" INTEGER NOT NULL CONSTRAINT "pk_signing_issuers" PRIMARY KEY
);

CREATE TABLE "signing_items" (
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "request" TEXT NOT NULL,
    "digest" TEXT NOT NULL,
    CONSTRAINT "pk_signing_items" PRIMARY KEY ("case_id", "item")
);

CREATE TABLE "signing_requests" (
    "id" TEXT NOT NULL CONSTRAINT "pk_signing_requests" PRIMARY KEY,
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "issuer" INTEGER NOT NULL,
    "signer" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "content" TEXT NOT NULL
);

CREATE INDEX "ix_signing_items_request" ON "signing_items" ("request");

CREATE INDEX "ix_signing_requests_signer_state" ON "signing_requests" ("signer", "state");
