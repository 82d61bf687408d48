-- Up to format 26, a cancelled import kept the first rows of a file without a header.
UPDATE imports SET head = NULL WHERE state = 'left';
