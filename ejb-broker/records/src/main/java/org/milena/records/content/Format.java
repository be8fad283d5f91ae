package org.milena.records.content;

/** How content is to be shown. */
public enum Format {
    /** As a schema says, as JSON or as text where it is such, else in hex. */
    AUTO,
    TEXT,
    JSON,
    HEX,
    BASE64,
    /** By the schema whose number it begins with, as Confluent's serializers write it. */
    SCHEMA
}
