ALTER TABLE "sub_cases" ADD "shown" TEXT NULL;

ALTER TABLE "sub_cases" ADD "structure" INTEGER NULL;

ALTER TABLE "sub_cases" ADD "undone_by" TEXT NULL;
