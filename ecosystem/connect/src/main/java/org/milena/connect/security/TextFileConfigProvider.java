package org.milena.connect.security;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.milena.common.text.TextFiles;

/** Kafka's provider of the values in a properties file, which also reads UTF-16, and does not take a byte order mark for a part of the first key. */
public final class TextFileConfigProvider extends FileConfigProvider {

    @Override
    protected Reader reader(Path path) throws IOException {
        return new StringReader(TextFiles.decodeExactly(Files.readAllBytes(path)).orElseThrow(CharacterCodingException::new));
    }
}
