ALTER TABLE "accounts" ADD "recovery_address" TEXT NULL;

ALTER TABLE "accounts" ADD "unconfirmed" TEXT NULL;
