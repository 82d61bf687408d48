ALTER TABLE sub_cases ADD shown text COLLATE "C";

ALTER TABLE sub_cases ADD structure integer;

ALTER TABLE sub_cases ADD undone_by text COLLATE "C";
