-- What is opened once for all time needs no second row that says it is open.
-- From here on texts are packed with the second dictionary, which no earlier program can read.
delete from open_subjects where exists
(select 1 from openings o where o.procedure = open_subjects.procedure and o.subject_key = open_subjects.subject_key and o.case_id = open_subjects.case_id);
