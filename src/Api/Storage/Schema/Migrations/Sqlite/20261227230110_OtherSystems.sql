CREATE TABLE "service_accounts" (
    "id" TEXT NOT NULL CONSTRAINT "pk_service_accounts" PRIMARY KEY,
    "name" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "rights" TEXT NOT NULL,
    "last_day" TEXT NOT NULL,
    "token_hash" TEXT NULL
);

CREATE TABLE "webhook_outbox" (
    "case_id" BLOB NOT NULL,
    "number" INTEGER NOT NULL,
    "entry" INTEGER NOT NULL,
    "connection" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "attempts" INTEGER NOT NULL,
    "last_answer" TEXT NULL,
    "queued_at" INTEGER NOT NULL,
    "due_at" INTEGER NOT NULL,
    CONSTRAINT "pk_webhook_outbox" PRIMARY KEY ("case_id", "number")
);

CREATE UNIQUE INDEX "ix_service_accounts_token_hash" ON "service_accounts" ("token_hash");

CREATE INDEX "ix_webhook_outbox_state_connection_due_at" ON "webhook_outbox" ("state", "connection", "due_at");
