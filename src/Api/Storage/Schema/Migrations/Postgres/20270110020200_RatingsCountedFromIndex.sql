CREATE INDEX ix_records_kind_year_unit_path_object_grade_state ON records (kind, year, unit_path, object, grade, state) WHERE kind = 'rating';
