-- The SHA-256 of the plain content, if the gateway has computed it. It proves that a replica has the same content.
alter table blob add column sha256 bytea;
