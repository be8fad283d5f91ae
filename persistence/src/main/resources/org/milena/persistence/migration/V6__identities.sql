-- The person who logs in as a user by single sign-on. Earlier releases do not know this table, so their deletion of a user cascades.
-- The digest of issuer and subject is unique, because the two together can be too long for an index.
create table if not exists milena_identity (
    user_name     varchar(100)  not null primary key,
    issuer        varchar(2000) not null,
    subject       varchar(2000) not null,
    digest        varchar(64)   not null unique,
    token_ceiling varchar(20),
    constraint milena_identity_user foreign key (user_name) references milena_user (name) on delete cascade
);
