ALTER TABLE work_items ADD part text COLLATE "C";
