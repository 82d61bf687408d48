ALTER TABLE "sessions" ADD "own_device" INTEGER NOT NULL DEFAULT 0;

CREATE TABLE "passkeys" (
    "id" TEXT NOT NULL CONSTRAINT "pk_passkeys" PRIMARY KEY,
    "user_name" TEXT NOT NULL,
    "stamp" TEXT NOT NULL,
    "public_key" TEXT NOT NULL,
    "sign_count" INTEGER NOT NULL,
    "device" TEXT NOT NULL,
    "added_at" INTEGER NOT NULL,
    "challenged_at" INTEGER NOT NULL
);

CREATE INDEX "ix_passkeys_user_name" ON "passkeys" ("user_name");
