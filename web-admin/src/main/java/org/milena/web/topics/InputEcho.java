package org.milena.web.topics;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.util.Objects;
import org.milena.web.page.Amounts;
import org.milena.web.page.InputException;
import org.milena.web.settings.ConfigValues;
import org.omnifaces.util.Faces;

/** Shows under a field how its text is understood, while the user types. It calls the parsers of the forms, and never the broker. */
@Named
@RequestScoped
public class InputEcho {

    /** The configs that the text sets, or the cause of its refusal. */
    public record Result(String text, boolean refused) {
    }

    private Result result;

    /** The parameter {@code field} is the id of a field of the new topic's form, such as {@code time}, or the name of a config. */
    public Result getResult() {
        if (result == null) {
            result = echo(Objects.requireNonNullElse(Faces.getRequestParameter("field"), ""),
                    Objects.requireNonNullElse(Faces.getRequestParameter("text"), ""));
        }
        return result;
    }

    private static Result echo(String field, String text) {
        try {
            return new Result(Amounts.normalized(text).isEmpty() ? "" : switch (field) {
                case "time" -> ConfigValues.assignment(ConfigEffects.TIME, NewTopicForm.retention(ConfigEffects.TIME, text));
                case "size" -> ConfigValues.assignment(ConfigEffects.SIZE, NewTopicForm.retention(ConfigEffects.SIZE, text));
                case "localTime" -> ConfigValues.assignment(TieredEffects.LOCAL_TIME, NewTopicForm.retention(TieredEffects.LOCAL_TIME, text));
                case "localSize" -> ConfigValues.assignment(TieredEffects.LOCAL_SIZE, NewTopicForm.retention(TieredEffects.LOCAL_SIZE, text));
                case "others" -> NewTopicForm.describe(ConfigLines.parse(text));
                default -> ConfigValues.assignment(field, ConfigValues.parse(field, null, text));
            }, false);
        } catch (InputException e) {
            return new Result(e.getMessage(), true);
        }
    }
}
