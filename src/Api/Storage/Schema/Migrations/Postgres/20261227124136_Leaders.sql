CREATE TABLE calendar_feeds (
    person integer NOT NULL,
    token_hash text COLLATE "C" NOT NULL,
    stamp text COLLATE "C" NOT NULL,
    CONSTRAINT pk_calendar_feeds PRIMARY KEY (person)
);

CREATE TABLE mail_choices (
    person integer NOT NULL,
    rhythm text COLLATE "C" NOT NULL,
    phone text COLLATE "C",
    CONSTRAINT pk_mail_choices PRIMARY KEY (person)
);

CREATE TABLE urged_work (
    person integer NOT NULL,
    day date NOT NULL,
    case_id uuid NOT NULL,
    deadline integer NOT NULL,
    CONSTRAINT pk_urged_work PRIMARY KEY (person, day, case_id, deadline)
);

CREATE TABLE urgings (
    person integer NOT NULL,
    day date NOT NULL,
    leader_name text COLLATE "C" NOT NULL,
    asks text COLLATE "C" NOT NULL,
    message text COLLATE "C" NOT NULL,
    answer text COLLATE "C",
    promised_day date,
    CONSTRAINT pk_urgings PRIMARY KEY (person, day)
);

CREATE TABLE week_figures (
    organisation integer NOT NULL,
    day date NOT NULL,
    numbers text COLLATE "C" NOT NULL,
    CONSTRAINT pk_week_figures PRIMARY KEY (organisation, day)
);

CREATE INDEX ix_outbox_person_queued_at ON outbox (person, queued_at) WHERE kind = 'invitation';

CREATE INDEX ix_accounts_place ON accounts (place) WHERE place > 0;

CREATE UNIQUE INDEX ix_calendar_feeds_token_hash ON calendar_feeds (token_hash);

CREATE INDEX ix_urged_work_case_id ON urged_work (case_id);
