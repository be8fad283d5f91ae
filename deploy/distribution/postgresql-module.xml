<?xml version="1.0" encoding="UTF-8"?>
<!-- PostgreSQL's driver with Milena's guard, for bin/milena data-source. -->
<module xmlns="urn:jboss:module:1.9" name="org.milena.postgresql">
    <resources>
        <resource-root path="milena-postgresql.jar"/>
    </resources>
    <dependencies>
        <module name="java.se"/>
    </dependencies>
</module>
