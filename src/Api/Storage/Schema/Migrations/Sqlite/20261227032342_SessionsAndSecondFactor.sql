ALTER TABLE "accounts" ADD "recovery_hashes" TEXT NULL;

ALTER TABLE "accounts" ADD "totp_secret" TEXT NULL;

ALTER TABLE "accounts" ADD "totp_step" INTEGER NULL;

CREATE TABLE "sessions" (
    "id" TEXT NOT NULL CONSTRAINT "pk_sessions" PRIMARY KEY,
    "user_name" TEXT NOT NULL,
    "stamp" TEXT NOT NULL,
    "kind" INTEGER NOT NULL,
    "began_at" INTEGER NOT NULL,
    "seen_at" INTEGER NOT NULL,
    "ends_at" INTEGER NOT NULL,
    "device" TEXT NOT NULL,
    "address" TEXT NOT NULL,
    "audit_entry" INTEGER NOT NULL,
    "id_token" TEXT NULL
);

CREATE INDEX "ix_sessions_ends_at" ON "sessions" ("ends_at");

CREATE INDEX "ix_sessions_user_name" ON "sessions" ("user_name");
