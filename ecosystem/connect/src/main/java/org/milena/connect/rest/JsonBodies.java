package org.milena.connect.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.rest.entities.CreateConnectorRequest;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/** Reads and writes JSON with the WAR's Jackson, whatever the server would use. A missing or malformed body is a bad request. */
@Priority(0)
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
public final class JsonBodies implements MessageBodyReader<Object>, MessageBodyWriter<Object> {
    private final ObjectMapper json;

    JsonBodies(ObjectMapper json) {
        this.json = json;
    }

    private static boolean isStructured(Class<?> type) {
        return Stream.of(byte[].class, String.class, InputStream.class, StreamingOutput.class).noneMatch(raw -> raw.isAssignableFrom(type));
    }

    @Override
    public boolean isReadable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return isStructured(type);
    }

    @Override
    public Object readFrom(Class<Object> type, Type genericType, Annotation[] annotations, MediaType mediaType,
                           MultivaluedMap<String, String> headers, InputStream in) throws IOException {
        byte[] body = in.readAllBytes();
        try {
            Object value = body.length == 0 ? null : json.readValue(body, json.constructType(genericType));
            if (value == null) {
                throw new ConnectRestException(400, "The request needs a JSON body");
            }
            if (value instanceof CreateConnectorRequest request && request.config() == null) {
                throw new ConnectRestException(400, "The request needs the member \"config\"");
            }
            return value;
        } catch (JsonProcessingException e) {
            // Jackson's message may quote the body, and so a password.
            String position = e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr() + ", column " + e.getLocation().getColumnNr();
            String field = e instanceof PropertyBindingException unknown
                ? ": unknown field \"" + unknown.getPropertyName() + "\"" : "";
            throw new ConnectRestException(400, "The request body is not the expected JSON" + position + field);
        }
    }

    @Override
    public boolean isWriteable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return isStructured(type);
    }

    @Override
    public void writeTo(Object value, Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType,
                        MultivaluedMap<String, Object> headers, OutputStream out) throws IOException {
        out.write(json.writeValueAsBytes(value));
    }
}
