package org.milena.jms.session;

import jakarta.jms.ConnectionMetaData;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The versions of the API and of Milena. */
final class ProviderMetaData implements ConnectionMetaData {

    private static final int API_MAJOR = 3;
    private static final int API_MINOR = 1;

    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9}).*");

    @Override
    public String getJMSVersion() {
        return API_MAJOR + "." + API_MINOR;
    }

    @Override
    public int getJMSMajorVersion() {
        return API_MAJOR;
    }

    @Override
    public int getJMSMinorVersion() {
        return API_MINOR;
    }

    @Override
    public String getJMSProviderName() {
        return "Milena";
    }

    /** Classes that are not loaded from their jar have no version. */
    @Override
    public String getProviderVersion() {
        return Objects.requireNonNullElse(ProviderMetaData.class.getPackage().getImplementationVersion(), "0.0");
    }

    @Override
    public int getProviderMajorVersion() {
        return versionPart(1);
    }

    @Override
    public int getProviderMinorVersion() {
        return versionPart(2);
    }

    private int versionPart(int group) {
        Matcher version = VERSION.matcher(getProviderVersion());
        return version.matches() ? Integer.parseInt(version.group(group)) : 0;
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(List.of("JMSXGroupID", "JMSXGroupSeq", "JMSXDeliveryCount"));
    }
}
