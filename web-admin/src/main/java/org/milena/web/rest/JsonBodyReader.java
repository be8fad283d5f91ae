package org.milena.web.rest;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.milena.web.rest.json.JsonInput;

/** Reads JSON request bodies into Java records. A body larger than 4 MiB is rejected with status 413. */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
public class JsonBodyReader implements MessageBodyReader<Record> {

    static final int MAX_BODY_BYTES = 4 << 20;

    @Override
    public boolean isReadable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return type.isRecord();
    }

    @Override
    public Record readFrom(Class<Record> type, Type genericType, Annotation[] annotations, MediaType mediaType,
                           MultivaluedMap<String, String> headers, InputStream in) throws IOException {
        String length = headers.getFirst(HttpHeaders.CONTENT_LENGTH);
        checkLength(length != null && length.matches("\\d{1,18}") ? Long.parseLong(length) : 0);
        byte[] body = in.readNBytes(MAX_BODY_BYTES + 1);
        checkLength(body.length);
        return JsonInput.read(body, type);
    }

    private static void checkLength(long bytes) {
        if (bytes > MAX_BODY_BYTES) {
            throw new ProblemException(Problem.of(413, "The body exceeds the limit of " + MAX_BODY_BYTES + " bytes. Split it into smaller requests"));
        }
    }
}
