package org.milena.jms.ra;

import java.util.Map;
import java.util.TreeMap;
import org.milena.connector.ra.DeclaredQueueSpec;

/**
 * The activation properties of Artemis and OpenMQ that would change results, and that this adapter cannot honour. A server only warns of a property
 * without a setter, so each has one, and the activation fails.
 */
public abstract class ForeignProperties extends DeclaredQueueSpec {

    private static final long serialVersionUID = 1L;
    private static final String OTHER_BROKER = "It locates another provider's broker. Remove it, or set bootstrapServers";
    private static final String ACKNOWLEDGES = "A message is always acknowledged after its delivery";
    private static final String ALLOWS = "List the classes that may be deserialized in allowedPackages";

    /** The remedy for each property that is refused. */
    private final TreeMap<String, String> refused = new TreeMap<>();

    ForeignProperties() {
    }

    /** @throws IllegalArgumentException if such a property is set */
    final void checkForeignProperties() {
        Map.Entry<String, String> first = refused.firstEntry();
        if (first != null) {
            throw new IllegalArgumentException("Milena does not support the activation property " + first.getKey() + ". " + first.getValue());
        }
    }

    /** @param harmless the value that changes nothing, or null */
    private void refuse(String property, String value, String harmless, String remedy) {
        if (stripped(value) != null && !value.strip().equalsIgnoreCase(harmless)) {
            refused.put(property, remedy);
        }
    }

    public void setAddressList(String value) {
        refuse("addressList", value, null, OTHER_BROKER);
    }

    public void setConnectionParameters(String value) {
        refuse("connectionParameters", value, null, OTHER_BROKER);
    }

    public void setConnectionURL(String value) {
        refuse("connectionURL", value, null, OTHER_BROKER);
    }

    public void setDiscoveryAddress(String value) {
        refuse("discoveryAddress", value, null, OTHER_BROKER);
    }

    public void setJgroupsFile(String value) {
        refuse("jgroupsFile", value, null, OTHER_BROKER);
    }

    public void setJndiParams(String value) {
        refuse("jndiParams", value, null, "Bind the destination in this server, or set useJNDI to false");
    }

    public void setOptions(String value) {
        refuse("options", value, null, "Use the activation properties of Milena instead");
    }

    public void setPreAcknowledge(String value) {
        refuse("preAcknowledge", value, "false", ACKNOWLEDGES);
    }

    public void setCustomAcknowledgeMode(String value) {
        refuse("customAcknowledgeMode", value, null, ACKNOWLEDGES);
    }

    public void setSendUndeliverableMsgsToDMQ(String value) {
        refuse("sendUndeliverableMsgsToDMQ", value, "true", "The last failed delivery always leads to the dead-letter queue");
    }

    public void setDeserializationBlackList(String value) {
        refuse("deserializationBlackList", value, null, ALLOWS);
    }

    public void setDeserializationDenyList(String value) {
        refuse("deserializationDenyList", value, null, ALLOWS);
    }
}
