-- What the Kafka port adds to a user. A user of an earlier release has no row until it is first changed. That release does not know
-- this table, so its deletion of a user cascades. A name that milena_user cannot hold is kept here, and user_name is then a digest of it.
create table if not exists milena_credential (
    user_name varchar(100)  not null primary key,
    full_name varchar(1000) not null,
    user_id   bigint        not null,
    linked    boolean       not null,
    scram     varchar(4000),
    constraint milena_credential_user foreign key (user_name) references milena_user (name) on delete cascade
);

-- Random keys that all brokers share.
create table if not exists milena_secret (
    name   varchar(100)  not null primary key,
    secret varchar(1000) not null
);
