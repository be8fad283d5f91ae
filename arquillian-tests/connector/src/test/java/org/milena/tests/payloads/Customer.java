package org.milena.tests.payloads;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;

/** A class that is written for Jackson. Only the application's mapper knows the JSON name of {@code homeTown}. */
public record Customer(@JsonProperty("id") String number, String homeTown, @JsonIgnore String card) {
}
