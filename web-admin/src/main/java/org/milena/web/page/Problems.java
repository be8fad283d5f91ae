package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.application.FacesMessage;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;
import java.util.List;

/** Provides the error messages of the current request to the page. {@link ProblemHandler} collects them. */
@Named
@RequestScoped
public class Problems {

    /** Returns the error messages and marks them as rendered. */
    public List<String> getSentences() {
        List<FacesMessage> messages = FacesContext.getCurrentInstance().getMessageList(null);
        messages.forEach(FacesMessage::rendered);
        return messages.stream().map(FacesMessage::getSummary).toList();
    }
}
