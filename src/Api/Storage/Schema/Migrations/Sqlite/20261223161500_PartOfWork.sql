ALTER TABLE "work_items" ADD "part" TEXT NULL;
