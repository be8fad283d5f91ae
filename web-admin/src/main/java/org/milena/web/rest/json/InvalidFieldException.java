package org.milena.web.rest.json;

/** Thrown if a field of a request body, or a request parameter, is invalid. */
public class InvalidFieldException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String field;
    private final String remark;

    /**
     * @param field  the name of the field or parameter
     * @param remark the rest of a sentence that begins with that name, e.g. "must be 1 or more"
     */
    public InvalidFieldException(String field, String remark) {
        super(field + " " + remark);
        this.field = field;
        this.remark = remark;
    }

    /** The field's path in the body, e.g. {@code records[3].partition}. */
    public String field() {
        return field;
    }

    /** Returns the same error with the path of the enclosing object prepended to the field. */
    InvalidFieldException withParentPath(String parentPath) {
        return new InvalidFieldException(parentPath.isEmpty() ? field : parentPath + "." + field, remark);
    }
}
